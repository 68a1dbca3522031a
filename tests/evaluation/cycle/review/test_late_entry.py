"""A review that is entered long after it happened says what was true at the time."""

import csv
from datetime import timedelta

import pytest
from django.urls import reverse

from documents.papers import render
from documents.statements.count import day_words
from evaluation.base.core.recording import recording
from evaluation.base.roster.models import Congress
from evaluation.cycle.archive.actions.issue_letter import issue_letter
from evaluation.cycle.archive.bundles.data_tables import attendance_table, results_table
from evaluation.cycle.archive.bundles.index import index_rows
from evaluation.cycle.archive.catalogue import find
from evaluation.cycle.archive.forms.upward import UpwardEntryForm
from evaluation.cycle.archive.letters.issuing import dispatch_sheet, framed
from evaluation.cycle.archive.models import Letter
from evaluation.cycle.plan.actions.editing import record_paper_stages
from evaluation.cycle.plan.queries import due_on
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.report.actions import submit_report
from evaluation.cycle.result.papers.results import feedback_letter
from evaluation.cycle.result.queries import last_day_to_object, measures_due
from evaluation.cycle.result.tally.actions import correct_tally, record_tally
from evaluation.cycle.review.actions import record_step
from evaluation.cycle.review.models import RecordedStep
from tests.evaluation.cycle.ballots.counted import page_text
from tests.evaluation.cycle.result.sheets import days_ago
from tests.evaluation.cycle.review.reviews import UNITS, announced, rate, running_review
from tests.evaluation.cycle.review.test_reviews import again, failed_review
from tests.evaluation.cycle.review.words import about_deputies, main_of
from tests.evaluation.cycle.single.typed import paper
from tests.factories import with_objections
from tests.golden.reading_back import lines_of

pytestmark = pytest.mark.slow


def test_a_letter_gives_the_deadlines_of_the_day_on_which_it_was_signed(insider):
    plan = running_review(insider, names=UNITS[:1], days=90)
    with_objections(plan)
    rate(plan, insider, best=16, days=90)
    result = plan.assessments.get().result
    facts, due = feedback_letter(result), measures_due(plan, days_ago(90))

    def signed(day):
        return "".join(lines_of(render(framed(plan.congress, facts, Letter(signed_on=day)))))

    last_day, rule = f"于{day_words(last_day_to_object(result))}前书面提出", "得知结果之日起5日内"
    letters = [signed(days_ago(days)) for days in (1, 0, -1)]
    assert [(last_day in words, rule in words) for words in letters] == [(False, True), (True, True), (True, True)]
    asks = f"制定整改方案，于{day_words(due)}前"
    assert [asks in signed(due + timedelta(days=by)) for by in (-1, 0, 1)] == [True, True, False]


LETTERS = ("feedback_letter", "cover_letter", "rectify_notice")


def test_each_letter_names_the_first_deadline_that_has_not_passed(insider):
    plan = running_review(insider, names=UNITS[:1], days=60)
    rate(plan, insider, best=16, days=60)
    about = plan.assessments.get()
    add_item(assessment=about, problem="渠道失修", by=insider)
    due, end = measures_due(plan, days_ago(60)), due_on(plan, "rectification")

    def named(facts):
        words = "".join(lines_of(render(facts)))
        return [day for day in (due, end) if f"于{day_words(day)}前" in words]

    for kind in LETTERS:
        facts = find(plan, f"{kind}-{about.code}").facts()
        assert named(facts) == [end if kind == "rectify_notice" else due], kind  # the others go by the telling
        days = [day + timedelta(days=by) for day in (due, end) for by in (-1, 0, 1)]
        signed = [named(framed(plan.congress, facts, Letter(signed_on=day))) for day in days]
        assert signed == [[due], [due], [end], [end], [end], []], kind
    record_step(assessment=about, step="letter", day=days_ago(55), by=insider)
    assert [named(find(plan, f"{kind}-{about.code}").facts()) for kind in LETTERS[:2]] == [[due], [due]]


