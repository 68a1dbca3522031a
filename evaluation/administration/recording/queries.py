"""Who may read a recording and its scans."""

from django.apps import apps
from django.db.models import Q, QuerySet

from evaluation.base.core.models import Recording
from evaluation.base.core.recording import RECORDABLE, about_rows, recordings_of
from evaluation.base.core.transitions import NOBODY
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import PlanState


def recordings() -> QuerySet[Recording]:
    return Recording.objects.select_related("entered_by__user", "deputy")


def owner(by: Membership) -> Q:
    """Recordings made for this person or their unit."""
    own = Q(member__user=by.user_id) | Q(deputy=by.deputy_id or 0) | Q(department=by.department_id or 0)
    return own & Q(congress=by.congress_id)


def office(by: Membership) -> Q:
    """The organisers, except for what was recorded for themselves."""
    return (
        Q(congress=by.congress_id) & ~Q(pk__in=Recording.objects.filter(owner(by)))
        if by.role == Role.ORGANISER
        else NOBODY
    )


def listed_for(by: Membership) -> QuerySet[Recording]:
    """One's own recordings; for an organiser, all of the congress except private ones of rows that they cannot read."""
    if by.role != Role.ORGANISER:
        return recordings().filter(owner(by))
    private = {name: rule.readers for name, rule in RECORDABLE.items() if rule.private and rule.readers}
    shown = ~Q(action__in=private) | owner(by) | Q(entered_by=by.pk)
    for readers in set(private.values()):
        names = [name for name in private if private[name] == readers]
        shown |= Q(action__in=names) & about_rows(readers(by))
    return recordings().filter(shown, congress=by.congress_id)


def may_read_papers(by: Membership, recording: Recording) -> bool:
    """Whether somebody who `may_read` it also gets the note and scans.

    Whoever has lost sight of a private case still sees what was entered in their name, so that they can dispute it.
    """
    recordable = RECORDABLE.get(recording.action)
    if recordable and recordable.private and recordable.readers:
        return recordings_of(recordable.readers(by)).filter(pk=recording.pk).exists()
    return True


def may_read(by: Membership, recording: Recording) -> bool:
    """The owner and the recorder may, and the readers that the transition names; if it names none, the office."""
    if recording.congress_id != by.congress_id:
        return False
    this = recordings().filter(pk=recording.pk)
    if recording.entered_by_id == by.pk or this.filter(owner(by)).exists():
        return True
    recordable = RECORDABLE.get(recording.action)
    if recordable and recordable.readers:
        return recordings_of(recordable.readers(by)).filter(pk=recording.pk).exists()
    return this.filter(office(by)).exists()


def is_sealed(recording: Recording) -> bool:
    """Whether it is about a year whose archive is sealed."""
    row = apps.get_model(recording.target_type)._base_manager.filter(pk=recording.target_id).first()  # noqa: SLF001 - documented
    for step in ("result", "assessment", "plan"):  # as far as the row has them
        row = row if isinstance(row, Assessment) and step != "plan" else getattr(row, step, row)
    return isinstance(row, Plan) and row.state in {PlanState.SEALED, PlanState.FINISHED}
