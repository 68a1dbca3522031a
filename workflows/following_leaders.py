"""Reassigns to-dos when a group leader's role begins, ends or lapses. The to-do rules choose the new assignee."""

from collections import defaultdict
from collections.abc import Sequence

from django.apps import apps
from django.db import transaction
from django.db.models import Model, Q, QuerySet

from evaluation.base.core import todos
from evaluation.base.core.models import Todo
from evaluation.base.roster.accounts.lapsing import in_force
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Assessment
from evaluation.work.duty.todos import FIRST

# These subjects are listed in lock order. A delegation's draft is not among them: the office may not read drafts, so it
# waits for the next leader.
SUBJECTS = ("plan.assessment", "duty.month", "plan.plan")
OF_A_ROLE = frozenset({"roster.grant_role", "roster.end_role"})
OF_THE_ROSTER = frozenset(
    {
        "roster.open_term",
        "roster.close_term",
        "roster.correct_term",
        "roster.reopen_term",
        "roster.take_back_term",
        "roster.import_roster",
        "roster.undo_import",
        "roster.move_mandate",
        "roster.resume_mandate",
        "roster.enrol_deputies",
        "appraisal.end_old_accounts",
    }
)


def on_roster_event(by: Membership, action: str, targets: Sequence[Model], **_kwargs: object) -> None:
    """Refresh the to-dos of group leaders after a change of roles or of the roster. This receives `event_logged`."""
    is_of_leader = action in OF_A_ROLE and any(getattr(role, "role", "") == Role.GROUP_LEADER for role in targets)
    if is_of_leader or action in OF_THE_ROSTER:
        led = Assessment.objects.filter(reviewer__role=Role.GROUP_LEADER).values("pk")
        of_leaders = Q(subject_type="plan.assessment", subject_id__in=led) | Q(kind=FIRST.name)
        of_rounds = Q(subject_type="plan.plan", group__isnull=False)
        _derive_anew(Todo.objects.filter(of_leaders | of_rounds, congress=by.congress_id))


def follow_leaders() -> None:
    """Refresh the to-dos of leaders whose role has lapsed. Every sweep calls this, since a mandate can end by date."""
    asked = Todo.objects.filter(role=Role.GROUP_LEADER, subject_type__in=SUBJECTS)
    if asked.exists():
        leaders = in_force().filter(role=Role.GROUP_LEADER, group__isnull=False)
        is_held = Q(member__in=leaders.values("pk")) | Q(member=None, group__in=leaders.values("group"))
        _derive_anew(asked.exclude(is_held))


def _derive_anew(stored: QuerySet[Todo]) -> None:
    subjects = defaultdict(list)
    for subject_type, subject_id in stored.order_by().values_list("subject_type", "subject_id").distinct():
        subjects[subject_type].append(subject_id)
    for name in sorted(subjects, key=SUBJECTS.index):
        with transaction.atomic():
            todos.refresh(apps.get_model(name), subjects[name])
