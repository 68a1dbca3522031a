"""The term's table shows each deputy's years on the page, in Excel and in Word."""

from datetime import date

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from documents.speaking import in_chinese
from evaluation.base.roster.models import Constituency, Mandate, Term
from evaluation.base.roster.saving.rows import mark_namesakes
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from evaluation.outcomes.appraisal.presenters.file_year import FileYear
from evaluation.outcomes.figures.term.account import TermAccount
from evaluation.outcomes.figures.term.papers import term_sheet
from evaluation.outcomes.points.ledger.posting import count_year
from evaluation.outcomes.points.models import YearScore
from evaluation.work.duty.models import DutyYear
from tests.evaluation.outcomes.figures.term.office import AGAIN, LIST, VOTES, excel, poor_result, printed, send
from tests.evaluation.outcomes.points.office import adopt, enter
from tests.factories import make_assessment, make_plan, make_result
from tests.people import make_deputy

MARK = "须于次年再次述职"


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
        assert title.startswith("区人大代表、青禾镇第十五届人大代表")
        assert "姓名 | 选区 | 2021年" in text
        assert "2026年 |" not in text
        assert "基本满意*" in text
        assert text.count("据历年述职登记表") == text.count("在任代表4人，本届已述职2人") == 1
    mandate = Mandate.objects.get(pk=people.deputy_mandate.pk)
    assert [year.year for year in DutyFile(mandate, people.insider).years] == [*range(2021, 2026)]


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
    assert "受邀4次，参加3次" in printed(office, address)


@pytest.mark.slow
def test_the_table_tells_leave_from_absence(people, signed_in):
    office, year, address = signed_in(people.insider), timezone.localdate().year - 1, reverse("term_table")
    for mandate, excused in ((people.deputy_mandate, 3), (people.other_mandate, 0)):
        DutyYear.objects.create(congress=people.town, mandate=mandate, year=year, invited=4, came=1, excused=excused)
    for text in (office.get(address).text, excel(office, address)):
        assert (text.count("受邀4次，参加1次，请假3次"), text.count("请假")) == (1, 1)
    paper = printed(office, address)
    assert "| 受邀4次，参加1次，请假3次 |" in paper
    assert "| 受邀4次，参加1次 |" in paper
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
    Term.objects.filter(pk=people.term.pk).update(ended_on=timezone.localdate())
    mark_namesakes(people.town)
    assert "王芳（教师）" in excel(office, reverse("term_table"), term=15)
    assert make_assessment(make_plan(people.town), Mandate.objects.get(pk=first.pk)).subject.name == "王芳（教师）"


@pytest.mark.parametrize("is_told", [True, False])
def test_the_terms_table_marks_who_was_told_to_report_again(people, signed_in, is_told):
    poor_result(people, notified_at=timezone.now() if is_told else None)
    office, address = signed_in(people.insider), reverse("term_table")
    for text in (office.get(address).text, printed(office, address), excel(office, address)):
        assert (MARK in text, "已计票" in text) == (is_told, False)


def test_the_mark_gives_no_imported_result_away(people, signed_in):
    office, address = signed_in(people.insider), reverse("term_table")
    send(office, f"{VOTES}2025,唐小溪,,,,,,不称职")
    make_plan(people.town, **AGAIN)
    assert MARK in office.get(address).text
    people.insider.user.memberships.create(congress=people.town, role="deputy", deputy=people.deputy_mandate.deputy)
    assert MARK not in office.get(address).text


@pytest.mark.parametrize(("level", "said"), [("", "本届未述职；市人大代表"), ("city", "本届未述职")])
def test_the_table_of_all_levels_marks_the_deputies_of_another(people, level, said):
    Mandate.objects.filter(pk=people.deputy_mandate.pk).update(level="city")
    with in_chinese():
        account = TermAccount(people.term, people.insider, level=level)
        standings = {row.name: row.standing for row in term_sheet(account, account.rows).rows}
    assert standings[people.deputy_mandate.deputy.name] == said


def test_a_deputy_who_is_not_appraised_gets_no_word_twice():
    years = [FileYear(2025, is_now=False, band=band) for band in ("优秀", "不参加考核")]
    assert [year.band_in_words for year in years] == ["考核优秀", "不参加考核"]


def test_the_terms_table_gives_the_votes_where_there_is_no_grade_to_those_who_may_read_them(people, signed_in):
    office, address = signed_in(people.insider), reverse("term_table")
    send(office, f"{VOTES}2025,唐小溪,30,25,5,0,0,")
    make_result(make_assessment(make_plan(people.town, year=2024), people.deputy_mandate), ("优秀", 6), ("称职", 22))
    for text in (office.get(address).text, printed(office, address), excel(office, address)):
        assert ("优秀25票" in text, "优秀6票" in text, "称职0票" in text) == (True, True, False)
    people.insider.user.memberships.create(congress=people.town, role="deputy", deputy=people.deputy_mandate.deputy)
    own = office.get(address).text
    assert ("唐小溪" in own, "优秀25票" in own, "优秀6票" in own) == (True, False, False)
