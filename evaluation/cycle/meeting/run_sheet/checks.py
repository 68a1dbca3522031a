"""What must be true before a step of the run sheet, with the figures of this moment."""

from collections.abc import Callable, Iterator
from dataclasses import asdict, dataclass, replace

from django.db.models import Count
from django.urls import reverse
from django.utils.translation import gettext as _

from evaluation.base.core.wording import join_words
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.attendees.departures import misprint_of
from evaluation.cycle.meeting.count.shortfalls import accepted, decided_at, low_turnout_in_hall
from evaluation.cycle.meeting.models import Meeting, line_of
from evaluation.cycle.meeting.queries import (
    agenda_of,
    attendance_of,
    fewest_present,
    is_absent,
    is_short,
    poll_of,
    rules_of,
)
from evaluation.cycle.meeting.run_sheet.run_offs import run_off_under_way
from evaluation.cycle.meeting.states import ClockState, Presence
from evaluation.cycle.meeting.steps import RunSheetStep
from evaluation.cycle.plan.ballots.words import share_words
from voting.key_errors import KeyMissing
from voting.keys.store import is_lost
from voting.models import Poll
from voting.paper.entries import TOTALS
from voting.queries.figures import paper_progress, paper_to_type, spares_used, surplus, turnout
from voting.queries.tellers import unresolved_entries
from voting.states import Role, State

WATCHING = (Role.CHIEF, Role.SCRUTINEER)
TWO_ENTRIES = 2  # each paper ballot is typed in by two people
FEWEST_SCRUTINEERS = 2  # two different people open, close and certify
AFTER_OPENING = (State.OPEN, State.ENDED, State.CLOSED, State.COUNTED, State.CERTIFIED, State.ANNOUNCED, State.PRIVATE)


@dataclass(frozen=True, slots=True)
class Check:
    """One condition in words, with its figures. `blocks`: the step waits for it; otherwise it is a hint.

    `by_button`: the step's own button brings it about, so before it is pressed nothing is amiss.
    `page` is the address where it is put right, `link_text` the words that lead there.
    """

    text: str
    met: bool
    blocks: bool = True
    by_button: bool = False
    page: str = ""
    link_text: str = ""

    @property
    def missing(self) -> bool:
        """Whether something else is to be done first."""
        return self.blocks and not self.met and not self.by_button


Checker = Callable[[Meeting, RunSheetStep], Iterator[Check]]


def checks_for(meeting: Meeting, step: RunSheetStep) -> list[Check]:
    """The conditions of a step, in reading order."""
    return list(_CHECKS[step.kind](meeting, step)) if step.kind in _CHECKS else []


def unmet(meeting: Meeting, step: RunSheetStep) -> list[str]:
    return [check.text for check in checks_for(meeting, step) if check.blocks and not check.met]


def missing(meeting: Meeting, step: RunSheetStep) -> list[str]:
    """The same before the step's own button is pressed: what somebody has to put right elsewhere."""
    return [check.text for check in checks_for(meeting, step) if check.missing]


def _sign_in(meeting: Meeting, step: RunSheetStep) -> Iterator[Check]:
    people = attendance_of(meeting)
    if is_short(meeting):  # the step's own form says who is here
        yield Check(_("The voters present are counted"), people.present > 0, by_button=True)
        for check in _quorum(meeting, step) if fewest_present(meeting, people.due) else ():
            # a decision needs the figures, so it is asked for at the next step
            yield replace(check, by_button=True, blocks=check.blocks and not check.page, page="")
        return
    text = _("%(present)s of %(due)s checked in, %(leave)s excused, %(missing)s not yet here")
    yield Check(text % {**asdict(people), "missing": people.missing}, people.present > 0)
    yield Check(_("The vote is prepared"), bool(meeting.poll_code), blocks=False)


