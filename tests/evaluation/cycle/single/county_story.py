"""A county's committee hears twelve deputies of its city, with guests and a leader who comments."""

from dataclasses import dataclass
from datetime import date

from django.test import Client
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import Congress, Deputy, Membership, OtherTerm, StandingMember, Term
from evaluation.base.roster.states import Level, Role
from evaluation.cycle.meeting.actions.run_sheet import add_remark
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.report.models import DutyReport, ReportVersion
from tests.evaluation.cycle.single.typed import confirming, day, sheet, words_in
from tests.factories import make_assessment, make_plan
from tests.people import join, make_deputy, make_user, sign_in

HEARD = "陈立新 许丽娟 郑晓红 孙建平 方知微 韩望川 唐映秋 罗青禾 袁思远 蒋闻溪 曹见山 邓晚晴".split()  # noqa: SIM905
CATEGORIES = [*["公务员"] * 2, *["企业负责人"] * 4, *["事业单位负责人"] * 2, "农民", *["专业技术人员"] * 3]
VOTES = [*[(25, 0, 0)] * 3, (8, 7, 10), *[(25, 0, 0)] * 2, *[(21, 4, 0)] * 4, (21, 3, 1), (21, 2, 1)]
GUESTS = "陆文彬 市人大常委会副主任\n县委副书记 夏清和\n各乡镇人大主席"
DEMANDS = "一是多到群众中去，每季度至少走访一次。二是提高建议质量，跟踪办理结果。"
PROBLEM = "闭会期间参加活动较少，联系群众不够"
REPORT = """述职报告
各位委员：
一、履职情况
我推动建成城南农贸市场。{}
二、存在的不足
一是走访群众不够经常；二是建议质量有待提高。
以上报告，请予评议。"""
FILLER = "当选以来，我按时出席市人民代表大会历次会议，认真审议各项报告。"


@dataclass
class County:
    by: Membership
    clerk: Client
    plan: Plan
    meeting: Meeting | None = None

    @property
    def form_address(self):
        return f"{reverse('hold_meeting')}?plan={self.plan.code}"

    def sets_up_meeting(self, **typed):
        proposed = self.clerk.get(self.form_address).context["form"].initial
        answers = {"day": day(0), "place": "县会议中心", "host_name": "沈怀远", "commenting_leader": "顾长河"}
        confirming(self.clerk, self.form_address, proposed | answers | typed)
        self.meeting = self.plan.meetings.get()
        return self

    def tally(self, **typed):
        totals = {"due": 27, "present": 25, "issued": 25, "returned": 25}
        totals[f"{self.code_of(HEARD[-1])}-blank"] = 1
        return sheet(self.meeting, *VOTES, **totals, host_name="沈怀远", commenting_leader="顾长河", **typed)

    def votes(self, **typed):
        confirming(self.clerk, reverse("record_tally", args=[self.meeting.code]), self.tally(**typed))
        first, second, _third, fourth, *_others = self.meeting.deputies.all()
        add_remark(agenda_item=first, kind="comment", text="履职认真，办了实事", by=self.by)
        add_remark(agenda_item=second, kind="question", text="还有几所学校没有改造？", answer="三所。", by=self.by)
        add_remark(agenda_item=fourth, kind="comment", text=PROBLEM, nature="problem", by=self.by)
        return self

    def key(self, kind):
        is_of_plan = kind in {"upward", "report_collection", "mobilisation", "issuing"}
        return kind if is_of_plan else f"{kind}-{self.meeting.code}"

    def page(self, kind):
        return reverse("write_paper", args=[self.plan.code, self.key(kind)])

    def file(self, kind):
        return self.clerk.get(reverse("paper", args=[self.plan.code, self.key(kind)]), {"as": "draft"})

    def text(self, kind):
        return words_in(self.file(kind))

    def writes(self, kind, **typed):
        """Send the page as a browser does: every box, with what it shows."""
        form = self.clerk.get(self.page(kind)).context["form"]
        shown = {field.name: field.value() for field in form if field.value() is not None}
        assert self.clerk.post(self.page(kind), shown | typed).status_code == 302
        return self

    def marks(self, name, kind, quote):
        address = reverse("remark_on_passage", args=[self.code_of(name)])
        assert self.clerk.post(address, {"kind": kind, "quote": quote}).status_code in {200, 302}
        return self

    def code_of(self, name):
        return self.plan.assessments.get(mandate__deputy__name=name).code

    def key_of_opinion(self, kind, words):
        choices = self.clerk.get(self.page(kind)).context["form"].fields["ticked"].choices
        return next(key for key, label in choices if label == words)


def make_county(**rules):
    congress = Congress.objects.create(code="yunling", name="云岭县人民代表大会常务委员会", level=Level.COUNTY)
    year = day(0).year
    term = Term.objects.create(congress=congress, number=18, started_on=date(year - 1, 1, 10))
    city = OtherTerm.objects.create(
        congress=congress, level=Level.CITY, place="江州市", number=9, started_on=term.started_on
    )
    city.rosters.add(term)
    by = join(make_user("baishuang", "白霜"), congress, Role.ORGANISER)
    plan = make_plan(congress, "county", year, grading={}, objections=False, sign_off=False, **rules)
    Plan.objects.filter(pk=plan.pk).update(term=term, published_at=timezone.now())
    others = [f"林{name}" for name in "甲乙丙丁戊己庚辛壬癸子丑寅卯辰巳午未申酉戌亥春夏秋"]
    for order, (name, title) in enumerate(
        [("沈怀远", "主任"), ("顾长河", "副主任"), *((name, "委员") for name in others)]
    ):
        StandingMember.objects.create(congress=congress, name=name, title=title, order=order)
    for number, (name, category) in enumerate(zip(HEARD, CATEGORIES, strict=True)):
        mandate = make_deputy(congress, term, name, level=Level.CITY)
        Deputy.objects.filter(pk=mandate.deputy_id).update(category=category, employer_title="云岭县青山公司经理")
        report, _new = DutyReport.objects.get_or_create(assessment=make_assessment(plan, mandate))
        DutyReport.objects.filter(pk=report.pk).update(state="submitted")
        text = REPORT.format(FILLER * (number * 4))
        ReportVersion.objects.create(
            report=report, number=1, text_in_row=text, submitted=True, words_low=1, words_high=1, saved_by=by
        )
    for name in others[:18]:
        make_deputy(congress, term, f"周{name[1]}", level=Level.CITY)
    return County(by, sign_in(by), plan)
