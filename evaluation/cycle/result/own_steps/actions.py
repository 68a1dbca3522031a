"""Record that an own step was done, and delete a record that was a mistake."""

from datetime import date

from evaluation.base.core.errors import NotYourself
from evaluation.base.core.recording import check_event_day, recordings_of, withdraw_recordings
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import DeputyGroup, Membership
from evaluation.cycle.plan.models import Assessment, OwnStep
from evaluation.cycle.plan.relations import interested, stands_to
from evaluation.cycle.result.models import StepRecord
from evaluation.cycle.result.own_steps.errors import NotConcerned, UnknownOutcome
from evaluation.cycle.result.own_steps.parts import Concerned, is_concerned
from evaluation.cycle.result.own_steps.transitions import DELETE_RECORD, RECORD_STEP

LONGEST_NOTE = 1000


@action(RECORD_STEP)
def record_step(
    *, step: OwnStep, day: date, by: Membership, about: Concerned = None, outcome: str = "", note: str = ""
) -> Logged[StepRecord]:
    """Record that the step was done for a deputy, a group or the office, or correct what is recorded for them.

    Files come with `by`, as the scans of a recording. The log gets neither outcome nor note: more people read it.
    Raises NotYourself, NotConcerned, UnknownOutcome, TextTooLong, DayInFuture, DayTooEarly.
    """
    assessment = about if isinstance(about, Assessment) else None
    if assessment and stands_to(assessment, interested(by)):
        raise NotYourself(role=by.get_role_display(), state="", name=str(assessment))
    whose = {"step": step, "assessment": assessment, "group": about if isinstance(about, DeputyGroup) else None}
    record = StepRecord.objects.filter(**whose).first()
    if record is None and not is_concerned(step, about):
        raise NotConcerned
    if outcome not in (step.outcomes or [""]):
        raise UnknownOutcome
    check_event_day(day)
    record = record or StepRecord(**whose)
    record.day, record.outcome, record.note, record.by = day, outcome, clean_text(note, LONGEST_NOTE), by
    record.save()
    return Logged(record, {}, record)


@action(DELETE_RECORD)
def delete_step_record(*, record: StepRecord, by: Membership) -> Logged[None]:
    """Delete a record that was entered by mistake, with its files. The office is asked for it again."""
    number = record.pk
    withdraw_recordings(recordings_of(record))
    record.delete()
    return Logged(None, {"record": number}, record.step)
