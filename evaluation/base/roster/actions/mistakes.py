"""A deputy, a unit or a congress that was entered by mistake goes, as long as nothing has been built on it."""

from django.db.models import ForeignObjectRel, Model, ProtectedError, QuerySet
from django.utils import timezone

from evaluation.base.core.models import AuditEvent, Notice
from evaluation.base.core.transitions import Facts, Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.roster.errors import StillInUse
from evaluation.base.roster.models import Congress, Department, Deputy, Membership, PersonalLink, User
from evaluation.base.roster.saving.rows import mark_namesakes
from evaluation.base.roster.seats.changes import release_seats
from evaluation.base.roster.states import Role
from evaluation.base.roster.transitions import DELETE_DEPARTMENT, DELETE_DEPUTY, WITHDRAW_CONGRESS

# what setting a congress up, and the jobs that run for every congress, leave behind
OF_ANY_CONGRESS = frozenset(
    {
        "core.auditevent",
        "core.job",
        "core.notice",
        "core.todo",
        "duty.month",
        "log.logseal",
        "roster.membership",
        "roster.term",
    }
)


@action(DELETE_DEPUTY)
def delete_deputy(*, deputy: Deputy, reason: str, by: Membership) -> Logged[None]:
    """With the mandates, mere invitations and an account that was never used. Raises ReasonMissing, StillInUse."""
    congress, name = deputy.congress, deputy.distinct_name
    logged: Facts = {"deputy": deputy.pk, "name": name, "reason": given_reason(reason)}
    release_seats(by.congress_id, list(deputy.mandates.values_list("pk", flat=True)))
    try:
        _delete_accounts(Membership.objects.filter(deputy=deputy), name)
        deputy.mandates.all().delete()
        deputy.delete()
    except ProtectedError:
        raise StillInUse(name=name) from None
    mark_namesakes(congress)
    return Logged(None, logged, congress)


@action(DELETE_DEPARTMENT)
def delete_department(*, department: Department, reason: str, by: Membership) -> Logged[None]:
    """With its contacts' accounts, if they were never used. Raises ReasonMissing, StillInUse."""
    logged: Facts = {"department": department.pk, "name": department.name, "reason": given_reason(reason)}
    try:
        _delete_accounts(department.memberships.all(), department.name)
        department.delete()
    except ProtectedError:
        raise StillInUse(name=department.name) from None
    return Logged(None, logged, by.congress)


@action(WITHDRAW_CONGRESS)
def withdraw_congress(*, congress: Congress, reason: str, by: Membership) -> Logged[Congress]:
    """Its roles end and it leaves every list. The row stays for its log. Raises ReasonMissing, StillInUse."""
    why = given_reason(reason)
    if any(_refers(relation, congress) for relation in congress._meta.get_fields(include_hidden=True)):  # noqa: SLF001
        raise StillInUse(name=congress.name)
    congress.terms.all().delete()
    congress.withdrawn_at = timezone.now()
    congress.save(update_fields=["withdrawn_at"])
    congress.memberships.filter(ended_at=None).exclude(role=Role.SYSTEM).update(ended_at=congress.withdrawn_at)
    return Logged(congress, {"reason": why})


def _refers(relation: object, congress: Congress) -> bool:
    if not isinstance(relation, ForeignObjectRel):
        return False
    model: type[Model] = relation.field.model
    rows: QuerySet[Model] = QuerySet(model).filter(**{relation.field.name: congress})
    rows = rows.filter(withdrawn_at=None) if model is Congress else rows
    return model._meta.label_lower not in OF_ANY_CONGRESS and rows.exists()  # noqa: SLF001 - Django documents it


def _delete_accounts(roles: QuerySet[Membership], name: str) -> None:
    """A user with another role keeps that one. Raises StillInUse, ProtectedError."""
    users = list(roles.values_list("user", flat=True))
    if AuditEvent.objects.filter(user__in=users, role__in=list(roles.values_list("role", flat=True))).exists():
        raise StillInUse(name=name)
    roles.delete()
    unused = list(User.objects.filter(pk__in=users, memberships=None))
    PersonalLink.objects.filter(user__in=unused).delete()
    Notice.objects.filter(user__in=unused).delete()
    User.objects.filter(pk__in=[user.pk for user in unused]).delete()