def test_a_letter_with_corrected_figures_bears_the_day_of_the_correction(insider):
    plan, about = failed_review(insider)
    meeting = again(plan, insider, 2)
    record_tally(meeting=meeting, sheet=announced(meeting.plan.assessments.all(), 17, 2), by=insider)
    tally = about.result.tally
    correct_tally(meeting=tally.meeting, corrects=tally.pk, sheet=announced([about], 15, 9), reason="录错", by=insider)
    assert find(plan, f"feedback_letter-{about.code}").facts().made_on == days_ago(0)


@pytest.mark.parametrize(
    ("level", "name", "signer", "cover"),
    [
        ("county", "样例县人大", "样例县人大常委会", "样例县人大常委会办公室"),
        ("town", "样例镇人大", *["样例镇人大主席团"] * 2),
    ],
)
def test_the_office_of_a_committee_signs_the_cover_letter(insider, level, name, signer, cover):
    unset = dict.fromkeys(("short_name", "seal_name", "signed_by", "staff_office"), "")
    Congress.objects.filter(pk=insider.congress_id).update(name=name, level=level, **unset)
    insider.congress.refresh_from_db()
    plan = running_review(insider, names=UNITS[:1], days=9)
    rate(plan, insider, best=16, days=9)
    keys = [f"{kind}-{plan.assessments.get().code}" for kind in LETTERS[:2]]
    opinion, letter = (framed(plan.congress, find(plan, key).facts(), Letter()) for key in keys)
    assert (opinion.round.issuer, lines_of(render(letter))[-2], letter.letter.masthead) == (signer, cover, cover)
    sheet = {"signed_by": "尚书远", "signed_on": days_ago(8), "printed_on": days_ago(8)}
    number = {"code": "样人办函", "year": days_ago(8).year, "number": 1}
    issued = issue_letter(congress=plan.congress, plan=plan, key=keys[1], **number, sheet=sheet, by=insider)
    assert [row.author for row in index_rows(plan) if "交办" in row.title] == [cover]
    assert dispatch_sheet(plan.congress, letter, issued).round.organiser == cover


def test_further_ratings_reach_the_tables_the_summary_and_the_earlier_results(insider, signed_in):
    plan, about = failed_review(insider)
    client, codes, must = signed_in(insider), [about.code], "须再次接受测评"
    for days, best in ((8, 15), (0, 17)):
        assert must in page_text(client, "result", about.code)
        meeting = again(plan, insider, days)
        record_tally(meeting=meeting, sheet=announced(meeting.plan.assessments.all(), best, days), by=insider)
        codes.append(meeting.plan.assessments.get().code)
    assert [code for code in codes if must in page_text(client, "result", code)] == []

    rows = list(csv.reader(b"".join(results_table(plan)).decode().splitlines()))[1:]
    assert [row[:2] for row in rows] == [
        ["镇水利站", "16"],
        ["镇水利站（第二次测评）", "15"],
        ["镇水利站（第三次测评）", "17"],
    ]
    meeting.refresh_from_db()
    assert f"\n{meeting.title}," in b"".join(attendance_table(plan)).decode()
    first, last = (paper(client, held, "meeting_summary") for held in (plan.meetings.get(), meeting))
    assert ("整改情况报告" in first, "整改情况报告" in last, "的工作报告" in last) == (False, True, False)


@pytest.mark.parametrize("for_all", [False, True])
def test_the_delivery_of_a_letter_that_was_never_issued_is_questioned(insider, signed_in, for_all):
    plan = running_review(insider, days=9)
    rate(plan, insider, best=16, days=9)
    about, other = plan.assessments.all()
    sheet = {"signed_by": "尚书远", "signed_on": days_ago(8), "printed_on": days_ago(8)}
    key = f"feedback_letter-{about.code}"
    issue_letter(
        congress=plan.congress,
        plan=plan,
        key=key,
        code="青人发",
        year=days_ago(8).year,
        number=1,
        sheet=sheet,
        by=insider,
    )
    client, address = signed_in(insider), reverse("record_review_step", args=[about.code])
    assert ["青人发〔" in page_text(client, "review_subject", each.code) for each in (about, other)] == [True, False]
    typed = {"step": "letter", "letter-day": days_ago(7)} | ({"letter-for_all": "on"} if for_all else {})
    page = client.post(address, typed)
    if for_all:
        [(tick, asks)] = page.context["forms"]["letter"].fields["confirmed"].choices
        assert (about.name in asks, other.name in asks, asks in page.text) == (False, True, True)
        assert not RecordedStep.objects.exists()
        client.post(address, typed | {"letter-confirmed": tick})
    assert RecordedStep.objects.count() == 1 + for_all


