"""The bulletin and the report upward name their meeting, and tell of corrections and run-offs."""

import pytest

from evaluation.cycle.archive.papers.year import presidium_report, result_bulletin
from tests.evaluation.cycle.ballots.counted import record
from tests.evaluation.cycle.ballots.test_corrected_votes import MOOT, first, said, votes
from tests.evaluation.cycle.ballots.test_occasions import city, projects
from tests.evaluation.cycle.ballots.test_recorded_schemes import correct
from tests.evaluation.cycle.single.typed import day

__all__ = ["city", "first"]
pytestmark = pytest.mark.slow


def test_bulletin_and_report_tell_of_corrections_and_run_offs(clerk, first):
    correct(clerk, first, **votes(first, 1, 63))
    for facts in (result_bulletin(first.plan), presidium_report(first.plan)):
        assert all(part in said(facts) for part in ("更正，原因：抄错", "公路得58票、托育得52票", MOOT))
    assert result_bulletin(first.plan).made_on == day(0)


@pytest.mark.usefixtures("city")
def test_bulletin_and_report_name_the_session(clerk):
    meeting = projects(clerk)
    record(clerk, meeting, 30, (20,), (9,))
    meeting.plan.congress.refresh_from_db()
    assert "常务委员会" not in said(result_bulletin(meeting.plan))
    assert all("召开" not in said(make(meeting.plan)) for make in (result_bulletin, presidium_report))
