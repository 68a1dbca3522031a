"""Whatever is entered later, a paper that was given out stays the same file, and one that was only read follows."""

import random
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone

from documents.statements.count import day_words
from evaluation.base.roster.actions.congress import open_term, set_office
from evaluation.base.roster.actions.mandates import add_deputy, end_mandate
from evaluation.base.roster.models import DeputyGroup, Mandate, PriorReport
from evaluation.cycle.archive.actions.final_copies import give_out
from evaluation.cycle.archive.actions.issue_letter import issue_letter
from evaluation.cycle.archive.comparing.outdated import compare_copy
from evaluation.cycle.archive.filing.use import GIVEN_BY_HAND
from evaluation.cycle.archive.models import KeptCopy
from evaluation.cycle.archive.receivers.given_out import has_left_office
from evaluation.cycle.archive.receivers.upgrading import follow_release
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.result.follow_up.actions import publish_results
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.tally.actions import record_held_meeting
from evaluation.cycle.result.telling.actions import hand_over_letter
from evaluation.outcomes.appraisal.actions.appraising import begin_appraisal, finalise_appraisal
from evaluation.outcomes.appraisal.commending.actions import commend
from evaluation.outcomes.figures.term.actions import give_table, import_reports, take_back_table
from evaluation.outcomes.points.actions import publish_quarter
from evaluation.outcomes.points.schemes import presets
from evaluation.outcomes.succession.actions import exits
from tests.evaluation.cycle.archive.kept import run_comparisons
from tests.evaluation.cycle.result.sheets import days_ago, signed_sheet
from tests.evaluation.outcomes.points.office import adopt
from tests.evaluation.outcomes.points.test_quarters import show
from tests.factories import make_assessment, make_plan
from tests.golden.reading_back import lines_of
from tests.people import make_deputy, sign_in

pytestmark = pytest.mark.slow


def finalise_each_kind(people):
    """Return the address from which each kind is downloaded."""
    by, town, today = people.insider, people.town, timezone.localdate()
    end_mandate(mandate=make_deputy(town, people.term, "甲一"), ended_on=days_ago(30), reason="调离", by=by)
    case = resigned_and_accepted(people)
    adopt(people, replace(presets()["shigu"], base=Decimal(51)))
    quarter = publish_quarter(quarter=show(people), by=by)
    appraisal = begin_appraisal(congress=town, year=2025, scheme="rongchang", by=by)
    finalise_appraisal(appraisal=appraisal, by=by)
    chosen = {"mandates": [people.deputy_mandate, people.other_mandate], "decided_by": "镇人大主席团"}
    commend(congress=town, year=2025, term=people.term, decided_on=today, by=by, **chosen)

    plan = make_plan(town, published_later=True)
    about = make_assessment(plan, people.deputy_mandate)
    record_held_meeting(plan=plan, sheet=signed_sheet([about], held_on=days_ago(22), notified_on=days_ago(20)), by=by)
    hand_over_letter(result=Result.objects.get(), by=by)
    publish_results(plan=plan, day=today, way="在公告栏张贴", by=by)

    period = {"first": days_ago(60), "last": today}
    key = "termination_notice-{first:%Y%m%d}-{last:%Y%m%d}".format(**period)
    sheet = {"signed_by": "周明远", "signed_on": today}
    issue_letter(congress=town, key=key, code="", year=today.year, number=1, sheet=sheet, by=by)
    give_table(term=people.term, by=by)
    give_out(congress=town, key=f"appraisal_bulletin-{appraisal.code}", by=by)
    give_out(congress=town, key=(commendation := f"commendation-2025-{people.term.number}"), by=by)
    run_comparisons()
    return {
        "result_sheet": reverse("paper", args=[plan.code, f"result_sheet-{Meeting.objects.get().code}"]),
        "feedback_letter": reverse("paper", args=[plan.code, f"feedback_letter-{about.code}"]),
        "result_bulletin": reverse("paper", args=[plan.code, "bulletin"]),
        "points_sheet": reverse("quarter_sheet", args=[quarter.code]),
        "appraisal_sheet": reverse("appraisal_paper", args=[appraisal.code, "appraisal_sheet"]),
        "appraisal_bulletin": reverse("appraisal_paper", args=[appraisal.code, "appraisal_bulletin"]),
        "commendation": reverse("paper", args=["office", commendation]),
        "acceptance_decision": reverse("exit_paper", args=[case.code, "decision"]),
        "termination_notice": reverse("mandates_notice", query=period | {"paper": "notice"}),
        "term_sheet": reverse("term_table", query={"term": people.term.number, "as": "word"}),
    }


def resigned_and_accepted(people):
    mandate = make_deputy(people.town, people.term, "乙二")
    case = exits.open_case(mandate=mandate, grounds=["own_wish"], by=people.insider)
    exits.record_resignation(case=case, by=people.insider)
    exits.accept_resignation(case=case, people="镇人大三次会议", by=people.insider)
    return case


def resign_earlier(people):
    mandate = Mandate.objects.get(pk=people.other_mandate.pk)
    end_mandate(mandate=mandate, ended_on=days_ago(40), reason="辞职", by=people.insider)


def rename(people):
    set_office(congress=people.town, name="松岚镇人大", by=people.insider)
    DeputyGroup.objects.filter(pk=people.first_group.pk).update(name="松岚小组")


