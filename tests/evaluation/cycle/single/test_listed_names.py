"""Names that are typed for a meeting of a running year, and the deputies whom they mean."""

import pytest
from django.urls import reverse

from evaluation.base.roster.models import Deputy
from evaluation.cycle.meeting.papers.hall import name_cards
from evaluation.cycle.plan.actions.assessments import remove_assessment, withdraw_assessment
from evaluation.cycle.plan.actions.editing import record_paper_stages
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.report.models import DutyReport
from evaluation.cycle.single.counts import withdraw_tally
from tests.evaluation.cycle.plan.selection.test_bare_names import namesake
from tests.evaluation.cycle.result.sheets import days_ago
from tests.evaluation.cycle.single.test_in_the_year import count, year
from tests.evaluation.cycle.single.typed import answers, confirming, day, hold, revise
from tests.factories import open_report

__all__ = ["year"]
pytestmark = pytest.mark.slow
MARKS = [
    ("1970-03", "1981-11"),
    ("1", "2"),
    ("第1代表小组", "第18届"),
    ("村主任", "石桥村"),
    ("县医院 院长", "石桥村党支部书记、村主任"),
    ("青溪（集团）公司：经理", "青溪镇农业(林业"),
    ("组长", "列席，书面"),
]


def mark(people, marks):
    Deputy.objects.filter(pk=people.deputy_mandate.deputy_id).update(mark=marks[0])
    return [people.deputy_mandate, namesake(people.deputy_mandate, marks[1])], [f"唐小溪（{each}）" for each in marks]


def heard(meeting):
    return [item.assessment.mandate for item in meeting.deputies.all()]


@pytest.mark.parametrize("marks", MARKS)
def test_the_rosters_marks_are_read_back(people, clerk, year, marks):
    mandates, names = mark(people, marks)
    meeting = hold(clerk, year=year.code, reporting="、".join(names))
    assert heard(meeting) == mandates
    shown = clerk.get(reverse("revise_meeting", args=[meeting.code])).context["form"].initial["reporting"]
    assert heard(revise(clerk, meeting, reporting=shown)) == mandates
    alone = hold(clerk, reporting=names[0], voters=f"{names[1]}、简票、王兰、祝溪、何清、温知远、江晚舟")
    assert alone.plan.assessments.get().subject.name == names[0]
    assert alone.attendees.filter(name=names[1], votes=True).exists()


def test_a_single_meeting_links_marked_names(people, clerk):
    mandates, names = mark(people, MARKS[0])
    assert heard(hold(clerk, reporting=f"唐小溪(1970-03)\n{names[1]}（书面述职）")) == mandates


def test_the_question_about_an_unknown_name_gives_a_similar_one(clerk, year):
    page = clerk.post(reverse("hold_meeting"), answers(year=year.code, reporting="唐小梅"))
    assert "唐小梅不是方案名单中的唐小溪" in page.text


@pytest.mark.parametrize("is_counted", [False, True])
@pytest.mark.parametrize("way", ["link", "correct"])
def test_a_misspelt_name_and_the_listed_deputy_become_one(people, clerk, year, way, is_counted):
    meeting = hold(clerk, year=year.code, reporting="唐小梅", day=day(0))
    typed = year.assessments.get(name="唐小梅")
    if is_counted:
        count(meeting, people.insider)
    if way == "link":
        confirming(clerk, reverse("tie_names", args=[year.code]), {typed.code: people.deputy_mandate.pk})
    confirming(clerk, reverse("correct_name", args=[meeting.code]), {"was": "唐小梅", "now": "唐小溪"})
    assert list(year.assessments.values_list("pk", "name", "mandate")) == [
        (typed.pk, "唐小溪", people.deputy_mandate.pk)
    ]


@pytest.mark.parametrize("is_counted", [False, True])
def test_what_was_entered_for_the_listed_deputy_is_kept_and_the_way_out_works(people, clerk, year, is_counted):
    by, listed = people.insider, year.assessments.get()
    open_report(assessment=listed, by=by)
    assert DutyReport.objects.filter(assessment=listed).update(draft="走访选民", saved_by=by)
    meeting = hold(clerk, year=year.code, reporting="唐小梅", day=day(0))
    if is_counted:
        count(meeting, by)
    page = clerk.post(reverse("correct_name", args=[meeting.code]), {"was": "唐小梅", "now": "唐小溪"})
    assert "勾错了人？" in page.text
    if is_counted:
        withdraw_tally(meeting=meeting, reason="姓名有误", by=by)
    meeting = revise(clerk, meeting, reporting="唐小溪", day=day(0))
    typed = Assessment.objects.get(name="唐小梅")
    if is_counted:
        withdraw_assessment(assessment=typed, reason="姓名有误", by=by)
    else:
        remove_assessment(assessment=typed, by=by)
    count(meeting, by)
    assert (year.assessments.get(participation="active"), DutyReport.objects.get(assessment=listed).draft) == (
        listed,
        "走访选民",
    )


def test_a_report_on_paper_stays_so_after_the_tally(people, clerk, year):
    open_report(assessment=year.assessments.get(), by=people.insider)
    record_paper_stages(plan=year, on_paper={"drafting": days_ago(2), "review": days_ago(1)}, by=people.insider)
    DutyReport.objects.update(due_on=days_ago(2))
    count(hold(clerk, year=year.code, reporting="唐小溪", day=day(0)), people.insider)
    page = clerk.get(reverse("year_of", args=[year.code])).text
    assert "未录入" not in page
    assert '<span class="state done">本环节线下完成</span>' in page


def test_a_name_card_has_no_namesakes_mark(clerk):
    meeting = hold(clerk, reporting="王芳（教师）、王芳（村医）")
    assert [name for name in name_cards(meeting).names if "王芳" in name] == ["王芳", "王芳"]