def test_the_field_for_the_letter_says_what_stands_around_its_text(insider, signed_in):
    _plan, about = failed_review(insider)
    assert "小标题请用“（一）”" in page_text(signed_in(insider), "result", about.code)


def test_the_form_for_the_next_opinion_still_speaks_of_units(insider, signed_in):
    about = running_review(insider).assessments.first()
    typed = {"assessment": about.pk, "channel": "visit", "heard_on": days_ago(0), "text": "河道采砂没人管。"}
    page = signed_in(insider).post(reverse("add_opinion"), typed, follow=True)
    assert page.redirect_chain
    assert about_deputies(main_of(page.text)) == []


def test_reporting_upward_asks_about_a_report_that_was_never_accepted(insider):
    plan = running_review(insider)
    about, other = plan.assessments.all()
    typed = {"addressee": "县人大常委会", "reported_on": days_ago(0)}
    assert UpwardEntryForm(typed, plan=plan, initial={}).is_valid()
    submit_report(report=about.report, on_paper=True, by=recording(insider, on=days_ago(0)))
    form = UpwardEntryForm(typed, plan=plan, initial={})
    assert not form.is_valid()
    [(tick, asks)] = form.fields["confirmed"].choices
    assert (about.name in asks, other.name in asks) == (True, False)
    assert UpwardEntryForm(typed | {"confirmed": [tick]}, plan=plan, initial={}).is_valid()


def test_a_subjects_page_shows_the_stages_that_were_done_on_paper(insider, signed_in):
    plan = running_review(insider)
    client, address = signed_in(insider), reverse("review_subject", args=[plan.assessments.first().code])
    assert "本环节线下完成" not in client.get(address).text
    stages = ("investigation", "opinions", "drafting", "review", "circulation")
    record_paper_stages(plan=plan, on_paper=dict.fromkeys(stages, days_ago(0)), by=insider)
    page = client.get(address).text
    assert (page.count("本环节线下完成"), page.count("（可不补录）")) == (6, 3)


@pytest.mark.parametrize("kind", LETTERS[:2])
@pytest.mark.parametrize("days", [1, 60])
def test_the_page_of_a_draft_says_what_signing_it_today_changes(client, insider, kind, days):
    plan = running_review(insider, names=UNITS[:1], days=days)
    rate(plan, insider, best=16, days=days)
    client.force_login(insider.user)
    page = client.get(reverse("letter", args=[plan.code, f"{kind}-{plan.assessments.get().code}"])).content.decode()
    due, end = measures_due(plan, days_ago(days)), due_on(plan, "rectification")
    said = ("草稿：", f"制定整改方案，于{day_words(due)}前", f"于{day_words(end)}前完成整改")
    assert [words in page for words in said] == [days == 60] * 3


@pytest.mark.parametrize("days", [-30, 9])
def test_the_meeting_is_offered_the_day_with_which_the_review_was_started(insider, signed_in, days):
    plan = running_review(insider, days=days)
    page = signed_in(insider).get(reverse("hold_meeting"), {"plan": plan.code})
    assert page.context["form"]["day"].value() == days_ago(days)


@pytest.mark.parametrize("days", [-30, 9])
def test_the_tally_is_offered_that_day_once_it_has_come(insider, signed_in, days):
    plan = running_review(insider, days=days)
    page = signed_in(insider).get(reverse("record_held_meeting"), {"plan": plan.code})
    assert page.context["form"]["held_on"].value() == (days_ago(days) if days > 0 else None)
