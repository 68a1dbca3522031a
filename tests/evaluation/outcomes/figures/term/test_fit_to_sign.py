"""The term's table, the duty file and the handover list around a change of term, as a leader gets them."""

from datetime import date
from io import BytesIO

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone
from openpyxl import load_workbook

from evaluation.base.roster.models import Constituency, Mandate, Term
from evaluation.base.roster.saving import mark_namesakes
from evaluation.base.roster.states import Level
from evaluation.base.roster.wording import reason_of
from evaluation.base.table_reader.records import read_records
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.rectification.actions import add_item
from evaluation.outcomes.appraisal.models import YearOutcome
from evaluation.outcomes.appraisal.papers.duty_files import duty_file
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from evaluation.outcomes.figures.importers import ReportsImporter
from evaluation.outcomes.figures.term.columns import REPORTS
from evaluation.outcomes.points.ledger.posting import count_year
from evaluation.outcomes.points.models import YearScore
from evaluation.outcomes.succession.actions.seats import change_term
from evaluation.work.duty.models import DutyYear
from tests.evaluation.outcomes.figures.term.test_earlier_reports import HEAD, LIST, send
from tests.evaluation.outcomes.points.office import adopt, enter
from tests.factories import make_assessment, make_plan, make_result
from tests.golden.reading_back import lines_of
from tests.people import make_deputy


@pytest.fixture
def office(people, signed_in):
    """A term from late in December 2020 to the middle of January 2026. 唐小溪 is elected again with two problems."""
    people.term.started_on = date(2020, 12, 21)
    people.term.save()
    office, mandate = signed_in(people.insider), people.deputy_mandate
    send(office, LIST)
    result = make_result(make_assessment(make_plan(people.town, year=2024), mandate), ("称职", 28), grade="称职")
    add_item(assessment=result.assessment, source="question", problem="调研不深", by=people.insider)
    change_term(congress=people.town, number=16, started_on=date(2026, 1, 15), by=people.insider)
    Mandate.objects.create(deputy=mandate.deputy, term=new_term(people), level=Level.TOWN)
    return office


def new_term(people):
    return Term.objects.get(congress=people.town, number=16)


def printed(office, address, **asked):
    return "\n".join(lines_of(office.get(address, {"as": "word", **asked}).getvalue()))


def excel(office, address, **asked):
    rows = load_workbook(BytesIO(office.get(address, {"format": "xlsx", **asked}).getvalue())).active.values
    return "\n".join(" | ".join(str(cell) for cell in row if cell) for row in rows)


def test_the_table_has_no_empty_column_or_odd_weeks_and_explains_its_mark(office, people):
    place = Constituency.objects.create(congress=people.town, name="河湾选区")
    people.term.mandates.update(group=None, constituency=place)
    enter(people, "station_duty")
    for year, scored in ((2025, 40), (2026, 0), (2020, 60)):  # 60: base points alone
        YearScore.objects.create(
            mandate=people.deputy_mandate, congress=people.town, year=year, claimed=scored, points=scored
        )
    for text in (printed(office, reverse("term_table"), term=15), excel(office, reverse("term_table"), term=15)):
        title = text.partition("\n")[0]
        assert title.startswith("青禾镇第十五届")
        assert "姓名 | 选区 | 2021年" in text
        assert "2026年 |" not in text
        assert "基本满意*" in text
        assert text.count("据历年述职登记表") == text.count("在任代表4人，本届已述职2人") == 1
    mandate = Mandate.objects.get(pk=people.deputy_mandate.pk)
    assert [year.year for year in DutyFile(mandate, people.insider).years] == [*range(2021, 2026)]


def test_the_duty_file_names_the_grade_first_and_has_no_empty_column(office, people):
    text = printed(office, reverse("duty_file_paper", args=[people.deputy_mandate.pk]))
    assert "年度 | 述职评议 | 整改" in text
    assert "评议结果：基本满意。2025年10月15日，参评30人，满意12票、基本满意10票、不满意8票，据历年述职登记表。" in text
    assert "评议结果：称职。有效票" in text
    YearOutcome.objects.create(mandate=people.deputy_mandate, year=2024, band="优秀")
    assert duty_file(DutyFile(people.deputy_mandate, people.insider)).band_column == ("考核等次",)


def test_the_duty_file_has_the_day_of_the_meeting(office, people):
    heard = people.deputy_mandate.assessments.get()
    meeting = Meeting.objects.create(plan=heard.plan, title="述职会", starts_at="2024-11-20 09:00+08:00")
    meeting.deputies.create(assessment=heard, order=1)
    text = printed(office, reverse("duty_file_paper", args=[people.deputy_mandate.pk]))
    assert "评议结果：称职。2024年11月20日，有效票" in text


def test_open_problems_follow_a_deputy_who_is_elected_again(office, people):
    mandate = new_term(people).mandates.get()
    pages = reverse("term_table", query={"show": "open"}), reverse("duty_file", args=[mandate.pk])
    for text in (*(office.get(page).text for page in pages), printed(office, reverse("term_table"))):
        assert "调研不深（2024年）" in text
        assert "联系选民不够经常（2025年）" in text