def _quorum(meeting: Meeting, _step: RunSheetStep) -> Iterator[Check]:
    """The law refuses. Below the office's own rule the meeting goes on once the officers have decided so."""
    people, short, first = attendance_of(meeting), low_turnout_in_hall(meeting), decided_at(meeting)
    figures = {**asdict(people), "fewest": fewest_present(meeting, people.due)}
    if not figures["fewest"]:
        yield Check(_("Expected %(due)s, present %(present)s") % figures, met=people.present > 0)
        return
    check = Check(_("Expected %(due)s, present %(present)s; the quorum is %(fewest)s") % figures, met=short is None)
    if short and not short.by_law:
        if short.key in accepted(first):
            yield Check(check.text + _("; the officers have decided to go on"), met=True)
            return
        page = "" if meeting.practice else reverse("decide_shortfalls", args=[first.code])
        check = replace(check, blocks=not meeting.practice, page=page, link_text=_("Record the officers' decision"))
    yield check
    if words := minimum_words(meeting):
        yield Check(words, people.present >= rules_of(meeting).fewest_voters(meeting.electorate), blocks=False)


def _ballots_complete(meeting: Meeting) -> Iterator[Check]:
    """Nobody can be rated who is not on the ballots. A name too many only gives no result."""
    if missing := misprint_of(meeting, poll_of(meeting)).missing:
        yield Check(_("New ballots are printed that include %s") % join_words(missing), met=False)


def _open_vote(meeting: Meeting, step: RunSheetStep) -> Iterator[Check]:
    poll = poll_of(meeting)
    if poll is not None and poll.state not in AFTER_OPENING:
        yield from (
            _box(meeting, step)
            if is_short(meeting) and poll.state != State.VOID and not meeting.practice
            else _ballots_complete(meeting)
        )
        if not meeting.practice and poll.batches.filter(confirmed=False, voided=False).exists():
            page = reverse("print_slips", args=[poll.code])
            yield Check(_("All slips are confirmed as printed"), met=False, page=page, link_text=_("Record now"))
    yield from _state_is(lambda: _("Two people have opened the vote"), *AFTER_OPENING, trial=True)(meeting, step)


def _scrutineers(meeting: Meeting, step: RunSheetStep) -> Iterator[Check]:
    poll = poll_of(meeting)
    if is_short(meeting) and low_turnout_in_hall(meeting):
        yield from _quorum(meeting, step)
    yield Check(_("The vote is prepared"), poll is not None)
    if meeting.practice:
        yield Check(_("No one is enrolled during practice. Name two people aloud and continue"), met=True)
        return
    enrolled = poll.officers.filter(role__in=WATCHING).count() if poll else 0
    text = _("Scrutineers enrolled: %(count)s; two are needed")
    yield Check(text % {"count": enrolled}, enrolled >= FEWEST_SCRUTINEERS, by_button=is_short(meeting))
    if poll is not None and poll.printed_paper:
        yield _tellers(poll)


def _tellers(poll: Poll) -> Check:
    """A hint only: whoever is missing can still be enrolled at the count."""
    count = poll.officers.filter(role=Role.TELLER).count()
    text = _("Tellers enrolled: %(count)s; two are needed to enter paper ballots")
    return Check(text % {"count": count}, met=count >= TWO_ENTRIES, blocks=False)


def tellers_missing(poll: Poll) -> bool:
    """Whether paper ballots wait to be typed in twice and fewer than two people may do it."""
    return paper_to_type(poll) > 0 and not _tellers(poll).met


def _box(meeting: Meeting, _step: RunSheetStep) -> Iterator[Check]:
    poll = poll_of(meeting)
    printed = poll is not None and poll.state == State.PRINTED
    yield Check(_("Slips or paper ballots are printed and the questions are locked"), printed)
    yield from _ballots_complete(meeting)
    if poll is not None and poll.state == State.TRIAL:
        yield Check(_("The trial has ended and its ballots are deleted"), met=False)
    if poll is not None and poll.vote_rules.key_cards and not meeting.practice:
        page = reverse("key_cards", args=[poll.code])
        yield Check(
            _("Key cards have been created"), met=bool(poll.key_cards), page=page, link_text=_("Create them now")
        )
    cast = turnout(poll).cast if poll else 0
    yield Check(_("The ballot box is empty (ballots: %(count)s)") % {"count": cast}, met=cast == 0)


