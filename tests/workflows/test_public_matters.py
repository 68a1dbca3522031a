"""What voters raise for the government is handed to a unit on one sheet, and followed to its end."""

from datetime import timedelta
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.statements.count import day_words
from evaluation.base.core.codes import private_code_digest
from evaluation.base.core.models import Todo
from evaluation.base.core.todos import late
from evaluation.base.roster.actions.congress import set_office
from evaluation.cycle.archive.actions.seal_bundle import seal_bundle
from evaluation.cycle.archive.catalogue import of_plan
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.archive.readers import may_read
from evaluation.cycle.archive.unfinished import unfinished
from evaluation.cycle.opinion.actions.settling import refer_opinion
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.rectification.matters.actions.handing import withdraw_matter
from evaluation.cycle.rectification.matters.queries import public_matters
from evaluation.cycle.rectification.models import PublicMatter
from evaluation.cycle.rectification.problems.account import account_of
from evaluation.cycle.rectification.problems.courses import courses_of
from tests.evaluation.cycle.rectification.test_following import text_of
from tests.golden.reading_back import lines_of
from tests.menus import lines_on, marked_on
from tests.people import join, sign_in
from tests.tabs import Tab
from tests.workflows.test_open_measures import after_the_meeting, year_of
from workflows.jobs.run import run_due
from workflows.position import follow

pytestmark = pytest.mark.slow
YELLOW, WEAK, LAMPS, CODE = "自来水发黄", "水压偏低", "村口路灯不亮", "ABCD2345EFGH"


def day(days=0):
    return timezone.localdate() + timedelta(days=days)


class Office:
    """A year with two opinions on water, one about both deputies and one about nobody, and one on lamps."""

    def __init__(self, people, **rules):
        self.plan, self.by = year_of(people, **rules), people.insider
        self.first, self.second = self.plan.assessments.order_by("order")
        for about in (self.first, self.second):
            self.say(YELLOW, "饮水", assessment=about, joint_code="joint", place="东岭村")
        self.say(WEAK, "饮水", in_plan=self.plan, place="西河村", code_digest=private_code_digest(CODE))
        self.lamps = self.say(LAMPS, "路灯", assessment=self.first)
        follow(self.plan.pk)
        self.client, self.address = sign_in(self.by), reverse("matters_sheet", args=[self.plan.code])

    def say(self, text, label, **fields):
        return Opinion.objects.create(text=text, label=label, channel="visit", heard_on=day(), is_public=True, **fields)

    def sheet(self):
        return Tab(self.client, self.address, "day")

    def send(self, words="", tab=None, **cells):
        """Enter the cells in the row whose wording has these words, or above the table."""
        tab = tab or self.sheet()
        named = (name for name, value in tab.entries() if name.endswith("-wording") and words in value)
        row = next(named).removesuffix("wording") if words else ""
        for name, value in cells.items():
            tab.enter(row + name, str(value))
        return tab.press()

    def save(self, words="", **cells):
        answer = self.send(words, **cells)
        assert answer.status in {302, 303}, answer.root.xpath("//*[@class='errorlist']//text()")

    def hand_over_all(self, ago=0, days=30):
        self.save(day=day(-ago), unit="镇人民政府", due_on=day(days))

    def take_back(self):
        (link,) = self.sheet().root.xpath("//tbody[last()]//a[starts-with(@href, '/take-back/')]/@href")
        return Tab(self.client, link).press()

    def matters(self, *names):
        found = public_matters([self.plan.pk]).matters
        return [tuple(getattr(each if hasattr(each, name) else each.row, name) for name in names) for each in found]

    def letters(self):
        return [entry for entry in of_plan(Plan.objects.get()) if entry.kind == "matters_letter"]

    def asked(self):
        return sorted(Todo.objects.filter(kind__startswith="matters.").values_list("kind", flat=True))

    def looked_up(self):
        return self.client_of_voter.post(reverse("look_up"), {"code": CODE}).text


@pytest.fixture
def office(people, client):
    office = Office(people)
    office.client_of_voter = client
    return office


def test_the_proposals_are_accepted_with_a_unit_and_a_day(office):
    assert office.asked() == ["matters.hand_over"]
    assert "将交有关单位办理" in office.looked_up()
    office.hand_over_all()
    assert office.matters("topic", "wording", "villages", "count", "unit", "due_on") == [
        ("饮水", f"{YELLOW}；{WEAK}", "东岭村、西河村", 2, "镇人民政府", day(30)),
        ("路灯", LAMPS, "", 1, "镇人民政府", day(30)),
    ]
    assert office.asked() == ["matters.follow"] * 2
    (letter,) = office.letters()
    printed = text_of(letter.facts())
    assert f"选民反映了2件属于政府职责范围的事项（见附件）。现交你单位研究办理，请于{day_words(day(30))}前" in printed
    assert "东岭村、西河村" in printed
    assert office.first.subject.name not in printed
    assert office.client.get(reverse("paper", args=[office.plan.code, letter.key])).status_code == 200
    assert not account_of(office.first).undecided
    assert [course.matter.row.topic for course in courses_of(office.first)] == ["饮水", "路灯"]


