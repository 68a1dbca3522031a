"""Results that change after sealing: their bundle is marked, so that its correction makes their papers anew."""

from collections.abc import Sequence

from django.db.models import Model, Q

from documents.facts import KINDS
from documents.names import bare_key
from documents.spelling import comparable
from evaluation.base.core import todos
from evaluation.cycle.archive.actions.copies import compare_copies
from evaluation.cycle.archive.comparing.editions import edition
from evaluation.cycle.archive.comparing.outdated import digest_of, present_lines, watched
from evaluation.cycle.archive.filing.use import holder_of, tells_results
from evaluation.cycle.archive.models import Bundle, DeletedPlan, KeptCopy
from evaluation.cycle.archive.queries import OF_A_MEETING, OF_FIGURES, OF_WORDS, current_bundle, has_changed, is_sealed
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.proceedings.spelling import corrections_of
from evaluation.cycle.meeting.transitions import CORRECT_NAME
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.transitions import DELETE as DELETE_ITEM
from evaluation.cycle.result.models import Objection, Result


def note_change(action: str, targets: Sequence[Model], **_kwargs: object) -> None:
    """Listens to the log."""
    for about in targets if action == DELETE_ITEM.name else ():
        if isinstance(about, Assessment) and has_changed(about.plan):  # a finished year's report counted it, too
            compare_copies(watched(with_finished=True).filter(plan=about.plan, assessment=None, is_sent=True))
    for target in targets if action in OF_FIGURES | OF_WORDS else ():
        row = target.result if isinstance(target, Objection) else target
        if isinstance(row, Meeting | Result):
            plan = row.plan if isinstance(row, Meeting) else row.assessment.plan
            if not plan.is_second_report:  # what changes there goes into a supplement
                _mark(holder_of(plan), action)
            if plan.part_of and action in OF_FIGURES:
                _mark(plan.part_of, action)


def note_deleted_item(instance: Item, **_signal: object) -> None:
    """`pre_delete` of an item. The papers that were made for its bundle have no copy that could be compared."""
    plan = instance.assessment.plan
    bundle = current_bundle(plan) if is_sealed(plan) else None
    if bundle and instance.made_at <= bundle.sealed_at:
        bundle.changed_by = sorted({*bundle.changed_by, DELETE_ITEM.name})
        bundle.save(update_fields=["changed_by"])


def _mark(plan: Plan, event: str) -> None:
    bundle = None if plan.state == PlanState.RUNNING else current_bundle(plan)
    if bundle is None:
        return
    if is_sealed(plan):
        bundle.changed_by = sorted({*bundle.changed_by, event})
        bundle.save(update_fields=["changed_by"])
        if event in OF_FIGURES | OF_A_MEETING:
            _compare(plan, of_a_name=event == CORRECT_NAME.name)
    todos.refresh(Bundle, [bundle.pk])


def _compare(plan: Plan, *, of_a_name: bool) -> None:
    """Nothing else watches the copies of a finished year, nor can those of an earlier wording be compared."""
    copies = watched(with_finished=True).filter(plan=plan, kind__in=[kind for kind in KINDS if tells_results(kind)])
    for copy in copies.filter(assessment=None, outdated_digest="").exclude(edition=edition()):
        if of_a_name and not _has_a_former_name(copy):
            continue
        copy.outdated_digest, copy.edition = digest_of(present_lines(copy)), edition()
        copy.save(update_fields=["outdated_digest", "edition"])
        todos.refresh(type(copy), [copy.pk])
    compare_copies(copies)


def _has_a_former_name(copy: KeptCopy) -> bool:
    text = comparable("".join(copy.lines))
    meetings = Meeting.objects.filter(Q(plan=copy.plan_id) | Q(plan__copied_from=copy.plan_id)).exclude(changes=None)
    former = (bare_key(each.was) for meeting in meetings for each in corrections_of(meeting))
    return any(name in text for name in former)


def keep_place(instance: Plan, **_signal: object) -> None:
    """`pre_delete` of a plan."""
    later = Plan.objects.filter(
        congress=instance.congress_id, year=instance.year, process=instance.process, pk__gt=instance.pk
    )
    if not instance.is_year and later.exists():
        DeletedPlan.objects.create(
            congress_id=instance.congress_id, year=instance.year, process=instance.process, number=instance.pk
        )