def add_namesake(people):
    name, today = people.deputy_mandate.deputy.name, timezone.localdate()
    add_deputy(congress=people.town, name=name, level="town", started_on=today, namesake=True, by=people.insider)


def correct_a_file(people):
    report = PriorReport(mandate=people.leader_mandate, year=2025, grade="不满意", day=date(2025, 6, 1))
    import_reports(congress=people.town, reports=[report], by=people.insider)


def change_term(people):
    number, today = people.term.number + 1, timezone.localdate()
    open_term(congress=people.town, number=number, started_on=today, closing=True, by=people.insider)


@pytest.fixture
def addresses(people, settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    return finalise_each_kind(people)


def downloads(people, addresses):
    clerk = sign_in(people.insider)
    answers = {kind: clerk.get(address) for kind, address in addresses.items()}
    assert all(answer.getvalue().startswith(b"PK") for answer in answers.values())
    return {kind: answer.getvalue() for kind, answer in answers.items()}


def test_later_events_change_no_download(people, addresses):
    kept = downloads(people, addresses)
    events = [resign_earlier, rename, add_namesake, correct_a_file]
    random.shuffle(events)
    for days, event in enumerate([*events, change_term], 1):
        with time_machine.travel(timezone.now() + timedelta(days=days)):
            event(people)
            run_comparisons()
            now = downloads(people, addresses)
        assert [kind for kind in kept if now[kind] != kept[kind]] == [], event.__name__


def test_each_kind_is_kept_before_anybody_downloads_it(addresses):
    standing = KeptCopy.objects.filter(is_sent=True, is_replaced=False, downloaded_at=None)
    assert sorted(standing.values_list("kind", flat=True)) == sorted(addresses)


@pytest.mark.parametrize("event", [rename, add_namesake])
def test_a_new_name_asks_for_no_correction(people, addresses, event):
    with time_machine.travel(timezone.now() + timedelta(days=1)):
        event(people)
    about_the_past = KeptCopy.objects.filter(is_replaced=False).exclude(kind="term_sheet")
    assert [copy.kind for copy in about_the_past if compare_copy(copy)] == []


def test_a_changed_fact_is_shown_and_its_correction_names_the_first_paper(people, addresses):
    first, clerk = downloads(people, addresses)["term_sheet"], sign_in(people.insider)
    copy = KeptCopy.objects.get(kind="term_sheet")
    correct_a_file(people)
    shown = clerk.get(reverse("office_copy", args=[copy.key])).text
    assert ("该文书确定后情况有变" in shown, "不满意" in shown) == (True, True)
    seen = clerk.get(reverse("kept_copy", args=[copy.code])).context["outdated"].digest
    assert clerk.post(reverse("correct_copy", args=[copy.code]), {"seen": "another"}).status_code == 409
    assert clerk.post(reverse("correct_copy", args=[copy.code]), {"seen": seen}).status_code == 302
    mark, *text = lines_of(clerk.get(addresses["term_sheet"]).getvalue())
    assert mark == f"更正件：替代{day_words(timezone.localdate())}的《届内履职一览表》"
    assert "不满意" in "".join(text)
    assert clerk.get(reverse("kept_file", args=[copy.code])).getvalue() == first
    assert "该文书确定后情况有变" not in clerk.get(reverse("office_copy", args=[copy.key])).text


def test_an_automatic_copy_has_not_left_the_office(addresses):
    assert not has_left_office(Meeting.objects.get(), Result.objects.all(), timezone.now() - timedelta(days=1))


def test_the_upgrade_keeps_what_was_final_without_a_copy(people, addresses):
    KeptCopy.objects.exclude(kind__in=GIVEN_BY_HAND).delete()
    follow_release()
    assert sorted(KeptCopy.objects.values_list("kind", flat=True)) == sorted(addresses)


def test_a_new_row_of_the_terms_table_does_not_change_the_rows_below_it(people, addresses):
    add_deputy(
        congress=people.town,
        name="艾一川",
        level="town",
        group=people.first_group,
        started_on=timezone.localdate(),
        by=people.insider,
    )
    outdated = compare_copy(KeptCopy.objects.get(kind="term_sheet"))
    shown = ["".join(segment.text for segment in line) for line in outdated.changes]
    assert "艾一川" not in [line for line in outdated.lines if line[0].isdecimal()][-1], "other rows follow it"
    assert ["艾一川" in line for line in shown if "|" in line] == [True]


def test_a_newer_table_of_the_term_stands_beside_the_first_until_it_is_taken_back(people, addresses):
    clerk, address = sign_in(people.insider), addresses["term_sheet"]
    first = clerk.get(address).getvalue()
    correct_a_file(people)
    assert "不满意" in "".join(lines_of(clerk.get(f"{address}&q=苏").getvalue()))
    clerk.post(reverse("give_table", args=[people.term.number]))
    assert "不满意" in "".join(lines_of(clerk.get(address).getvalue()))
    assert KeptCopy.objects.filter(kind="term_sheet").count() == 2
    take_back_table(given=people.term.given_tables.last(), by=people.insider)
    assert clerk.get(address).getvalue() == first
    assert KeptCopy.objects.filter(kind="term_sheet").count() == 1
