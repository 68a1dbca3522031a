"""A deputy who was ticked by mistake is taken off a published plan, as if never chosen."""

from collections.abc import Iterator

from django.db.models import ProtectedError, Q
from django.utils.translation import gettext as _

from evaluation.base.core import todos
from evaluation.base.core.recording import recordings_of, withdraw_recordings
from evaluation.base.core.transitions import Facts, Logged, action
from evaluation.base.core.undoing.taking_back import delete_files, delete_notices
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.states import SUBJECT_ROLES
from evaluation.cycle.plan.actions.leave_round import rejoin_round, replace_assessment
from evaluation.cycle.plan.errors import LastDeputy, StillReferredTo
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.selection.reviewers import Reviewing
from evaluation.cycle.plan.states import Participation
from evaluation.cycle.plan.transitions import REMOVE

REASON = "录入有误"


@action(REMOVE)
def remove_assessment(*, assessment: Assessment, by: Membership, mandate: Mandate | None = None) -> Logged[None]:
    """`mandate`: who was meant, and takes the place. Without it, a deputy whom this one replaced comes back.

    Raises StillReferredTo, LastDeputy, and what replacing and rejoining do.
    """
    plan, name = assessment.plan, assessment.subject.name
    if entries := join_words(entries_about(assessment)):
        raise StillReferredTo(name=name, entries=entries)
    logged: Facts = {"assessment": assessment.pk, "deputy": name, "participation": assessment.participation}
    successor, unreviewed = assessment.replaced_by, Reviewing(plan).left_to_office
    if mandate:
        successor = replace_assessment(assessment=assessment, mandate=mandate, reason=REASON, by=by)
    predecessor = Assessment.objects.filter(replaced_by=assessment).first()
    Assessment.objects.filter(replaced_by=assessment).update(replaced_by=None)
    try:
        delete_assessment(assessment)
    except ProtectedError:
        raise StillReferredTo(name=name, entries=_("records of a meeting")) from None
    if predecessor:
        _restore(predecessor, successor, by)
    if not plan.assessments.exists():
        raise LastDeputy
    if unreviewed:  # a leader who no longer reports reviews the group again
        Reviewing(plan).assign(unreviewed)
        todos.refresh(Assessment, unreviewed)
    return Logged(None, logged, plan)


def entries_about(assessment: Assessment) -> Iterator[str]:
    """What somebody has entered about the deputy. Later stages are reached by their relations only."""
    entered = {
        _("a duty report"): Q(report__versions__submitted=True)
        | Q(report__draft__gt="", report__saved_by__role__in=SUBJECT_ROLES),
        _("opinions from voters"): Q(opinions__is_imported=False)
        | Q(opinions__collector__isnull=False),  # not those that were carried over
        _("a place on a meeting's agenda"): Q(agenda_items__isnull=False, agenda_items__left_at=None),
        _("rectification items"): Q(items__isnull=False),
        _("an issued or uploaded document"): Q(papers__letter__isnull=False) | Q(papers__uploaded=True),
    }
    this = Assessment.objects.filter(pk=assessment.pk)
    return (words for words, rows in entered.items() if this.filter(rows).exists())


def delete_assessment(assessment: Assessment) -> None:
    number = assessment.pk
    clear_assessment(assessment)
    assessment.delete()
    todos.refresh(Assessment, [number])


def clear_assessment(assessment: Assessment) -> None:
    """Delete what the plan's launch and the steps for all deputies made for each."""
    delete_files(assessment.papers.all())
    assessment.opinions.filter(is_imported=True, collector=None).delete()
    assessment.topics.all().delete()
    assessment.posters.all().delete()
    assessment.collectionclosings.all().delete()
    assessment.listclosings.all().delete()
    assessment.agenda_items(manager="with_left").filter(meeting__poll_code="", remarks=None).delete()
    if report := getattr(assessment, "report", None):
        withdraw_recordings(recordings_of(report))
        report.versions.all().delete()
        report.delete()
    withdraw_recordings(recordings_of(assessment))
    delete_notices(assessment.plan.congress_id, assessment.code)


def _restore(predecessor: Assessment, successor: Assessment | None, by: Membership) -> None:
    row = Assessment.objects.filter(pk=predecessor.pk)
    if successor:
        row.update(replaced_by=successor)
    else:
        row.update(participation=Participation.DEFERRED)  # the state from which one rejoins
        rejoin_round(assessment=predecessor, reason=REASON, by=by)
        row.update(participation_reason="")
