"""The lists of the stages as Excel tables: numbers and dates are numbers and dates."""

import io
from collections.abc import Callable
from datetime import UTC, date, datetime, time, timedelta
from typing import Any

import pytest
from django.core.files.base import ContentFile
from django.test import Client
from django.urls import reverse
from django.utils.timezone import localdate, make_aware
from openpyxl import load_workbook

from evaluation.base.roster.actions.accounts import make_personal_link
from evaluation.base.roster.models import Membership, TableImport
from evaluation.base.roster.presenters.preview import SHOWN
from evaluation.cycle.archive.models import Paper
from evaluation.cycle.meeting.actions.prepare import create_meeting
from evaluation.cycle.meeting.models import AgendaItem, Attendee
from evaluation.cycle.opinion.actions.collecting import add_opinion
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.result.models import GradeCount, Result
from evaluation.cycle.result.presenters.result import totals_of
from tests.factories import make_assessment, make_plan, open_report, released
from tests.people import People
from tests.tables import DEPUTY_HEADER, TOWN_ROSTER, workbook


def rows(browser: Client, name: str, *of: str) -> list[tuple[Any, ...]]:
    book = load_workbook(io.BytesIO(browser.get(reverse(name, args=of), {"format": "xlsx"}).content))
    return list(book.worksheets[0].iter_rows(values_only=True))[1:]


@pytest.mark.slow
def test_lists_as_excel_tables(people: People, signed_in: Callable[[Membership], Client]) -> None:
    assessment = make_assessment(make_plan(people.town), people.deputy_mandate)
    open_report(assessment=assessment, by=people.insider)
    released(
        add_opinion(
            assessment=assessment, channel="visit", heard_on=date(2026, 11, 8), text="=1+1", by=people.collector
        )
    )
    add_item(assessment=assessment, source="question", problem="走访偏少", by=people.insider)
    browser = signed_in(people.insider)
    (report,) = rows(browser, "list_reports")
    assert report[:3] == ("唐小溪", 2026, "第一代表小组")
    (opinion,) = rows(browser, "list_opinions")
    assert getattr(opinion[2], "date", lambda: opinion[2])() == date(2026, 11, 8)
    assert str(opinion[4]).endswith("=1+1")  # text, not a formula
    ((said, times),) = rows(browser, "moderate_opinions", assessment.code)
    assert str(said).endswith("=1+1")
    assert times == 1
    (item,) = rows(browser, "list_items")
    assert item[:2] == ("走访偏少", "唐小溪")


def test_only_who_may_take_a_list_away_gets_the_file(people: People, signed_in: Callable[[Membership], Client]) -> None:
    for address in ("deputies", "voter_reps", "list_reports"):
        answer = signed_in(people.deputy).get(reverse(address), {"format": "xlsx"})
        assert answer.headers["Content-Type"].startswith("text/html"), address
        assert "导出为Excel表格" not in answer.content.decode()


@pytest.mark.slow
def test_the_tables_of_the_year_and_of_the_meeting(people: People, signed_in: Callable[[Membership], Client]) -> None:
    plan = make_plan(people.town)
    assessment = make_assessment(plan, people.deputy_mandate)
    add_item(assessment=assessment, source="question", problem="走访偏少", by=people.insider)
    starts = datetime(2026, 11, 28, 1, tzinfo=UTC)
    meeting = create_meeting(
        plan=plan, title="评议会", place="镇政府", starts_at=starts, group=people.first_group, by=people.insider
    )
    Attendee.objects.create(meeting=meeting, name="=卢采风", votes=True, presence="present", signed_in_at=starts)
    browser = signed_in(people.insider)
    (line,) = rows(browser, "year_of", plan.code)
    assert line[0] == "唐小溪"
    assert line[-2:] == (1, 0)
    (person,) = rows(browser, "attendees", meeting.code)
    assert person[:2] == (1, "=卢采风")
    assert person[6] == datetime(2026, 11, 28, 9)  # noqa: DTZ001 - the time on the wall of the hall
    (held,) = rows(browser, "meetings")
    assert held[-3:] == (0, 1, 1)
    assert any(line[1] == "唐小溪" and line[7] == 0 for line in rows(browser, "export_coverage", plan.code))
    assert all(isinstance(line[2], int) for line in rows(browser, "composition"))
    ((_title, year, _congress, _state, reporting, _published),) = rows(browser, "list_plans")
    assert (year, reporting) == (2026, 1)
    assert people.insider.user.username in {line[1] for line in rows(browser, "users")}


