"""An exit case, step by step. A step takes its day and scans from the recording (`core/recording.py`)."""

from collections.abc import Collection
from dataclasses import asdict
from datetime import date

from django.utils import timezone
from django.utils.formats import date_format

from evaluation.base.core import todos
from evaluation.base.core.recording import check_event_day, happened_on, in_person, recordings_of, withdraw_recordings
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.actions.mandates import end_mandate, resume_mandate
from evaluation.base.roster.models import Congress, Mandate, Membership
from evaluation.base.roster.seats.holding import runs_on
from evaluation.outcomes.succession import transitions
from evaluation.outcomes.succession.errors import (
    CaseUnderWay,
    DayOutOfOrder,
    EndsByLaw,
    NoGround,
    ResignationStands,
    WordsMissing,
)
from evaluation.outcomes.succession.flags import flags_of
from evaluation.outcomes.succession.grounds import BY_LAW, Ground, Grounds
from evaluation.outcomes.succession.models import ExitCase, ExitStep, GroundList
from evaluation.outcomes.succession.states import ExitState

LONGEST = 5000
END_REASON = "辞职被接受"  # more people read the roster than the case, so it names no ground
ENDED_BY_LAW = "代表资格依法终止"
REQUIRED: dict[str, tuple[str, ...]] = {
    ExitState.TALKED: ("people", "text"),
    ExitState.DECIDED: ("people",),
    ExitState.ADVISED: ("people",),
    ExitState.RESIGNED: (),
    ExitState.ACCEPTED: ("people",),
    ExitState.CLOSED: ("people", "text"),
    ExitState.ENDED: (),
}


@action(transitions.SET_GROUNDS)
def set_grounds(
    *,
    congress: Congress,
    used: Collection[str],
    by: Membership,
    poor_years: int | None = None,
    text: str = "",
    source: str = "",
) -> Logged[GroundList]:
    """Keep the grounds with these keys in use, and add one if `text` is given. Open cases keep their own copy.

    Without `poor_years` the list follows the rules of the appraisal.
    """
    grounds = Grounds(congress.pk)
    added = [Ground(f"own{len(grounds.own) + 1}", text.strip(), source.strip())] if text.strip() else []
    values = {
        "unused": [ground.key for ground in grounds.all if ground.key not in used],
        "own": [asdict(ground) for ground in (*grounds.own, *added)],
        "poor_years": poor_years,
    }
    saved, _new = GroundList.objects.update_or_create(congress=congress, defaults=values)
    return Logged(saved)


@action(transitions.OPEN_CASE)
def open_case(*, mandate: Mandate, grounds: Collection[str], by: Membership, details: str = "") -> Logged[ExitCase]:
    """Open a case on the grounds with these keys. It answers the deputy's flags on those grounds. Raises NoGround."""
    listed = Grounds(by.congress_id)
    chosen = [ground for key, ground in listed.used.items() if key in grounds]
    if not chosen:
        raise NoGround
    flags = flags_of(Mandate.objects.filter(pk=mandate.pk), listed).get(mandate.pk, [])
    copies = [
        asdict(ground) | {"evidence": "；".join(flag.evidence for flag in flags if flag.ground == ground)}
        for ground in chosen
    ]
    case = ExitCase.objects.create(
        congress=by.congress,
        mandate=mandate,
        grounds=copies,
        details=clean_text(details, 500),
        opened_by=by,
        marks=[flag.mark for flag in flags if flag.ground in chosen],
        ends_by_law=any(ground.key in BY_LAW for ground in chosen),
    )
    return Logged(case, about=case)


@action(transitions.RECORD_TALK)
def record_talk(*, case: ExitCase, people: str, text: str, by: Membership, place: str = "") -> Logged[ExitStep]:
    """A talk (约谈) with its minutes."""
    return _add(ExitStep(case=case, kind=ExitState.TALKED, people=people, place=place, text=text), by)


@action(transitions.DECIDE)
def decide_to_advise(*, case: ExitCase, people: str, by: Membership, text: str = "") -> Logged[ExitStep]:
    """The outcome of the talk is that the deputy will be advised to resign."""
    return _add(ExitStep(case=case, kind=ExitState.DECIDED, people=people, text=text), by)


@action(transitions.ADVISE)
def advise_resignation(*, case: ExitCase, people: str, by: Membership, text: str = "") -> Logged[ExitStep]:
    """劝辞. It is persuasion: the deputy may decline."""
    return _add(ExitStep(case=case, kind=ExitState.ADVISED, people=people, text=text), by)


@action(transitions.RESIGN)
def record_resignation(*, case: ExitCase, by: Membership, text: str = "") -> Logged[ExitStep]:
    """The written resignation came in. The deputy serves until it is accepted."""
    return _add(ExitStep(case=case, kind=ExitState.RESIGNED, text=text), by)