def _speech(meeting: Meeting, step: RunSheetStep) -> Iterator[Check]:
    agenda_item = agenda_of(meeting).filter(order=step.order).first()
    if agenda_item is None:
        return
    if not agenda_item.written:
        away = line_of(agenda_item.assessment, meeting.attendees.filter(presence=Presence.LEAVE))
        if away is not None:
            text = _("%(name)s is excused (%(reason)s). Change to a written report, or skip this step")
            yield Check(text % {"name": away.name, "reason": away.leave_reason}, met=False, blocks=False)
        elif is_short(meeting) and is_absent(agenda_item):
            text = _("%(name)s is not checked in")
            yield Check(text % {"name": agenda_item.subject.name}, met=False, blocks=not meeting.practice)
        done = agenda_item.clock == ClockState.DONE
        minutes, seconds = divmod(agenda_item.used_seconds, 60)
        used = {"name": agenda_item.subject.name, "minutes": minutes, "seconds": seconds}
        spoken = _("%(name)s spoke for %(minutes)s min %(seconds)s s")
        text = spoken if done else _("%(name)s: speaking time not recorded yet")
        yield Check(text % used, met=done, blocks=False)


def _questions(meeting: Meeting, _step: RunSheetStep) -> Iterator[Check]:
    count = meeting.deputies.aggregate(count=Count("remarks"))["count"]
    yield Check(_("Questions and comments recorded: %(count)s") % {"count": count}, met=count > 0, blocks=False)


def _slips(meeting: Meeting, _step: RunSheetStep) -> Iterator[Check]:
    poll, present = poll_of(meeting), attendance_of(meeting).present
    issued = turnout(poll).issued if poll else 0
    figures = {"issued": issued, "present": present, "left": max(present - issued, 0)}
    if not issued:
        yield Check(
            _("No one has collected a ballot yet; present: %(present)s") % figures,
            met=False,
            by_button=is_short(meeting),
        )
        return
    yield Check(
        _("Ballots issued (%(issued)s) do not exceed people present (%(present)s)") % figures, issued <= present
    )
    waiting = _("People present who have not collected a ballot: %(left)s") % figures
    done = not figures["left"]
    yield Check(_("Everyone present has collected a ballot") if done else waiting, met=done, blocks=False)


def _state_is(text: Callable[[], str], *states: State, trial: bool = False) -> Checker:
    """A step of the vote is done when the vote itself has come so far; in practice the trial stands for it."""

    def check(meeting: Meeting, _step: RunSheetStep) -> Iterator[Check]:
        poll = poll_of(meeting)
        if meeting.practice:
            met = trial or poll is None or poll.state != State.TRIAL
            yield Check(_("Practice: trial ballots only"), met, by_button=True)
        else:
            yield Check(text(), met=poll is not None and poll.state in states, by_button=True)

    return check


def _too_few(poll: Poll | None) -> Iterator[Check]:
    """Shown while it can still be waited for, or while two people have not yet opened the box."""
    if poll is None or poll.state not in {State.OPEN, State.ENDED}:
        return
    figures, k = turnout(poll), poll.vote_rules.k
    ballots = figures.cast + figures.paper_returned
    if ballots < k:
        text = _(
            "Ballots so far: %(ballots)s. If there are fewer than %(k)s, they are destroyed unread and the round is "
            "void"
        )
        yield Check(text % {"ballots": ballots, "k": k}, met=False, blocks=False)


def _lost_key(poll: Poll | None) -> list[Check]:
    """As after a restore: nobody is to go on voting into a box that cannot be opened."""
    return [Check(str(KeyMissing()), met=False)] if poll is not None and is_lost(poll) else []


def _close_vote(meeting: Meeting, step: RunSheetStep) -> Iterator[Check]:
    poll = poll_of(meeting)
    yield from _lost_key(poll) or _too_few(poll)
    yield from _state_is(lambda: _("Voting has ended"), *AFTER_OPENING[1:])(meeting, step)


def _count(meeting: Meeting, step: RunSheetStep) -> Iterator[Check]:
    poll = poll_of(meeting)
    if lost := _lost_key(poll):
        yield from lost
        return
    yield from (few := list(_too_few(poll)))
    if poll is not None and poll.state == State.ENDED and not (few or meeting.practice):
        yield _printed(poll)  # a box that is destroyed unread counts nothing
    if poll is not None and (returned := paper_to_type(poll)):
        entered = paper_progress(poll)
        twice = sum(entries >= TWO_ENTRIES for entries in entered.values())
        if TOTALS in entered:
            text = _("Two tellers have entered the paper ballot totals; ballots in the box: %(returned)s")
        else:
            text = _("Paper ballots in the box: %(returned)s; entered by two tellers: %(twice)s")
        page = reverse("enter_paper", args=[poll.code])
        typed = twice >= (1 if TOTALS in entered else returned)
        yield Check(
            text % {"returned": returned, "twice": twice},
            met=typed,
            page="" if typed else page,
            link_text=_("Enter now"),
        )
        if tellers_missing(poll):
            yield _tellers(poll)
        yield from _undecided(poll)
    yield from _state_is(lambda: _("The ballots are counted"), *AFTER_OPENING[3:])(meeting, step)


