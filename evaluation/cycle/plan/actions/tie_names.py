"""A bare name is tied to a deputy of the roster, whose report for the term it then is.

The name stays as it was typed, so nothing that was issued or sealed changes.
"""

from collections.abc import Iterator, Mapping

from django.db import IntegrityError, transaction
from django.db.models import Q
from django.utils.translation import gettext as _

from evaluation.base.core import todos
from evaluation.base.core.errors import ChangedMeanwhile
from evaluation.base.core.transitions import Logged, action, allowed
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.standing_aside import stays_aside
from evaluation.cycle.plan.actions.assessments import entries_about, remove_assessment
from evaluation.cycle.plan.errors import NotMerged, ReportsTwice, WrongTies
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.selection.matching import (
    Matching,
    bare_names,
    free_mandates,
    on_an_agenda,
    reporting_elsewhere,
    still_to_report,
)
from evaluation.cycle.plan.selection.reviewers import Reviewing
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.plan.transitions import TIE_NAMES, UNTIE_NAME


@action(TIE_NAMES)
@stays_aside
def tie_names(*, plan: Plan, ties: Mapping[Assessment, Mandate], by: Membership) -> Logged[list[Assessment]]:
    """Tie all of them, or none. A name on an agenda takes the place of a listed deputy who has still to report.

    Raises ChangedMeanwhile for a name that is tied or gone, WrongTies, ReportsTwice, NotMerged.
    """
    tied = list(bare_names(plan).filter(mandate=None, pk__in=[assessment.pk for assessment in ties]))
    if len(tied) != len(ties):
        raise ChangedMeanwhile
    if not tied:
        return Logged([], facts=None)
    waiting = {about.mandate_id: about for about in still_to_report(plan)}
    for assessment in on_an_agenda(plan).filter(pk__in=[about.pk for about in tied]).distinct() if waiting else ():
        if listed := waiting.pop(ties[assessment].pk, None):
            _take_place(assessment, listed, by)
    if errors := list(_errors(plan, ties)):
        raise WrongTies(errors)
    for assessment in tied:
        assessment.mandate = ties[assessment]
    try:
        with transaction.atomic():
            Assessment.objects.bulk_update(tied, ["mandate"])
    except IntegrityError:
        raise ReportsTwice(reporting_elsewhere(plan, list(ties.values()))) from None
    if plan.state == PlanState.RUNNING:
        Reviewing(plan).assign([])  # a reviewer may turn out to be that deputy
    todos.refresh(Assessment, [assessment.pk for assessment in tied])
    return Logged(tied, {"tied": "；".join(_logged(assessment, ties[assessment]) for assessment in tied)})


def tie_corrected_name(assessment: Assessment, by: Membership) -> None:
    """Tie a corrected name if it now means one deputy and `by` may tie names. Raises what `tie_names` raises."""
    plan = assessment.plan
    if assessment.mandate_id is None and allowed(by, TIE_NAMES, plan):
        mandate = Matching(plan).proposed(assessment.name)
        if mandate and not reporting_elsewhere(plan, [mandate]):
            tie_names(plan=plan, ties={assessment: mandate}, by=by)


def merge_with_listed(assessment: Assessment, name: str, by: Membership) -> None:
    """Let a name that is being corrected take the place of whoever has the new name and has still to report.

    Raises what `tie_names` raises.
    """
    plan = assessment.plan
    if assessment.mandate_id is None and allowed(by, TIE_NAMES, plan):
        listed = next((about for about in still_to_report(plan) if about.subject.name == name), None)
        if listed and listed.mandate:
            tie_names(plan=plan, ties={assessment: listed.mandate}, by=by)
        elif listed:
            _take_place(assessment, listed, by)


def _take_place(assessment: Assessment, listed: Assessment, by: Membership) -> None:
    """Take the listed entry off the plan, unless anything would go with it."""
    drafted = Q(report__draft__gt="", report__saved_by__isnull=False)
    held = drafted | Q(opinions__isnull=False) | Q(topics__isnull=False) | Q(replaces__isnull=False)
    if any(entries_about(listed)) or Assessment.objects.filter(held, pk=listed.pk).exists():
        raise NotMerged(name=listed.subject.name, typed=assessment.name)
    Assessment.objects.filter(pk=assessment.pk).update(order=listed.order, group=listed.group_id or assessment.group_id)
    remove_assessment(assessment=listed, by=by)


@action(UNTIE_NAME)
@stays_aside
def untie_name(*, assessment: Assessment, by: Membership) -> Logged[Assessment]:
    """Take a tie back: the report no longer counts for that deputy, who can no longer read it."""
    mandate_id, deputy = assessment.mandate_id, str(assessment.subject.deputy)
    assessment.mandate = None
    assessment.save(update_fields=["mandate"])
    return Logged(assessment, {"name": assessment.name, "deputy": deputy, "mandate": mandate_id})


def _errors(plan: Plan, ties: Mapping[Assessment, Mandate]) -> Iterator[str]:
    free, taken = set(free_mandates(plan).filter(pk__in=[mandate.pk for mandate in ties.values()])), set()
    for mandate in ties.values():
        name = {"name": mandate.deputy.distinct_name}
        if mandate not in free:
            yield _("%(name)s is in this plan already, or held no seat here on the day of the meeting.") % name
        elif mandate.deputy_id in taken:
            yield _("%(name)s was chosen for two names.") % name
        taken.add(mandate.deputy_id)


def _logged(assessment: Assessment, mandate: Mandate) -> str:
    return f"{assessment.name}→{mandate.deputy.distinct_name}#{mandate.pk}"
