"""What changed about a meeting, which papers carry it, and who should hear of it."""

from dataclasses import dataclass

from django.utils import timezone
from django.utils.translation import gettext as _

from documents.facts import KINDS
from evaluation.base.core.wording import join_words
from evaluation.cycle.meeting.attendees.departures import Misprint, misprint_of, unseated_members
from evaluation.cycle.meeting.hooks import TO_PRINT_AGAIN
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.presenters.people import people_words
from evaluation.cycle.meeting.queries import attendance_of, poll_of, slips_printed
from evaluation.cycle.meeting.states import NAMES, NOT_OVER, Changed, Presence
from evaluation.cycle.plan.papers.days import span_words
from evaluation.cycle.plan.queries import schedule_of
from evaluation.cycle.plan.states import Stage
from voting.models import Poll
from voting.queries.figures import printings
from voting.states import BEFORE_OPENING

WHEN_AND_WHERE = frozenset({Changed.DAY, Changed.TIME, Changed.PLACE})
ON_INVITATION_CARDS = frozenset({*WHEN_AND_WHERE, *NAMES, Changed.TITLE, Changed.ADDRESS})


@dataclass(frozen=True, slots=True)
class Difference:
    what: Changed
    before: str
    after: str

    @property
    def words(self) -> str:
        facts = {"what": self.what.label, "before": self.before or "—", "after": self.after or "—"}
        if self.what == Changed.AGENDA and set(self.names[0]) != set(self.names[1]):
            before, after = self.names
            left, came = ([name for name in a if name not in b] for a, b in ((before, after), (after, before)))
            parts = ((left, _("Taken off the agenda: %s.")), (came, _("Put on the agenda: %s.")))
            return " ".join(text % join_words(names) for names, text in parts if names)
        return _("%(what)s: was “%(before)s”, is now “%(after)s”.") % facts

    @property
    def names(self) -> tuple[list[str], list[str]]:
        before, after = (list(filter(None, text.split("、"))) for text in (self.before, self.after))
        return before, after


@dataclass(frozen=True, slots=True)
class Changes:
    """`papers`: keys of documents; `advice`: sentences; `outside`: the plan's days, if the meeting is not on them."""

    differences: list[Difference]
    papers: list[str]
    advice: list[str]
    outside: str

    @property
    def paper_names(self) -> str:
        names = [KINDS[kind].name for kind in self.papers]
        cards = any(difference.what in ON_INVITATION_CARDS for difference in self.differences)
        return join_words([*names, *([_("Invitations with QR codes")] if cards else [])])


def changes_of(meeting: Meeting) -> Changes | None:
    """What nobody has dealt with yet. A detail that was changed back has not changed."""
    rows = list(meeting.changes.filter(settled_at=None)) if meeting.state in NOT_OVER else []
    merged: dict[tuple[str, int], Difference] = {}
    for row in rows:
        key = row.what, row.pk if row.what in NAMES else 0
        merged[key] = Difference(Changed(row.what), merged[key].before if key in merged else row.before, row.after)
    differences = [difference for difference in merged.values() if difference.before != difference.after]
    if not differences:
        return None
    kinds = {difference.what for difference in differences}
    advice = [*_about_slips(meeting, kinds), *_whom_to_tell(meeting, differences)]
    return Changes(
        differences, TO_PRINT_AGAIN.answer(meeting), advice, _outside(meeting) if Changed.DAY in kinds else ""
    )


def _about_slips(meeting: Meeting, kinds: set[Changed]) -> list[str]:
    poll = poll_of(meeting)
    if poll is None or not slips_printed(meeting):
        return []
    advice, slips = [], poll.batches.filter(trial=False, voided=False).exists()
    if Changed.ADDRESS in kinds and slips and _printed_before_move(meeting, poll):
        advice.append(
            _(
                "The QR codes on the printed slips carry the old address. Voters can open the new address and enter "
                "the code on their slip. Or withdraw the vote and print new slips."
            )
        )
    if poll.title != meeting.title or Changed.DEPUTY_NAME in kinds:
        advice.append(
            _(
                "The vote was printed with the old name and keeps it. It is still valid. To use the new name, "
                "withdraw the vote and print again."
            )
        )
    unaffected = slips and not advice and not misprint_of(meeting, poll)
    return [_("The printed slips stay valid.")] if unaffected else advice


def _printed_before_move(meeting: Meeting, poll: Poll) -> bool:
    """Slips that were printed after the last change have the new address."""
    moved = meeting.changes.filter(what=Changed.ADDRESS).latest("pk").at
    return any(each.slips and each.state != "void" and each.at <= moved for each in printings(poll))


def _whom_to_tell(meeting: Meeting, differences: list[Difference]) -> list[str]:
    advice = []
    if any(difference.what in WHEN_AND_WHERE for difference in differences) and meeting.attendees.exists():
        advice.append(_("Tell everyone on the list: %s.") % people_words(attendance_of(meeting)))
    excused = meeting.attendees.filter(presence=Presence.LEAVE).values_list("name", flat=True)
    if any(difference.what == Changed.DAY for difference in differences) and excused:
        advice.append(_("Ask those excused for the old date whether they can come now: %s.") % join_words(excused))
    people = [meeting.host_name] if any(each.what in {*WHEN_AND_WHERE, Changed.AGENDA} for each in differences) else []
    for difference in differences:
        before, after = difference.names
        if difference.what == Changed.HOST:
            people += [difference.before, difference.after]
        elif difference.what in {Changed.AGENDA, Changed.WRITTEN}:
            people += [name for name in after if name not in before]
    if names := join_words(dict.fromkeys(filter(None, people))):
        advice.append(_("Tell these people in person: %s.") % names)
    return advice


def _outside(meeting: Meeting) -> str:
    days = schedule_of(meeting.plan).get(Stage.MEETING)
    fits = days is None or days[0] <= timezone.localdate(meeting.starts_at) <= days[1]
    return "" if fits or days is None else span_words(*days)


@dataclass(frozen=True, slots=True)
class PrintedBallots:
    """What is wrong with what was printed. `unopened`: the vote can still be withdrawn."""

    misprint: Misprint
    unseated: list[str]
    unopened: bool
    is_skipped: bool = False  # phones pass over all names too many

    @property
    def stay_valid(self) -> bool:
        return not (self.misprint.missing or self.unseated)


def printed_ballots(meeting: Meeting, poll: Poll | None) -> PrintedBallots | None:
    """None where ballots and the voters' list are as they should be."""
    if poll is None or meeting.state not in NOT_OVER or meeting.practice:
        return None
    unopened = poll.state in BEFORE_OPENING
    unseated = list(unseated_members(meeting).values_list("name", flat=True)) if unopened else []
    misprint = misprint_of(meeting, poll)
    is_skipped = len(poll.skipped.split()) == len(misprint.extra)
    return PrintedBallots(misprint, unseated, unopened, is_skipped) if misprint or unseated else None