def _printed(poll: Poll) -> Check:
    """Slips and paper ballots: what was printed went out or is destroyed, or a reason says why not."""
    paper, left = poll.printed_figures, surplus(poll)
    figures = {**asdict(paper), "issued": turnout(poll).issued, "left": left, "reason": poll.missing_reason}
    used = spares_used(poll)
    figures["destroyed"] = paper.destroyed - used
    text = _("Printed %(printed)s: issued %(issued)s, destroyed %(destroyed)s") % figures
    if used:
        text += _("; slips used to cast paper ballots: %(used)s") % {"used": used}
    if not left:
        return Check(text, met=True)
    if left == poll.missing:
        return Check(text + _("; %(left)s missing, reason recorded: %(reason)s") % figures, met=True)
    text += _("; %(left)s unaccounted for. Destroy them in public or record why they are missing") % figures
    page = reverse("print_slips", args=[poll.code])
    return Check(text, met=False, page=f"{page}#surplus", link_text=_("Record now"))


def _undecided(poll: Poll) -> Iterator[Check]:
    """Paper ballots that keep the box from being opened: shown before anybody types a PIN."""
    page = reverse("enter_paper", args=[poll.code])
    try:
        ballots = unresolved_entries(poll)
    except KeyMissing as refusal:
        yield Check(str(refusal), met=False)
        return
    if ballots.differing:
        text = _("The tellers' entries differ for %(ballots)s. The chief scrutineer must check the original and decide")
        yield Check(text % {"ballots": ballots.differing}, met=False, page=page, link_text=_("Resolve now"))
    if ballots.once:
        text = _("Only one teller has entered %(ballots)s")
        yield Check(text % {"ballots": ballots.once}, met=False, page=page, link_text=_("Enter now"))


def _close(meeting: Meeting, _step: RunSheetStep) -> Iterator[Check]:
    poll = poll_of(meeting)
    over = (
        meeting.practice or poll is None or poll.state in {State.CERTIFIED, State.ANNOUNCED, State.PRIVATE, State.VOID}
    )
    yield Check(_("The vote is certified, or voided with a reason"), met=over)
    if run_off := run_off_under_way(meeting):
        page = reverse("run_sheet", args=[run_off.code])
        yield Check(
            _("The run-off is finished or cancelled"), met=False, page=page, link_text=_("Go on with the run-off")
        )


_CHECKS: dict[str, Checker] = {
    steps.SIGN_IN: _sign_in,
    steps.QUORUM: _quorum,
    steps.SCRUTINEERS: _scrutineers,
    steps.BOX: _box,
    steps.REPORT: _speech,
    steps.QUESTIONS: _questions,
    steps.SLIPS: _slips,
    steps.OPEN_VOTE: _open_vote,
    steps.CLOSE_VOTE: _close_vote,
    steps.COUNT: _count,
    steps.CERTIFY: _state_is(lambda: _("Two scrutineers have certified the count"), *AFTER_OPENING[4:]),
    steps.ANNOUNCE: _state_is(lambda: _("The result is released for announcement"), State.ANNOUNCED),
    steps.PRIVATE: _state_is(lambda: _("The result is held for private feedback"), State.PRIVATE),
    steps.CLOSE: _close,
}


def minimum_words(meeting: Meeting) -> str:
    """What the plan asks of attendance besides the quorum; "" if nothing."""
    rules = rules_of(meeting)
    facts = {"fewest": rules.fewest_voters(meeting.electorate), "electorate": meeting.electorate}
    if rules.voters_share and facts["fewest"] > rules.voters_minimum:
        text = _("The plan needs at least %(fewest)s present: %(share)s of %(electorate)s registered voters")
        return text % {**facts, "share": share_words(rules.voters_share)}
    return _("The plan needs at least %(fewest)s present") % facts if facts["fewest"] else ""
