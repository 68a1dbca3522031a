"""The home page names what somebody did, not one of the to-dos that it could have answered."""

from evaluation.base.core.audit import log_event
from workflows.overview.inbox import done_by


def test_a_first_submission_is_not_called_a_second(people):
    log_event(people.deputy, "report.submit_report", people.town)
    assert [event.title for event in done_by(people.deputy)] == ["提交述职报告"]
