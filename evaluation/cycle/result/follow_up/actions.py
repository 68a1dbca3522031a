"""Recording a talk and publishing results, and taking back what was entered by mistake."""

from datetime import date

from django.utils import timezone
from django.utils.translation import gettext as _

from evaluation.base.core.recording import check_event_day, recording_of, recordings_of, withdraw_recordings
from evaluation.base.core.transitions import Facts, Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.result.errors import NoText
from evaluation.cycle.result.follow_up.errors import PreviewOutdated
from evaluation.cycle.result.follow_up.queries import fingerprint, publishable
from evaluation.cycle.result.follow_up.transitions import (
    CORRECT_TALK,
    DELETE_TALK,
    PUBLISH,
    RECORD_TALK,
    TAKE_BACK_PUBLICATION,
)
from evaluation.cycle.result.models import Objection, Publication, Result, Talk
from evaluation.cycle.result.queries import meeting_of


@action(RECORD_TALK)
def record_talk(
    *, result: Result, day: date, talked_by: str, summary: str, by: Membership, held: bool = True
) -> Logged[Talk]:
    """Record a talk with the deputy (约谈). With `held=False`, who decided that there is none, and why.

    Raises NoText, DayInFuture, DayTooEarly.
    """
    if not talked_by.strip() or not summary.strip():
        raise NoText
    _check_day(day, [result])
    talk = Talk.objects.create(
        result=result,
        day=day,
        talked_by=talked_by.strip(),
        summary=summary.strip(),
        held=held,
        by=by,
        recording=recording_of(by),
    )
    return Logged(talk, {}, talk)


@action(PUBLISH)
def publish_results(*, plan: Plan, day: date, way: str, by: Membership, previewed: str = "") -> Logged[Publication]:
    """Record that the `publishable` results were published on `day`. From now on public pages may show them.

    One that was disputed on that day goes on waiting, as it would if its answer had not been entered yet.
    `previewed`: the `fingerprint` of what the office saw. Raises NoText, PreviewOutdated, DayInFuture, DayTooEarly.
    """
    if not way.strip():
        raise NoText
    waiting = list(publishable().filter(assessment__plan=plan))
    if not waiting or previewed not in {"", fingerprint(waiting)}:
        raise PreviewOutdated
    _check_day(day, waiting)
    waiting = _undisputed_on(day, waiting)
    taken = set(plan.publications.values_list("number", flat=True))
    publication = Publication.objects.create(
        plan=plan,
        day=day,
        way=way.strip().rstrip("。"),
        by=by,
        number=min(set(range(1, len(taken) + 2)) - taken),
        assessments=[result.assessment_id for result in waiting],
    )
    Result.objects.filter(pk__in=[result.pk for result in waiting]).update(publication=publication)
    return Logged(publication, {"results": len(waiting), "day": day.isoformat()})


@action(CORRECT_TALK)
def correct_talk(
    *, talk: Talk, day: date, talked_by: str, summary: str, by: Membership, held: bool = True
) -> Logged[Talk]:
    """Correct a typing mistake; the scans stay. Raises NoText, DayInFuture, DayTooEarly."""
    if not talked_by.strip() or not summary.strip():
        raise NoText
    _check_day(day, [talk.result])
    former = _logged(talk)
    talk.day, talk.talked_by, talk.summary, talk.held = day, talked_by.strip(), summary.strip(), held
    talk.save()
    recordings_of(talk).update(happened_on=day)
    return Logged(talk, former)


@action(DELETE_TALK)
def delete_talk(*, talk: Talk, by: Membership) -> Logged[None]:
    """Delete a talk that was entered by mistake, with its scans."""
    former = _logged(talk)
    withdraw_recordings(recordings_of(talk))
    talk.delete()
    return Logged(None, former, talk.result)


def _logged(talk: Talk) -> Facts:
    """Without the summary: more people read the log than the talk."""
    return {"talk": talk.pk, "day": talk.day.isoformat(), "held": talk.held, "talked_by": talk.talked_by}


@action(TAKE_BACK_PUBLICATION)
def take_back_publication(*, publication: Publication, by: Membership) -> Logged[None]:
    """A publication was recorded by mistake: its results leave the public pages and wait to be published."""
    former = {"day": publication.day.isoformat(), "way": publication.way}
    count = publication.results.update(publication=None)
    publication.delete()
    return Logged(None, {**former, "results": count}, publication.plan)


def _undisputed_on(day: date, results: list[Result]) -> list[Result]:
    """Raises DayTooEarly if there is none."""
    open_then = Objection.objects.filter(result__in=results, raised_at__date__lte=day, answered_at__date__gt=day)
    answered = dict(open_then.values_list("result", "answered_at"))
    undisputed = [result for result in results if result.pk not in answered]
    if not undisputed:
        check_event_day(day, min(filter(None, answered.values())), _("That is when the objection was answered."))
    return undisputed


def _check_day(day: date, results: list[Result]) -> None:
    meetings = filter(None, (meeting_of(result.assessment) for result in results))
    met_on = max((timezone.localdate(meeting.starts_at) for meeting in meetings), default=day)
    check_event_day(day, met_on, _("That is the day of the meeting."))
