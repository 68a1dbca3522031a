"""A town's round in which 14 deputies report in three halls, two do not pass, and voters raise public matters."""

from datetime import date, timedelta

from evaluation.base.roster.models import Deputy, DeputyGroup, Mandate
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.states import fields_of
from evaluation.cycle.plan.own_steps.actions import StepTerms, add_own_step
from evaluation.cycle.rectification.actions.items import plan_item
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.models import MatterEntry, PublicMatter
from evaluation.cycle.result.models import Talk
from evaluation.cycle.result.own_steps.actions import record_step
from evaluation.cycle.result.tally.actions import record_held_meeting
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.factories import make_assessment, make_plan
from voting.count.totals import SheetTotals, TotalsRow

MET, HANDED_OVER, TODAY, MEASURES_DUE = date(2027, 1, 9), date(2027, 1, 12), date(2027, 1, 18), date(2027, 4, 9)
PASS_MARK = {"op": "<=", "share": "1/2", "base": "returned"}
# the voters in each hall, and each deputy's votes for 满意, 基本满意 and 不满意
HALLS = {
    "东河片区": (
        22,
        {"甲一": (18, 3, 1), "甲二": (17, 4, 1), "甲三": (18, 4, 0), "甲四": (17, 4, 1), "甲五": (5, 6, 11)},
    ),
    "西坪片区": (
        24,
        {"乙一": (19, 4, 1), "乙二": (19, 4, 1), "乙三": (18, 4, 1), "乙四": (20, 3, 1), "乙五": (4, 7, 13)},
    ),
    "南山片区": (21, {"丙一": (17, 4, 0), "丙二": (16, 4, 1), "丙三": (17, 3, 0), "丙四": (16, 4, 1)}),
}
POOR = ("甲五", "乙五")
# topic, a voter's sentence, and the deputies of whom it was said
PROBLEMS = (
    ("联系选民不够", "一年没见过他人", ("甲一", "甲五", "乙一", "乙五", "丙一")),
    ("反映问题没有回音", "说了也白说", ("甲五", "乙五", "丙二")),
)
# topic, a voter's sentence, how often it was said, and the office's words
MATTERS = (
    ("饮水", "水黄得没法喝", 4, "东河村自来水发黄"),
    ("饮水", "中午老停水", 2, "西坪村供水不稳定"),
    ("道路和照明", "路灯坏了半年", 4, "南山村主路路灯损坏"),
    ("野猪损毁庄稼", "苞谷被拱光了", 2, "野猪损毁庄稼，请组织防控"),
    ("养殖场异味", "养猪场臭得很", 1, ""),
)


class ThreeHalls:
    def __init__(self, people, **rules):
        usual = {
            "scale": ["满意", "基本满意", "不满意"],
            "grading": {},
            "warnings": [],
            "poor_votes": PASS_MARK,
            "announce": "on_the_spot",
            "leadership_remarks": True,
            "objections": False,
            "sign_off": False,
            "report_to": "higher",
        }
        self.people, self.by, self.about = people, people.insider, {}
        self.plan = make_plan(people.town, **(usual | rules))
        for order, (hall, (_voters, votes)) in enumerate(HALLS.items(), 10):
            group = DeputyGroup.objects.create(congress=people.town, name=hall, order=order)
            for name in votes:
                deputy = Deputy.objects.create(congress=people.town, name=name)
                mandate = Mandate.objects.create(deputy=deputy, term=people.term, level="town", group=group)
                self.about[name] = make_assessment(self.plan, mandate)

    def play(self):
        problems = [
            self.says(sentence, "problem", topic, name) for topic, sentence, names in PROBLEMS for name in names
        ]
        for name in ("甲一", "乙二", "丙三"):
            self.says("办事热心", "praise", "", name)
        self.hands_over_matters()
        for hall in HALLS:
            self.meets(hall)
        self.follows_up(problems)
        return self

    def says(self, text, nature, topic, name=None):
        subject = {"assessment": self.about[name]} if name else {"in_plan": self.plan}
        heard = {"channel": "visit", "heard_on": MET - timedelta(days=5), "place": "东河村"}
        return Opinion.objects.create(text=text, label=topic, **subject, **heard, **fields_of(nature))

    def hands_over_matters(self):
        handed = {"unit": "镇人民政府", "handed_on": HANDED_OVER, "due_on": date(2027, 2, 12), "state": "handed_over"}
        for topic, sentence, times, wording in MATTERS:
            matter = PublicMatter.objects.create(
                plan=self.plan, congress=self.plan.congress, topic=topic, own_wording=wording, **handed
            )
            for _again in range(times):
                MatterEntry.objects.create(matter=matter, opinion=self.says(sentence, "public", topic))
        PublicMatter.objects.filter(own_wording=MATTERS[0][3]).update(reply="已清洗水池", replied_on=TODAY)

    def meets(self, hall, only=None):
        voters, votes = HALLS[hall]
        votes = {only: votes[only]} if only else votes
        rows = tuple(TotalsRow(row, voters - sum(row), 0) for row in votes.values())
        sheet = signed_sheet(
            [self.about[name] for name in votes],
            title=f"{hall}代表述职评议会",
            place=f"{hall}代表联络站",
            held_on=MET,
            notified_on=MET,
            announced_at_meeting=self.plan.parameters["announce"]["value"] == "on_the_spot",
            totals=SheetTotals(due=voters, present=voters, issued=voters, returned=voters, invalid=0, rows=rows),
        )
        meeting = record_held_meeting(plan=self.plan, sheet=sheet, by=self.by).meeting
        if hall == "东河片区":
            meeting.commenting_leader = "镇人大主席高远山"
            meeting.save()
            meeting.speeches.create(kind="leadership", text="多到群众中去\n反映的问题要件件有回音")

    def follows_up(self, problems):
        for name in POOR:
            result = self.about[name].result
            Talk.objects.create(result=result, day=HANDED_OVER, talked_by="镇人大主席团", summary="已谈", by=self.by)
        for opinion in problems:
            about = opinion.assessment
            item = add_item(assessment=about, problem=opinion.text, raised=opinion, by=self.by)
            responsible = about.subject.name
            plan_item(
                item=item, measure="每月走访", responsible=responsible, due_on=MEASURES_DUE, lock_version=0, by=self.by
            )
        step = add_own_step(plan=self.plan, terms=StepTerms("主席团鉴定", "meeting"), by=self.by)
        record_step(step=step, day=date(2027, 1, 15), by=self.by)