def test_the_voter_reads_the_unit_and_the_reply_as_it_is_printed(office):
    office.hand_over_all(ago=5)
    office.save(YELLOW, reply="已清洗蓄水池，联系电话13900001111", done="on")
    assert office.matters("reply", "done_on")[0] == ("已清洗蓄水池，联系电话×××", day())
    page = office.looked_up()
    assert ("交镇人民政府办理" in page, "已清洗蓄水池，联系电话×××" in page, "已办结" in page) == (True,) * 3
    assert ("东岭村" in page, YELLOW in page) == (False, False)
    assert office.asked() == ["matters.follow"]
    office.save(YELLOW, done="")
    assert office.matters("state", "done_on")[0] == ("handed_over", None)


@pytest.mark.parametrize(
    ("cells", "fault"),
    [
        ({"unit": "镇供水站"}, "此项也须填写"),
        ({"reply": "已修好"}, "此项也须填写"),
        ({"unit": "镇供水站", "due_on": "长期坚持"}, "2026-11-28"),
        ({"unit": "镇供水站", "due_on": "2020-01-01"}, "不能早于交办日期"),
        ({"unit": "镇供水站", "due_on": "年底", "done": "on"}, "承办单位的答复"),
        ({"move": "拆出"}, "不要全选"),
        ({"move": "改为履职问题"}, "不针对个人的意见"),
        ({"move": "并入：饮水"}, "本行以外"),
    ],
)
def test_a_faulty_row_saves_nothing(office, cells, fault):
    answer = office.send(YELLOW, **cells)
    assert fault in "".join(answer.root.xpath("//tbody//*[@class='errorlist']//text()"))
    assert not PublicMatter.objects.exists()


def test_a_proposal_that_grew_is_not_handed_over_unseen(office):
    tab = office.sheet()
    office.say("井水有异味", "饮水", in_plan=office.plan)
    answer = office.send(tab=tab, unit="镇人民政府", due_on=day(30))
    assert (answer.status, "井水有异味" in answer.text) == (409, True)
    assert not PublicMatter.objects.exists()


def test_a_matter_is_split_joined_and_moved_to_another_unit(office):
    office.hand_over_all(ago=5)
    office.save(YELLOW, chosen="joint", move="拆出")
    assert office.matters("wording", "handed_on") == [(WEAK, day(-5)), (LAMPS, day(-5)), (YELLOW, day(-5))]
    office.save(YELLOW, move="并入：饮水 水压")
    assert office.matters("count") == [(2,), (1,)]
    assert office.asked() == ["matters.follow"] * 2
    office.save(LAMPS, reply="不属我单位职责")
    office.save(LAMPS, unit="镇村建办")
    assert office.matters("unit", "handed_on", "reply")[1] == ("镇村建办", day(), "")
    assert [letter.about for letter in office.letters()] == ["镇人民政府", "镇村建办"]
    office.take_back()
    assert office.matters("unit", "handed_on", "reply")[1] == ("镇人民政府", day(-5), "不属我单位职责")
    office.save(LAMPS, unit="")
    assert office.asked() == ["matters.follow", "matters.hand_over"]


def test_a_matter_is_given_back_and_taken_again(office):
    office.hand_over_all()
    office.save(YELLOW, move="改为履职问题", owner=office.second.subject.name)
    problems = [[each.problem for each in account_of(about).undecided] for about in (office.first, office.second)]
    assert problems == [[YELLOW], [YELLOW, WEAK]]
    assert (office.matters("topic"), office.asked()) == ([("路灯",)], ["matters.follow"])
    assert "镇人民政府" not in office.looked_up()
    office.take_back()
    assert office.matters("topic", "count") == [("饮水", 2), ("路灯", 1)]
    assert (Opinion.objects.get(text=WEAK).assessment, account_of(office.second).undecided) == (None, [])


def test_the_letter_is_given_out_with_its_matters_until_they_are_withdrawn(office, people):
    office.hand_over_all()
    run_due()
    address = reverse("paper", args=[office.plan.code, office.letters()[0].key])
    set_office(congress=people.town, name="松岚镇人大", by=office.by)
    assert "松岚" not in "".join(lines_of(office.client.get(address).content))
    for matter in PublicMatter.objects.all():
        withdraw_matter(matter=matter, by=office.by)
    assert office.client.get(address).status_code == 404


