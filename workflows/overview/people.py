"""Finds the people to whom to-dos are assigned, with their telephone numbers."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from functools import reduce
from operator import or_

from django.db.models import Q

from evaluation.base.core.models import Todo
from evaluation.base.roster.accounts.lapsing import WITH_A_SEAT, in_force
from evaluation.base.roster.models import Deputy, Membership
from evaluation.base.roster.states import Role

Addressee = tuple[object, ...]


@dataclass(frozen=True, slots=True)
class Person:
    """An assignee. `user_id` is None for a deputy without an account, who can only be telephoned."""

    name: str
    phone: str
    user_id: int | None = None


def assignees_of(todos: Iterable[Todo]) -> dict[int, list[Person]]:
    """Return the assignees of each to-do, by its primary key, in at most two queries."""
    todos = list(todos)
    people: dict[Addressee, list[Person]] = defaultdict(list)
    for who in _memberships(todos):
        for key in ("member", who.pk), _holder(who), *([_deputy(who)] if who.role == Role.DEPUTY else []):
            people[key].append(_person(who))
    unseated = {todo.deputy_id for todo in todos if todo.deputy_id and _deputy(todo) not in people}
    called = {
        pk: [Person(deputy.distinct_name, deputy.phone)] for pk, deputy in Deputy.objects.in_bulk(unseated).items()
    }
    return {todo.pk: people.get(addressee_of(todo)) or called.get(todo.deputy_id, []) for todo in todos}


def addressee_of(todo: Todo) -> Addressee:
    """Return a key that is equal for to-dos with the same assignees."""
    if todo.member_id:
        return "member", todo.member_id
    return _deputy(todo) if todo.deputy_id else _holder(todo)


def _deputy(row: Todo | Membership) -> Addressee:
    return "deputy", row.congress_id, row.deputy_id


def _holder(row: Todo | Membership) -> Addressee:
    within: dict[str, int | None] = {Role.GROUP_LEADER: row.group_id, Role.DEPARTMENT: row.department_id}
    return "role", row.congress_id, row.role, within.get(row.role)


def _memberships(todos: list[Todo]) -> list[Membership]:
    if not todos:
        return []
    deputies = {todo.deputy_id for todo in todos if todo.deputy_id}
    members = {todo.member_id for todo in todos if todo.member_id}
    offices = {(todo.congress_id, todo.role) for todo in todos if not todo.deputy_id and not todo.member_id}
    asked = [Q(congress=congress, role=role) for congress, role in offices]
    asked += [Q(pk__in=members), Q(role=Role.DEPUTY, deputy__in=deputies)]
    may_lapse = members or any(role in WITH_A_SEAT for _congress, role in offices)
    roles = in_force() if may_lapse else Membership.objects.filter(ended_at=None)
    matching = roles.filter(reduce(or_, asked)).select_related("user", "deputy")
    named = "user__name", "user__phone", "deputy__name", "deputy__mark", "deputy__phone"
    return list(matching.only("congress", "role", "group", "department", *named))


def _person(who: Membership) -> Person:
    deputy = who.deputy
    name = deputy.distinct_name if deputy else who.user.name
    return Person(name, who.user.phone or (deputy.phone if deputy else ""), who.user_id)
