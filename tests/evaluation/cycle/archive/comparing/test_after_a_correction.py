"""After a tally or its day was corrected, papers and pages keep what was true and point at what no longer is."""

import pytest
from django.urls import reverse
from django.utils.formats import date_format

from documents.statements.upward import methods, parts
from evaluation.cycle.archive.actions.seal_bundle import correct_upward, report_upward
from evaluation.cycle.archive.bundles.index import archive_index
from evaluation.cycle.archive.comparing.outdated import outdated_among
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.meeting.actions.prepare import create_meeting, set_agenda
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.recorded import tally_of
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.result.tally.actions import correct_tally, record_held_meeting, record_tally
from tests.evaluation.cycle.archive.comparing.test_kept_copies import sealed
from tests.evaluation.cycle.archive.kept import run_comparisons
from tests.evaluation.cycle.result.sheets import days_ago, signed_sheet
from tests.factories import make_assessment, make_plan

pytestmark = pytest.mark.slow


@pytest.fixture
def about(people):
    return make_assessment(make_plan(people.town), people.deputy_mandate)


def _sheet(about, **facts):
    return signed_sheet([about], **{"held_on": days_ago(22), "notified_on": days_ago(20)} | facts)


def _correct(about, by, **facts):
    meeting = Meeting.objects.get()
    correct_tally(meeting=meeting, corrects=tally_of(meeting).pk, sheet=_sheet(about, **facts), reason="录串行", by=by)
    run_comparisons()


def test_the_report_still_tells_of_the_feedback(about, people):
    record_held_meeting(plan=about.plan, sheet=_sheet(about), by=people.insider)
    before = methods(presidium_report(about.plan))
    _correct(about, people.insider, best=3)
    report = presidium_report(about.plan)
    assert "向代表本人反馈了测评结果" in before
    assert methods(report) == before
    assert "现以更正后的结果为准" in str(parts(report))


def test_a_corrected_report_is_asked_for_on_the_desk_and_keeps_the_first_day(about, people, signed_in):
    by, clerk, code = people.insider, signed_in(people.insider), about.plan.code
    record_held_meeting(plan=about.plan, sheet=_sheet(about), by=by)
    sealed(by)
    report_upward(plan=Plan.objects.get(), reported_on=days_ago(10), by=by)
    _correct(about, by, best=3)
    sent = about.plan.copies_kept.get(key="upward")
    task = clerk.get(reverse("year_of", args=[code])).context["desk"].next
    assert task.url == reverse("kept_copy", args=[sent.code])

    correct_upward(plan=Plan.objects.get(), addressee="", reported_on=days_ago(0), refile=True, by=by)
    page = clerk.get(reverse("archive", args=[code])).text
    assert f"原报告日期为{date_format(days_ago(10))}" in page
    assert clerk.get(reverse("year_of", args=[code])).context["desk"].next.url == reverse("archive", args=[code])
    rows = [
        (row.file_name, row.version) for row in archive_index(Plan.objects.get()).rows if "工作报告" in row.file_name
    ]
    assert rows == [("述职评议工作报告.docx", "第1版"), ("述职评议工作报告（第2版）.docx", "")]


@pytest.mark.parametrize("at_once", [False, True])
def test_nobody_is_asked_to_print_again_for_a_meeting_that_is_over(about, people, signed_in, at_once):
    by, clerk, plan, kinds = people.insider, signed_in(people.insider), about.plan, {"agenda", "meeting_notice"}
    planned = _sheet(about)
    meeting = create_meeting(plan=plan, title=planned.title, place=planned.place, starts_at=planned.starts_at, by=by)
    set_agenda(meeting=meeting, assessments=[about], by=by)
    for kind in kinds:
        assert clerk.get(reverse("paper", args=[plan.code, f"{kind}-{meeting.code}"])).status_code == 200
    record_tally(meeting=meeting, sheet=_sheet(about, held_on=days_ago(22 - at_once)), by=by)
    if not at_once:
        _correct(about, by, held_on=days_ago(21))
    assert not outdated_among(plan, afresh=True)
    assert [row.note for row in archive_index(plan).rows if "报告单" not in row.file_name] == ["", ""]