def test_a_referred_entry_leaves_the_letter_with_the_words_that_repeated_it(office):
    office.save(YELLOW, chosen="joint", move="并入：路灯")
    office.save(LAMPS, wording="水发黄，且路灯款被挪用", unit="镇人民政府", due_on=day(30))
    refer_opinion(opinion=office.lamps, body="镇纪委", by=office.by)
    printed = text_of(office.letters()[0].facts())
    assert ("挪用" in printed, YELLOW in printed) == (False, True)
    assert "请核对表述" in office.sheet().text
    office.save(YELLOW, wording="水质发黄")
    assert office.matters("wording", "count", "has_lost_entry")[1] == ("水质发黄", 1, False)


def test_a_late_matter_is_a_todo_with_a_text_for_the_chat(office):
    office.hand_over_all(ago=10, days=-3)
    assert late().filter(kind="matters.follow").count() == 2
    sheet = office.sheet()
    (text,) = sheet.root.xpath("//*[contains(@class, 'copy')]/textarea/text()")
    assert text.startswith("镇人民政府：\n")
    assert ("“饮水”事项" in text, YELLOW in text, "逾期3天" in sheet.text) == (True, False, True)
    assert "饮水 · 镇人民政府" in office.client.get("/").text


def test_matters_outlast_the_sealing_and_leave_the_bundle_as_it_is(people):
    office = Office(people, stages=["opinions", "feedback"])
    office.save(YELLOW, unit="镇供水站", due_on=day(60))
    after_the_meeting(office.plan)
    left = unfinished(Plan.objects.get())
    assert {"未办结的交办事项1件：饮水（镇供水站）", "还有反映公共事项的意见尚未交办"} <= set(left.going_on)
    seal_bundle(plan=Plan.objects.get(), by=office.by)
    run_due()
    bundle = office.plan.bundles.get()
    sealed, papers = Path(bundle.file.path).read_bytes(), list(office.plan.papers.values())
    archive = ZipFile(BytesIO(sealed))
    tables = {name.rpartition("/")[2]: archive.read(name) for name in archive.namelist()}
    assert "镇供水站" in tables["交办事项.csv"].decode()
    assert WEAK in tables["不针对个人的意见.csv"].decode()
    assert office.asked() == ["matters.follow", "matters.hand_over"]

    assert "方案已封存" in office.send(LAMPS, move="改为履职问题").text
    office.save(LAMPS, wording="路灯损坏", unit="镇村建办", due_on=day(30), reply="已更换", done="on")
    office.save(YELLOW, reply="已清洗蓄水池", done="on")
    run_due()
    assert office.asked() == []
    assert Path(office.plan.bundles.get().file.path).read_bytes() == sealed
    assert list(office.plan.papers.filter(pending=False).values()) == papers
    assert [paper.kind for paper in office.plan.papers.filter(pending=True)] == ["matters_letter"]
    assert not office.plan.copies_kept.exclude(outdated_digest="").exists()


def test_the_menu_has_a_line_only_where_no_rectification_has_the_tab(people):
    office = Office(people, stages=["opinions", "feedback"])
    page = office.client.get(office.address)
    assert (lines_on(page)["交办事项"].route, marked_on(page)) == ("matters_sheet", ["交办事项"])
    assert "交办事项" not in lines_on(sign_in(people.deputy).get("/"))
    Opinion.objects.update(is_public=False)
    follow(office.plan.pk)
    assert "交办事项" not in lines_on(office.client.get("/"))


def test_with_rectification_the_matters_are_a_tab_beside_the_measures(office):
    page = office.client.get(reverse("measures_sheet", args=[office.plan.code]))
    assert (office.address in page.text, "交办事项" in lines_on(page)) == (True, False)


def test_a_clerk_who_reports_reads_no_village_beside_what_was_raised_with_her(office, people):
    office.hand_over_all()
    clerk = join(people.deputy.user, people.town, "organiser")
    assert not may_read(clerk, office.plan, office.letters()[0])
    page = sign_in(clerk).get(office.address)
    assert (page.status_code, "东岭村" in page.text) == (200, False)


def test_the_ranking_and_the_report_follow_the_offices_matters(office):
    office.save(YELLOW, label="供水")
    office.save(LAMPS, move="并入：供水")
    ranking = office.client.get(reverse("ranked_topics", args=[office.plan.code])).text
    assert ("供水" in ranking, "饮水" in ranking, "路灯" in ranking) == (True, False, False)
    assert presidium_report(office.plan).kinds_raised.public.topics == (("供水", 3),)


def test_an_opinion_that_is_joined_later_stays_out_of_the_letter_that_the_unit_has(office):
    office.save(YELLOW, unit="水利站", due_on=day(30))
    office.save(YELLOW, handed_on=day(-2))
    given = text_of(office.letters()[0].facts())
    office.save(LAMPS, move="并入：饮水")
    assert (office.matters("count"), text_of(office.letters()[0].facts())) == ([(3,)], given)
    assert "同一事项此前已有人反映" in office.looked_up()
    office.save(YELLOW, unit="镇人民政府")
    assert LAMPS in text_of(office.letters()[0].facts())