@action(transitions.ACCEPT)
def accept_resignation(*, case: ExitCase, people: str, by: Membership, text: str = "") -> Logged[ExitStep]:
    """The competent body accepted it, which ends the mandate that day (代表法 art. 62) unless it has an end already."""
    return _end(ExitStep(case=case, kind=ExitState.ACCEPTED, people=people, text=text), END_REASON, by)


@action(transitions.END_BY_LAW)
def record_end_by_law(*, case: ExitCase, by: Membership, people: str = "", text: str = "") -> Logged[ExitStep]:
    """The mandate ended that day, unless it has an end already. `people`: who received the committee's report."""
    return _end(ExitStep(case=case, kind=ExitState.ENDED, people=people, text=text), ENDED_BY_LAW, by)


def _end(step: ExitStep, reason: str, by: Membership) -> Logged[ExitStep]:
    step.ended_mandate = runs_on(step.case.mandate)
    added = _add(step, by)
    if step.ended_mandate:
        end_mandate(mandate=step.case.mandate, ended_on=step.day, reason=reason, by=in_person(by))
    return added


@action(transitions.CLOSE)
def close_case(*, case: ExitCase, people: str, text: str, by: Membership, untrue: bool = False) -> Logged[ExitStep]:
    """The case ends without a resignation: no talk was needed, the deputy stays, or it was not accepted.

    Raises EndsByLaw, unless such a ground has proved `untrue`.
    """
    if case.ends_by_law and not untrue:
        raise EndsByLaw
    return _add(ExitStep(case=case, kind=ExitState.CLOSED, people=people, text=text), by)


@action(transitions.CORRECT_STEP)
def correct_step(
    *, step: ExitStep, day: date, by: Membership, people: str = "", place: str = "", text: str = ""
) -> Logged[ExitStep]:
    """Correct words or day; a recording adds scans. Raises ResignationStands for the day that ended the mandate."""
    former = step.day
    if step.ended_mandate and day != former:
        raise ResignationStands
    step.day, step.people, step.place, step.text = day, people, place, text
    _save(step)
    if day != former:
        recordings_of(step).update(happened_on=day)
    return Logged(step, {"former": former.isoformat(), "day": day.isoformat()})


@action(transitions.TAKE_BACK_STEP)
def take_back_step(*, step: ExitStep, by: Membership) -> Logged[ExitCase]:
    """Delete the last step with its scans. A mandate that it ended runs again. Raises SeatFilled, CaseUnderWay."""
    case, former = step.case, {"kind": step.kind, "day": step.day.isoformat()}
    if ExitCase.objects.filter(mandate=case.mandate).exclude(pk=case.pk).exclude(state=ExitState.CLOSED).exists():
        raise CaseUnderWay
    withdraw_recordings(recordings_of(step))
    step.delete()
    before = case.steps.last()
    case.state = before.kind if before else ExitState.OPEN
    case.save(update_fields=["state"])
    if step.ended_mandate and case.mandate.ended_on:
        resume_mandate(mandate=case.mandate, by=by)
    return Logged(case, former, case)


@action(transitions.DELETE_CASE)
def delete_case(*, case: ExitCase, by: Membership) -> Logged[None]:
    """Delete a case that was opened by mistake and has no steps. Its flags return."""
    ExitCase.objects.filter(pk=case.pk).delete()
    todos.refresh(ExitCase, [case.pk])
    return Logged(None, {"case": case.code}, case.congress)


def _add(step: ExitStep, by: Membership) -> Logged[ExitStep]:
    step.day, step.by = happened_on(by), in_person(by)
    _save(step)
    return Logged(step, {"day": step.day.isoformat()}, step)


def _save(step: ExitStep) -> None:
    """Raises WordsMissing, TextTooLong, DayInFuture, DayOutOfOrder."""
    step.people, step.place = clean_text(step.people, 120), clean_text(step.place, 120)
    step.text = clean_text(step.text, LONGEST)
    if not all(getattr(step, name) for name in REQUIRED[step.kind]):
        raise WordsMissing
    today, mandate = timezone.localdate(), step.case.mandate
    check_event_day(step.day)
    others = list(step.case.steps.exclude(pk=step.pk or 0))
    later = [other for other in others if step.pk and other.pk > step.pk]
    first = max([mandate.started_on or mandate.term.started_on, *(other.day for other in others if other not in later)])
    last = min([today, *(other.day for other in later)])
    if not first <= step.day <= last:
        raise DayOutOfOrder(day=date_format(step.day), first=date_format(first), last=date_format(last))
    step.save()
