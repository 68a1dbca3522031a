"""Recording what the officers decided about a vote that fell short."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import asdict, replace

from django.db.models import ProtectedError, QuerySet
from django.utils.translation import gettext as _

from documents.statements.shortfalls import Shortfall
from evaluation.base.core.errors import ChangedMeanwhile
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.count.joint import added_to, decided_grades, shortfalls_of, signed_count, undecided
from evaluation.cycle.meeting.count.shortfalls import accepted, decided_at, decisions_of, shortfall_words
from evaluation.cycle.meeting.models import Decision, Meeting
from evaluation.cycle.meeting.recorded import NAMES, tally_of
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.result.actions import make_results
from evaluation.cycle.result.errors import DecisionRefused
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import results_of
from evaluation.cycle.result.tally.doubts import new_shortfalls
from evaluation.cycle.result.tally.signed_sheet import SignedSheet
from evaluation.cycle.result.transitions import DECIDE_SHORTFALLS

LONGEST_NAMES = 80


def to_decide(first: Meeting) -> list[Shortfall]:
    """Those that wait, and those whose decision can be given anew."""
    known = {*decisions_of(first), *(each.key for each in undecided(first))}
    return [each for each in shortfalls_of(first) if each.key in known]


def awaiting_decision(assessments: QuerySet[Assessment]) -> list[Meeting]:
    """The meetings whose recorded tally gives some of these no result until the officers have decided."""
    unrated = assessments.filter(result=None).values("pk")
    held = Meeting.objects.filter(state=MeetingState.CLOSED, poll_code="", deputies__assessment__in=unrated)
    return [
        meeting
        for meeting in held.distinct().order_by("pk")
        if tally_of(meeting) and any(shortfall.kind != "group" for shortfall in undecided(meeting))
    ]


@action(DECIDE_SHORTFALLS)
def decide_shortfalls(
    *,
    meeting: Meeting,
    keys: Collection[str],
    repeats: bool,
    officers: str,
    reason: str,
    by: Membership,
    unread: int = 0,
    grades: Mapping[str, str] | None = None,
) -> Logged[list[Decision]]:
    """Go on in spite of the shortfalls with these keys, or vote again. It replaces an earlier decision about them.

    `unread`: the ballots of a group that returned too few to be read.
    `grades`: for each tie with which the count goes on, the grade that is given, by the code of its subject.
    Raises ChangedMeanwhile, ReasonMissing, DecisionRefused.
    """
    first = decided_at(meeting)
    chosen = [each for each in to_decide(first) if each.key in keys]
    if not chosen or len(chosen) != len(set(keys)):
        raise ChangedMeanwhile
    _check(chosen, officers, unread, repeats=repeats)
    chosen = chosen if repeats else [_with_grade(each, (grades or {}).get(each.code, "")) for each in chosen]
    changes_a_grade = any(
        each.grade != decided_grades(first).get(each.code, each.grade) for each in chosen if each.tied
    )
    if changes_a_grade or (repeats and accepted(first).intersection(keys)):
        _take_back_results(first)
    chosen = [replace(each, count=unread) if each.kind == "group" and unread else each for each in chosen]
    decisions = _record(first, chosen, repeats=repeats, officers=officers, reason=reason, by=by)
    if signed_count(first):
        make_results(meeting=first, by=by)
    return Logged(decisions, {"shortfalls": len(decisions), "repeats": repeats})


def decide_with_correction(meeting: Meeting, sheet: SignedSheet, by: Membership) -> None:
    """Results cannot wait once they are made, so a correction brings its decision. Raises DecisionRefused."""
    if shortfalls := new_shortfalls(sheet, meeting):
        officers = NAMES.join(filter(None, (sheet.chief, *sheet.scrutineers)))
        _check(shortfalls, officers, 0, repeats=False)
        if not sheet.decision.strip():
            raise DecisionRefused(reason=" ".join(map(shortfall_words, shortfalls)))
        shortfalls = [_with_grade(each, sheet.decided_grade) for each in shortfalls]
        _record(decided_at(meeting), shortfalls, repeats=False, officers=officers, reason=sheet.decision, by=by)


def _with_grade(shortfall: Shortfall, grade: str) -> Shortfall:
    """Raises DecisionRefused unless the grade is one of those that are tied. Any other shortfall takes none."""
    if shortfall.tied and grade not in shortfall.tied:
        raise DecisionRefused(reason=f"{shortfall_words(shortfall)} {_('Choose one of them.')}")
    return replace(shortfall, grade=grade) if shortfall.tied else shortfall


def _record(
    first: Meeting, shortfalls: Iterable[Shortfall], *, repeats: bool, officers: str, reason: str, by: Membership
) -> list[Decision]:
    said = {"officers": clean_text(officers, LONGEST_NAMES).strip(), "reason": given_reason(reason)}
    return [
        first.decisions.create(key=each.key, shortfall=asdict(each), repeats=repeats, recorded_by=by, **said)
        for each in shortfalls
    ]


def _check(chosen: list[Shortfall], officers: str, unread: int, *, repeats: bool) -> None:
    groups = [each for each in chosen if each.kind == "group"]
    if not officers.strip():
        raise DecisionRefused(reason=_("Enter who decided."))
    if not repeats and any(each.by_law for each in chosen):
        raise DecisionRefused(
            reason=_("The law sets this quorum, for all halls together. The vote must be held again.")
        )
    if unread and len(groups) != 1:
        raise DecisionRefused(reason=_("The unread ballots are those of one hall or group. Tick exactly one."))
    if unread and not 0 < unread < groups[0].needed:
        raise DecisionRefused(reason=_("So many ballots can be counted. Record their tally instead."))


def _take_back_results(first: Meeting) -> None:
    """Those that rest on the earlier decision, as long as nobody knows them."""
    told = DecisionRefused(reason=_("The results have been made known or used. Withdraw the count first."))
    results = results_of(first.adds_to or first)
    has_run_off = any(added.run_off_seats for added in added_to(first))
    if has_run_off or results.exclude(notified_at=None).exists():
        raise told
    try:
        Result.objects.filter(pk__in=list(results.values_list("pk", flat=True))).delete()
    except ProtectedError:
        raise told from None