def test_the_handover_list_has_a_title_and_lines_to_sign(office):
    title, *_rows, signatures = excel(office, reverse("term_change")).splitlines()
    assert title.endswith("移交清单")
    assert all(word in signatures for word in ("移交人", "接收人", "监交人"))


def test_a_namesake_of_an_earlier_term_gets_no_number(office, people):
    term = new_term(people)
    placed, bare = (make_deputy(people.town, term, name) for name in ("苏映荷", "温向阳"))
    place = Constituency.objects.create(congress=people.town, name="东湾选区")
    Mandate.objects.filter(pk=placed.pk).update(constituency=place)
    mark_namesakes(people.town)
    assert [Mandate.objects.get(pk=each.pk).deputy.mark for each in (placed, bare)] == ["东湾选区", "第16届"]
    for number in (15, 16):
        assert "苏映荷（" not in excel(office, reverse("term_table"), term=number)


@pytest.mark.parametrize("word", ["选民意见", "意见建议", "选民意见建议"])
def test_opinions_beside_their_state_are_the_problem(word):
    def problem(heading, cells):
        (record,) = read_records(f"姓名,年度,结果,{heading}\n柳承安,2024,满意,{cells}".encode(), REPORTS).records
        return record.values["problem"]

    assert problem(f"{word},整改情况", "路灯不亮,正在整改") == "路灯不亮"
    assert problem(f"{word},存在问题,整改情况", "很热心,走访少,正在整改") == "走访少"
    assert problem(word, "很热心") == ""


def test_a_month_without_a_day_and_a_deputy_who_has_left_are_spoken_of(people):
    rows = "2025,唐小溪,2025年9月,,,,,满意,,\n2025,苏映荷,2025年9月,,,,,满意,,\n2025,钱有福,,,,,,满意,,"
    reading = ReportsImporter(people.insider).read((HEAD + rows).encode())
    (month,), (absent,) = map(reason_of, reading.warnings), reading.errors
    assert "2025年9月" in month
    assert absent.facts["choices"].startswith("已离任，补入名册，任职至2025年\n")


def test_the_page_keeps_to_its_queries_with_points(people, signed_in):
    office = signed_in(people.insider)
    adopt(people, "shigu")
    today = timezone.localdate()
    for day in (date(today.year - 1, 12, 1), today):
        enter(people, "station_duty", day=day)
        count_year(people.town, day.year)
    send(office, LIST)
    make_result(make_assessment(make_plan(people.town, year=2025), people.other_mandate), ("称职", 28), grade="称职")
    office.get(reverse("term_table"))
    with CaptureQueriesContext(connection) as asked:
        assert "积分" in office.get(reverse("term_table")).text
    assert len(asked) <= 25


@pytest.mark.slow
def test_the_table_tells_attendance_as_the_duty_file_does(people, signed_in):
    office, year = signed_in(people.insider), timezone.localdate().year - 1
    assert "受邀" not in printed(office, reverse("term_table"))
    DutyYear.objects.create(congress=people.town, mandate=people.deputy_mandate, year=year, invited=4, came=3)
    words, address = "受邀4次，参加3次", reverse("term_table")
    assert words in [told.attended for told in DutyFile(people.deputy_mandate, people.insider).years]
    for text in (office.get(address).text, excel(office, address)):
        assert text.count(words) == 1
    assert "受邀4次 参加3次" in printed(office, address)


@pytest.mark.slow
def test_the_table_tells_leave_from_absence(people, signed_in):
    office, year, address = signed_in(people.insider), timezone.localdate().year - 1, reverse("term_table")
    for mandate, excused in ((people.deputy_mandate, 3), (people.other_mandate, 0)):
        DutyYear.objects.create(congress=people.town, mandate=mandate, year=year, invited=4, came=1, excused=excused)
    for text in (office.get(address).text, excel(office, address)):
        assert (text.count("受邀4次，参加1次，请假3次"), text.count("请假")) == (1, 1)
    paper = printed(office, address)
    assert "| 受邀4次 参加1次 请假3次 |" in paper
    assert "| 受邀4次 参加1次 |" in paper
    assert "| — |" in paper


def test_a_discontinued_problem_is_noted_in_its_year(people, signed_in):
    office, address = signed_in(people.insider), reverse("term_table")
    send(office, LIST)
    people.deputy_mandate.prior_reports.update(is_settled=True, is_dropped=True)
    for text in (office.get(address).text, printed(office, address), excel(office, address)):
        assert text.count("终止整改1项") == 1


def test_a_namesake_is_told_by_the_post_of_that_term(office, people):
    first, second = (make_deputy(people.town, people.term, "王芳") for _each in range(2))
    for mandate, post in (first, "副校长"), (second, "村医"):
        mandate.deputy.employer_title = post
        mandate.deputy.save()
    Mandate.objects.filter(pk=first.pk).update(last_post="教师")
    mark_namesakes(people.town)
    assert "王芳（教师）" in excel(office, reverse("term_table"), term=15)
    assert make_assessment(make_plan(people.town), Mandate.objects.get(pk=first.pk)).subject.name == "王芳（教师）"
