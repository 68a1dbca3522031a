"""A deputy who reported in writing and was not rated is told what voters said."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.finals import lines_of_draft
from documents.statements.count import day_words
from evaluation.base.core.models import Todo
from evaluation.base.core.todos import refresh
from evaluation.base.roster.models import Mandate
from evaluation.base.roster.seats.reported import reported_years
from evaluation.cycle.archive.actions.filing import file_papers
from evaluation.cycle.archive.catalogue import find
from evaluation.cycle.archive.readers import may_read
from evaluation.cycle.archive.unfinished import without_letter
from evaluation.cycle.plan.models import Assessment, ScheduleEntry
from evaluation.cycle.rectification.queries import measures_due_on
from evaluation.cycle.rectification.todos import DECIDE, PLAN
from evaluation.cycle.result.models import Result
from evaluation.outcomes.appraisal.presenters.term_years import years_of
from evaluation.outcomes.points.ledger.reports import reports_owed
from tests.evaluation.cycle.result.sheets import days_ago
from tests.factories import make_assessment, make_plan, make_result
from tests.people import sign_in
from tests.tabs import Tab

pytestmark = pytest.mark.slow


@pytest.fixture
def rules():
    return {}


@pytest.fixture
def about(people, settings, tmp_path, rules):
    settings.MEDIA_ROOT = tmp_path
    about = make_assessment(make_plan(people.town, written_on_ballot=False, **rules), people.deputy_mandate)
    Assessment.objects.update(delivery="written")
    for text, state in (("路灯坏了没有回音", "kept"), ("未经审阅的原话", "unread")):
        about.opinions.create(channel="visit", heard_on=date(2026, 11, 2), text=text, is_problem=True, state=state)
    about.opinions.create(channel="visit", heard_on=date(2026, 11, 2), text="常来村里走访", is_praise=True)
    return about


def test_the_letter_gives_what_was_passed_on_and_speaks_of_no_votes(about, people):
    address = reverse("papers_of_kind", args=[about.plan.code, "feedback_letter"])
    text = "\n".join(lines_of_draft(sign_in(people.insider).get(address, {"day": "2026-11-28"}).content))
    for words in ("以书面形式", "一、选民肯定的方面", "二、选民提出的问题和建议", "路灯坏了没有回音", "2026年11月28日"):
        assert words in text
    assert not [words for words in ("未经审阅", "测评结果", "得票", "异议", "进行了测评") if words in text]


def test_sealing_names_the_letter_until_it_is_downloaded(about, people):
    file_papers(plan=about.plan, by=people.insider, pdf=False)
    assert without_letter(about.plan) == [about]
    sign_in(people.insider).get(reverse("paper", args=[about.plan.code, f"feedback_letter-{about.code}"]))
    assert without_letter(about.plan) == []


def test_it_is_not_for_its_subject_to_print_and_needs_something_to_say(about, people):
    key = f"feedback_letter-{about.code}"
    assert not may_read(people.deputy, about.plan, find(about.plan, key))
    about.opinions.filter(state="kept").delete()
    assert (find(about.plan, key), without_letter(about.plan)) == (None, [])


def rate_another(about, people):
    other = make_assessment(about.plan, Mandate.objects.get(deputy=people.other_deputy.deputy))
    other.opinions.create(channel="visit", heard_on=date(2026, 11, 2), text="水渠堵塞", is_problem=True, state="kept")
    make_result(other, ("优秀", 28), grade="优秀")
    return other


def test_the_report_counts_everywhere_once_the_others_are_rated(about, people):
    def counted():
        year, mandate = about.plan.year, about.mandate
        told = years_of([mandate], people.insider).told[mandate.pk][year]
        return year in reported_years([mandate])[mandate.pk], bool(told.reports), not reports_owed(year, [mandate.pk])

    assert counted() == (False, False, False)
    rate_another(about, people)
    assert counted() == (True, True, True)


@pytest.mark.parametrize(
    "rules", [{"measures_days": 15}, {"measures_days": 15, "announce": "on_the_spot", "hands_over_letters": True}]
)
def test_the_letter_has_the_day_and_the_deadline_of_the_others(about, people, rules):
    other, clerk, day = rate_another(about, people), sign_in(people.insider), days_ago(3)
    if "announce" in rules:
        Result.objects.update(state="announced", notified_at=timezone.now() - timedelta(days=5))
    ScheduleEntry.objects.filter(stage="rectification").update(due_on=days_ago(-90))
    refresh(Assessment, [about.pk])
    address = reverse("telling_sheet", args=[about.plan.code])
    assert about.subject.name in clerk.get(address).text
    assert Tab(clerk, address, f"row{other.pk}-text").tick_column("told").enter("day", str(day)).press().status == 302

    about, other = (Assessment.objects.get(pk=each.pk) for each in (about, other))
    due = measures_due_on(other)
    assert measures_due_on(about) == due < days_ago(-30)
    asked = Todo.objects.filter(subject_type="plan.assessment", subject_id=about.pk)
    assert [asked.get(kind=kind.name).due_on for kind in (DECIDE, PLAN)] == [due, due]
    assert clerk.get(reverse("year_of", args=[about.plan.code])).text.count(">0/1<") == 2
    own_list = sign_in(people.deputy).get(f"/rectification/about/{about.code}/").text
    assert ("路灯坏了" in own_list, "无需办理" in own_list) == (True, False)
    assert about not in without_letter(about.plan)
    file_papers(plan=about.plan, by=people.insider, pdf=False)
    assert about.papers.get(kind="feedback_letter").written_on == day
    letter = clerk.get(reverse("paper", args=[about.plan.code, f"feedback_letter-{about.code}"]))
    text = "".join(lines_of_draft(letter.content))
    assert (day_words(day) in text, f"制定整改方案，于{day_words(due)}前" in text) == (True, True)