def test_the_tables_of_the_office(people: People, signed_in: Callable[[Membership], Client]) -> None:
    midnight = datetime.combine(localdate() + timedelta(days=30), time())
    card, secret = make_personal_link(
        user=people.deputy.user, congress=people.town, expires_at=make_aware(midnight), by=people.administrator
    )
    browser = signed_in(people.administrator)
    (term,) = rows(browser, "terms")
    assert term[0] == people.term.number
    assert isinstance(term[1], datetime)
    assert term[2] is None
    assert (people.town.name, people.town.code) in {line[:2] for line in rows(browser, "congresses")}
    (holder,) = rows(browser, "personal_links")
    assert holder[0] == people.deputy.user.name
    assert holder[2] == midnight  # the time on the wall of the office
    told = "".join(str(cell) for cell in holder)
    assert secret not in told
    assert card.digest not in told
    below = rows(signed_in(people.superior), "subordinates")
    assert people.town.name in {line[0] for line in below}
    assert all(len(line) == 13 for line in below)


@pytest.mark.slow
def test_all_of_a_preview_not_only_the_lines_that_the_page_shows(
    people: People, signed_in: Callable[[Membership], Client]
) -> None:
    new = [
        (str(n), f"林{chr(0x4E00 + n)}", "女", "第一代表小组", "第1选区", "镇人大代表", None, None, None)
        for n in range(SHOWN + 5)
    ]
    browser = signed_in(people.insider)
    whole, invalid = (
        TableImport.objects.create(congress=people.town, by=people.insider, kind="roster", data=data)
        for data in (workbook(DEPUTY_HEADER, *new), workbook(*TOWN_ROSTER, ("3", "=1+1", "猫", "一组")))
    )
    found = rows(browser, "table_import", str(whole.pk))
    assert len([line for line in found if str(line[2]).startswith("林")]) == SHOWN + 5
    errors = rows(browser, "table_import", str(invalid.pk))
    assert errors
    assert all(type(line[1]) is int or line[1] == "—" for line in errors), "a number, or the table as a whole"
    assert any(line[1] == 10 for line in errors)


@pytest.mark.slow
def test_the_tables_of_a_plan_and_of_its_result(people: People, signed_in: Callable[[Membership], Client]) -> None:
    plan = make_plan(people.town)
    assessment = make_assessment(plan, people.deputy_mandate)
    released(
        add_opinion(
            assessment=assessment, channel="visit", heard_on=date(2026, 11, 8), text="=1+1", by=people.collector
        )
    )
    browser = signed_in(people.insider)
    rules = rows(browser, "export_rules", plan.code)
    assert any(isinstance(line[1], int) for line in rules)
    assert all(isinstance(day, datetime) for line in rules if line[4] is not None for day in line[4:])
    assert any(line[4] is not None for line in rules)
    assert rows(signed_in(people.deputy), "my_opinions") == [("=1+1", 2026, 1)]
    assert rows(browser, "my_opinions") == []
    meeting = create_meeting(
        plan=plan,
        title="评议会",
        place="镇政府",
        starts_at=datetime(2026, 11, 28, 1, tzinfo=UTC),
        group=people.first_group,
        by=people.insider,
    )
    AgendaItem.objects.get_or_create(meeting=meeting, assessment=assessment, defaults={"order": 1})
    meeting.poll_code = "S"
    meeting.save()
    figures = {"due": 30, "present": 29, "issued": 29, "returned": 29, "valid": 28, "invalid": 1, "base": 29}
    result = Result.objects.create(
        assessment=assessment, state="graded", poll_code="S", book_digest="0" * 64, grade="优秀", **figures
    )
    GradeCount.objects.create(result=result, order=1, grade="优秀", count=28)
    (line,) = rows(browser, "results", meeting.code)
    assert line[:4] == (1, "唐小溪", 28, 96.6)
    assert line[6:12] == (30, 29, 29, 29, 28, 1)
    one = rows(browser, "result", assessment.code)
    assert one[:3] == [("优秀", 28, 96.6), ("弃权", 0, None), ("无效", 0, None)]
    assert one[3:] == [(label, figure, None) for label, figure in totals_of(result)]
    (seen,) = rows(browser, "list_results")
    assert seen[1:3] == (2026, "优秀")
    assert rows(signed_in(people.deputy), "list_results") == []  # not told yet


def test_the_tables_of_the_archive(people: People, signed_in: Callable[[Membership], Client]) -> None:
    plan = make_plan(people.town)
    paper = Paper(plan=plan, kind="agenda", file_name="会议议程.docx", sha256="a" * 64, size=9, made_by=people.insider)
    paper.written_on = date(2026, 11, 28)
    paper.file.save("会议议程.docx", ContentFile(b"PK"))
    browser = signed_in(people.insider)
    (year,) = rows(browser, "list_archives")
    assert year[:3] == (2026, plan.title, None)
    (kept,) = rows(browser, "export_filed_papers", plan.code)
    assert kept[:4] == ("会议议程", None, "会议议程.docx", datetime(2026, 11, 28))  # noqa: DTZ001 - a day
    assert kept[6:] == (9, "a" * 64)
