"""A meeting's facts in words."""

from django.utils import timezone
from django.utils.translation import gettext as _

from evaluation.cycle.meeting.count.recorded_words import corrections_of
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.presenters.people import people_words
from evaluation.cycle.meeting.queries import (
    attendance_of,
    details_as_in_minutes,
    fewest_present,
    rules_of,
    without_accepted_report,
)
from evaluation.cycle.meeting.recorded import hour_is_known, tally_of
from evaluation.cycle.meeting.run_sheet.checks import minimum_words
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.report.states import ReportState


def facts_of(meeting: Meeting) -> list[tuple[str, object]]:
    """When, where, who presides, who votes, and how many must be there."""
    rules, figures = rules_of(meeting), attendance_of(meeting)
    quorum = _("at least %(fewest)s voters") % {"fewest": fewest_present(meeting, figures.due)}
    outcome = _("announced at the meeting") if rules.announce == "on_the_spot" else _("given to each deputy in private")
    pairs = [
        (_("Status"), meeting.get_state_display()),
        (_("Start time"), meeting.starts_at if hour_is_known(meeting) else timezone.localdate(meeting.starts_at)),
        (_("Place"), meeting.place or "—"),
        *((label, text or "—") for label, text in details_as_in_minutes(meeting)),
        (_("People"), people_words(figures)),
        (_("Quorum"), quorum),
        (_("Results"), outcome),
    ]
    if tally := tally_of(meeting):  # the plan's way of announcing may not be what happened
        from_sheet = _("Counted by hand and entered from the signed tally sheet.")
        pairs[-1] = (_("Way of counting"), tally.way if tally.times_typed else from_sheet)
        pairs += [(_("Tally corrected"), timezone.localdate(last.recorded_at)) for last in corrections_of(tally)[-1:]]
    elif meeting.voter_group:  # the first meeting announces for all
        pairs.pop()
    if not fewest_present(meeting, figures.due):
        pairs.remove((_("Quorum"), quorum))
    if words := minimum_words(meeting):
        pairs.insert(-1, (_("Minimum attendance"), words))
    if meeting.group is not None:
        pairs.insert(1, (_("Deputy group"), meeting.group.name))
    if meeting.cancelled_reason:
        pairs.append((_("Reason"), meeting.cancelled_reason))
    return pairs


def unaccepted_words(meeting: Meeting) -> list[str]:
    """Whose report is not settled, and how far it is: to be known before the meeting is declared ready."""
    words = []
    for agenda_item in without_accepted_report(meeting):
        report = getattr(agenda_item.assessment, "report", None)
        state = report.get_state_display() if report else _("not started")
        if report and report.waiver_reason:
            state = _("Revision waived")
        elif Stage.DRAFTING in meeting.plan.on_paper and (report is None or report.state == ReportState.DRAFTING):
            state = _("written on paper, review not recorded")
        words.append(_("%(name)s: %(state)s") % {"name": agenda_item.subject.name, "state": state})
    return words
