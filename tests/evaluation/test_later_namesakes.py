"""A term's papers and exports name a deputy as that term did, whoever is elected later."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.actions.congress import open_term, take_back_term
from evaluation.base.roster.models import Mandate, Term
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.subjects import subject_name
from evaluation.outcomes.figures.term.importer import ReportsImporter
from evaluation.work.duty.actions.attendance import record_attendance
from evaluation.work.duty.records.mandates import MandatesByName
from evaluation.work.suggestion.actions.raisers import submit
from tests.evaluation.base.roster.taking import take
from tests.evaluation.outcomes.figures.term.office import excel, printed
from tests.factories import make_activity, make_assessment, make_plan, make_suggestion
from tests.people import sign_in
from workflows.management.upgrading import refresh_todos

pytestmark = pytest.mark.slow
HEADING = "镇人大代表名册\n姓名,出生年月,手机,工作单位及职务\n"


def elect(people, *rows):
    open_term(congress=people.town, number=16, started_on=timezone.localdate(), closing=True, by=people.insider)
    take(people, (HEADING + "\n".join(rows)).encode(), person_3="0")


def teacher_and_doctor(people):
    """Return the mandate of the first of two namesakes, who is promoted with the next term."""
    take(people, (HEADING + "张伟,1970-01,13900000071,小学教师\n张伟,1980-02,13900000072,村医").encode())
    return Mandate.objects.get(deputy__birth_month="1970-01")


def promote(people):
    open_term(congress=people.town, number=16, started_on=timezone.localdate(), closing=True, by=people.insider)
    take(people, (HEADING + "张伟,1970-01,13900000071,副镇长").encode())


def attend(people):
    activity = make_activity(people.insider, days=-30)
    record_attendance(activity=activity, marks={}, rest="present", by=people.insider)
    return activity.begins_at.year


def test_a_namesake_of_a_later_term_changes_no_earlier_name(people):
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    year, office = attend(people), sign_in(people.insider)
    submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    elect(people, "唐小溪,1999-09,13900000099,东山村村民")
    about = Assessment.objects.annotate(queried=subject_name()).get(pk=about.pk)
    assert about.mandate.deputy.mark
    assert (about.subject.name, about.queried) == ("唐小溪", "唐小溪")
    texts = {
        "attendance": excel(office, reverse("participation"), year=year),
        "roster": office.get(reverse("deputies"), {"term": 15}).text,
        "suggestions": excel(office, reverse("suggestions"), show="all"),
        "duty file": printed(office, reverse("duty_file_paper", args=[about.mandate_id])),
    }
    assert [name for name, text in texts.items() if "唐小溪" not in text or "唐小溪（" in text] == []
    assert "唐小溪（东山村村民）" in office.get(reverse("deputies"), {"term": 16}).text


def test_an_earlier_years_attendance_has_the_post_of_that_term(people):
    teacher_and_doctor(people)
    year = attend(people)
    promote(people)
    text = excel(sign_in(people.insider), reverse("participation"), year=year)
    assert ("张伟（小学教师）" in text, "张伟（村医）" in text, "副镇长" in text) == (True, True, False)


def test_the_name_in_an_earlier_terms_export_is_read_back(people):
    teacher = teacher_and_doctor(people)
    promote(people)
    assert MandatesByName.of(people.town.pk).serving("张伟（小学教师）", date(2025, 6, 1)) == [teacher]
    reading = ReportsImporter(people.insider).read("姓名,年度\n张伟（小学教师）,2025\n".encode(), checked=False)
    assert [record.values["name"] for record in reading.records] == ["张伟（副镇长）"]


def test_a_term_that_runs_again_follows_the_roster_again(people):
    teacher = teacher_and_doctor(people)
    promote(people)
    take_back_term(term=Term.objects.get(congress=people.town, number=16), by=people.insider)
    take(people, (HEADING + "张伟,1970-01,13900000071,小学校长").encode())
    assert Mandate.objects.get(pk=teacher.pk).distinct_name == "张伟（小学校长）"


def test_an_upgrade_gives_ended_terms_their_marks(people):
    elect(people, "唐小溪,1999-09,13900000099,东山村村民")
    Mandate.objects.update(last_mark=None)
    refresh_todos(using="default", plan=["a migration"])
    assert Mandate.objects.get(pk=people.deputy_mandate.pk).distinct_name == "唐小溪"
