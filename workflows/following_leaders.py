"""Work stays with a group's leader only while that role is in force. The rules say who is asked instead."""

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

# in the order of the locks. A delegation's draft waits for its next leader, because the office may not read drafts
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
    """Audit listener. Work goes to the office when a leader's role ends or lapses, and back when it returns."""
    is_of_leader = action in OF_A_ROLE and any(getattr(role, "role", "") == Role.GROUP_LEADER for role in targets)
    if is_of_leader or action in OF_THE_ROSTER:
        led = Assessment.objects.filter(reviewer__role=Role.GROUP_LEADER).values("pk")
        of_leaders = Q(subject_type="plan.assessment", subject_id__in=led) | Q(kind=FIRST.name)
        of_rounds = Q(subject_type="plan.plan", group__isnull=False)
        _derive_anew(Todo.objects.filter(of_leaders | of_rounds, congress=by.congress_id))


def follow_leaders() -> None:
    """In every sweep: a role also lapses when the last day of a mandate has passed."""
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
