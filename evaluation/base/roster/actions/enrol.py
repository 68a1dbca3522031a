"""Accounts for many at once: deputies, their leaders, and voter representatives who collect opinions."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from django.contrib.auth.hashers import make_password
from django.db.models import F

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import (
    Congress,
    Deputy,
    DeputyGroup,
    Mandate,
    Membership,
    User,
    VoterRep,
)
from evaluation.base.roster.pinyin import pinyin_of
from evaluation.base.roster.saving.rows import department_named
from evaluation.base.roster.seats.holding import not_ended
from evaluation.base.roster.states import GUARDED_ROLES, GroupRole, Role
from evaluation.base.roster.transitions import ADD_DEPARTMENTS, ENROL_DEPUTIES, ENROL_VOTERS


def office_namesakes(congress: Congress) -> list[tuple[Deputy, User | None]]:
    """Serving deputies without an account who are taken for somebody of the office.

    With that account where the telephone numbers agree, too. A name alone gives nobody a deputy's role.
    """
    here = Membership.objects.filter(congress=congress, ended_at=None)
    linked = here.exclude(deputy=None)
    office = here.filter(role__in=GUARDED_ROLES, user__is_active=True).exclude(user__in=linked.values("user"))
    users = {role.user for role in office.select_related("user")}
    serving = Mandate.objects.filter(not_ended(), deputy__congress=congress).values("deputy")
    named = Deputy.objects.filter(pk__in=serving, name__in=[user.name for user in users])
    deputies, found = list(named.exclude(pk__in=linked.values("deputy"))), []
    for deputy in deputies:
        alike = [user for user in users if user.name == deputy.name]
        same = [user for user in alike if user.phone and user.phone == deputy.phone]
        twins = [other for other in deputies if (other.name, other.phone) == (deputy.name, deputy.phone)]
        if same or not deputy.phone or not all(user.phone for user in alike):
            found.append((deputy, same[0] if len(same) == len(twins) == 1 else None))
    return found


@action(ENROL_DEPUTIES)
def enrol_deputies(*, congress: Congress, by: Membership, group: DeputyGroup | None = None) -> Logged[list[Membership]]:
    """Give every deputy whose mandate runs an account and the role of a deputy, and every leader that of a leader.

    Whoever has them already keeps them; the accounts have no password, so that people come by their card until
    they get one. With `group`, only its deputies. Returns the new memberships.
    Nobody gets a second account beside one of the office: see `office_namesakes`.
    """
    mandates = Mandate.objects.filter(not_ended(), deputy__congress=congress, **({"group": group} if group else {}))
    running = list(mandates.select_related("deputy", "group").order_by("pk"))
    here = Membership.objects.filter(congress=congress, ended_at=None)
    known = here.exclude(deputy=None).select_related("user")
    users = {m.deputy_id: m.user for m in known if m.deputy_id is not None}
    held = {(m.deputy_id, m.role, m.group_id) for m in here}
    deputies = {mandate.deputy_id: mandate.deputy for mandate in running}
    for deputy, user in office_namesakes(congress):
        if user is not None:
            users[deputy.pk] = user
        else:
            deputies.pop(deputy.pk, None)
    running = [mandate for mandate in running if mandate.deputy_id in deputies]
    users |= _idle_accounts(deputies.keys() - users.keys())
    users |= _accounts(deputy for pk, deputy in deputies.items() if pk not in users)
    deputising = {pk for pk, role, _group in held if role == Role.DEPUTY}
    first = {mandate.deputy_id: mandate for mandate in reversed(running)}  # somebody with two mandates has one role
    new = [
        Membership(user=users[pk], congress=congress, role=Role.DEPUTY, deputy=mandate.deputy, group=mandate.group)
        for pk, mandate in sorted(first.items())
        if pk not in deputising
    ]
    new += [
        Membership(user=users[m.deputy_id], congress=congress, role=Role.GROUP_LEADER, deputy=m.deputy, group=m.group)
        for m in running
        if m.group_role == GroupRole.LEADER and m.group and (m.deputy_id, Role.GROUP_LEADER, m.group_id) not in held
    ]
    Membership.objects.bulk_create(new)
    return Logged(new, {"count": len(new)})


@action(ENROL_VOTERS)
def enrol_voters(*, group: DeputyGroup, by: Membership) -> Logged[list[Membership]]:
    """Give the voter representatives of a group accounts and the role of collector, to collect voters' opinions."""
    congress = group.congress
    collecting = Membership.objects.filter(congress=congress, role=Role.COLLECTOR, ended_at=None)
    enrolled = set(collecting.values_list("voter_rep_id", flat=True))
    reps = VoterRep.objects.filter(congress=congress, group=group, is_active=True)
    waiting = [rep for rep in reps if rep.pk not in enrolled]
    users = _accounts(waiting)
    new = Membership.objects.bulk_create(
        Membership(user=users[rep.pk], congress=congress, role=Role.COLLECTOR, group=group, voter_rep=rep)
        for rep in waiting
    )
    return Logged(new, {"count": len(new)})


class Contact(NamedTuple):
    """A department's contact person."""

    department: str
    name: str = ""  # none where the unit replies on paper
    phone: str = ""


@action(ADD_DEPARTMENTS)
def add_departments(*, congress: Congress, contacts: Sequence[Contact], by: Membership) -> Logged[list[Membership]]:
    """Add departments and create passwordless accounts for their contacts. A known one gets its new number."""
    new = []
    for contact in contacts:
        department = department_named(congress, contact.department)
        known = department.memberships.filter(user__name__matches=contact.name, ended_at=None).values("user")
        if contact.phone:  # not of somebody with another role, whose notices would go to it
            others = Membership.objects.exclude(role=Role.DEPARTMENT, congress=congress).values("user")
            User.objects.filter(pk__in=known).exclude(pk__in=others).update(phone=contact.phone)
        if not contact.name or known.exists():
            continue
        username = next(name for name in _numbered(pinyin_of(contact.name)[:140] or "department") if not _taken(name))
        user = User.objects.create(
            username=username, name=contact.name, phone=contact.phone, password=make_password(None)
        )
        new.append(Membership.objects.create(user=user, congress=congress, role=Role.DEPARTMENT, department=department))
    return Logged(new, {"count": len(new)})


def _idle_accounts(deputies: set[int]) -> dict[int, User]:
    """Of deputies who come back: the open account that they had under their name, if it has no role now."""
    former = Membership.objects.filter(deputy__in=deputies, user__is_active=True, user__name=F("deputy__name"))
    idle = former.exclude(user__in=Membership.objects.filter(ended_at=None).values("user"))
    return {role.deputy_id: role.user for role in idle.select_related("user") if role.deputy_id}


def _taken(username: str) -> bool:
    return User.objects.filter(username=username).exists()


def _accounts(people: Iterable[Deputy | VoterRep]) -> dict[int, User]:
    """New accounts without a password; the user name is the name in pinyin, numbered where it is taken."""
    taken = set(User.objects.values_list("username", flat=True))
    made: dict[int, User] = {}
    for person in people:
        base = (person.pinyin or pinyin_of(person.name) or "deputy")[:140]
        username = next(name for name in _numbered(base) if name not in taken)
        taken.add(username)
        made[person.pk] = User(username=username, name=person.name, phone=person.phone, password=make_password(None))
    User.objects.bulk_create(made.values())
    return made


def _numbered(base: str) -> Iterable[str]:
    yield base
    number = 2
    while True:
        yield f"{base}{number}"
        number += 1
