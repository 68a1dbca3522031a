"""Saves the rows of an imported roster: deputies, committee members and voter representatives."""

from collections.abc import Iterable, Mapping
from typing import Any

from django.db.models import Count, F, Model, Prefetch, Q, QuerySet

from documents.names import distinguishing_marks
from documents.spelling import Spellings
from documents.strokes import stroke_key
from evaluation.base.core.audit import log_event
from evaluation.base.core.lists.natural_order import numbered_in_order
from evaluation.base.roster.comparing.deputies import first_day_in
from evaluation.base.roster.comparing.steps import Change, ImportStep
from evaluation.base.roster.models import (
    Congress,
    Constituency,
    Department,
    Deputy,
    DeputyGroup,
    ListedPerson,
    Mandate,
    Membership,
    NameCorrection,
    PriorReport,
    StandingMember,
    Term,
    User,
    VoterRep,
)
from evaluation.base.roster.parsing import DeputyRow
from evaluation.base.roster.pinyin import initials_of, pinyin_of
from evaluation.base.roster.seats.own_terms import OwnTerms
from evaluation.base.roster.states import GroupRole
from evaluation.base.table_reader.remarks import last_day
from evaluation.base.table_reader.rows import DETAIL_NAMES

# -- What all tables share: groups and constituencies by name, and the writing of changes.


OF_MANDATE = (
    "group",
    "group_role",
    "constituency",
    "re_elected",
    "started_on",
    "ended_on",
    "end_reason",
    "leave_reason",
    "leave_until",
)


def groups_by_name(congress: Congress, names: Iterable[str]) -> dict[str, DeputyGroup]:
    """The groups of the congress; those that are new are made, in the order of the table or of their numbers."""
    known = {group.name: group for group in DeputyGroup.objects.filter(congress=congress)}
    order = max((group.order for group in known.values()), default=0)
    new = [name for name in dict.fromkeys(names) if name and name not in known]
    for place, name in enumerate(new, start=order + 1):
        known[name] = DeputyGroup.objects.create(congress=congress, name=name, order=place)
    in_order = numbered_in_order(known.values(), str)
    if in_order != list(known.values()):
        for place, group in enumerate(in_order, start=1):
            group.order = place
        DeputyGroup.objects.bulk_update(in_order, ["order"])
    return known


def constituencies_by_name(congress: Congress, names: Iterable[str]) -> dict[str, Constituency]:
    """The constituencies of the congress; those that are new are made."""
    known = {place.name: place for place in Constituency.objects.filter(congress=congress)}
    for name in dict.fromkeys(names):
        if name and name not in known:
            known[name] = Constituency.objects.create(congress=congress, name=name)
    return known


def department_named(congress: Congress, name: str) -> Department:
    """Return the unit of this name, however it is spelt. A new one is made."""
    stored = Spellings(congress.departments.values_list("name", flat=True)).of(name)
    return congress.departments.get_or_create(name=stored)[0]


def write(
    thing: Model, changes: Iterable[Change], fields: Iterable[str], named: Mapping[str, Mapping[str, Any]]
) -> None:
    """Write those changes that are fields of `thing`; `named` turns a name into the row that it names."""
    own = frozenset(fields)
    values = {change.field: change.after for change in changes if change.field in own}
    for name, value in values.items():
        setattr(thing, name, named[name][str(value)] if name in named else value)
    if values and isinstance(thing, Deputy):  # makes a concurrent manual edit report a conflict
        thing.lock_version += 1
        values["lock_version"] = thing.lock_version
    if values:
        thing.save(update_fields=list(values))


LONGEST = 20  # characters in a mark, which follows the name on hall screens and ballots


def mark_namesakes(congress: Congress) -> None:
    """Set a distinguishing mark on deputies who share a name, and clear it on the others."""
    here = Deputy.objects.filter(congress=congress)
    shared = here.order_by().values("name").annotate(people=Count("pk")).filter(people__gt=1).values("name")
    seats = Mandate.objects.select_related("group", "constituency", "term")
    namesakes = list(here.filter(name__in=shared).prefetch_related(Prefetch("mandates", seats)))
    here.exclude(mark="").exclude(pk__in=[deputy.pk for deputy in namesakes]).update(mark="")
    entries = [_entry(deputy, deputy.mandates.all(), deputy.employer_title, deputy.township) for deputy in namesakes]
    for deputy, mark in zip(namesakes, distinguishing_marks(entries), strict=True):
        if deputy.mark != mark:
            Deputy.objects.filter(pk=deputy.pk).update(mark=mark)
    Mandate.objects.filter(term__congress=congress, deputy__mark="", last_mark__isnull=False).update(last_mark=None)
    terms = {mandate.term for deputy in namesakes for mandate in deputy.mandates.all()}
    for term in terms:
        if term.ended_on:
            _mark_in_ended_term(term, namesakes)


def _mark_in_ended_term(term: Term, namesakes: Iterable[Deputy]) -> None:
    """Mark the term's mandates as if no later term were on record."""
    entries, in_term = [], []
    for deputy in namesakes:
        if until_then := [mandate for mandate in deputy.mandates.all() if mandate.term.number <= term.number]:
            last = max(until_then, key=lambda mandate: mandate.term.number)
            entries.append(_entry(deputy, until_then, last.post, last.details["township"]))
            in_term.append([mandate for mandate in until_then if mandate.term == term])
    for mandates, mark in zip(in_term, distinguishing_marks(entries), strict=True):
        if changed := [mandate.pk for mandate in mandates if mandate.last_mark != mark]:
            Mandate.objects.filter(pk__in=changed).update(last_mark=mark)


def _entry(deputy: Deputy, mandates: Iterable[Mandate], post: str, township: str) -> tuple[str, ...]:
    """Return the deputy's name and possible marks, the best first."""
    group = next((str(mandate.group) for mandate in mandates if mandate.group), "")
    latest = max(mandates, key=lambda mandate: mandate.term.number, default=None)
    constituency = latest.constituency.name if latest and latest.constituency else ""
    term = f"第{latest.term.number}届" if latest and latest.term.number else ""
    marks = (post, township, group, constituency, deputy.birth_month, term)
    return (deputy.name, *(mark[:LONGEST] for mark in marks))


# -- A corrected name holds for the whole person: on every list, and for the account.


NAME_CORRECTED = "roster.correct_name"


def record_correction(person: Deputy | ListedPerson, *, was: str, now: str, by: Membership) -> None:
    """Keep the correction, and pass it on to the other rows of this person that have the old spelling."""
    deputy = person if isinstance(person, Deputy) else person.deputy
    member = person if isinstance(person, StandingMember) else getattr(deputy, "as_standingmember", None)
    voter = person if isinstance(person, VoterRep) else getattr(deputy, "as_voterrep", None)
    spelling = {"name": now, "pinyin": pinyin_of(now), "initials": initials_of(now), "strokes": stroke_key(now)}
    accounts = Q(pk__in=[])
    if member:
        StandingMember.objects.filter(pk=member.pk, name=was).update(**spelling)
    if voter:
        VoterRep.objects.filter(pk=voter.pk, name=was).update(**spelling)
        accounts |= Q(memberships__voter_rep=voter)
    if deputy:
        Deputy.objects.filter(pk=deputy.pk, name=was).update(lock_version=F("lock_version") + 1, **spelling)
        mark_namesakes(deputy.congress)
        accounts |= Q(memberships__deputy=deputy)
    User.objects.filter(accounts, name=was).update(name=now)
    correction = NameCorrection.objects.create(deputy=deputy, member=member, voter=voter, was=was, now=now, by=by)
    log_event(by, NAME_CORRECTED, correction)


DeputyStep = ImportStep[DeputyRow, Deputy]


def save_deputies(congress: Congress, term: Term, steps: Iterable[DeputyStep]) -> None:
    """Bulk-create new deputies and mandates; apply changes one at a time."""
    steps = [step for step in steps if step.outcome != "left_alone"]
    groups = groups_by_name(congress, (step.row.group for step in steps))
    places = constituencies_by_name(congress, (step.row.constituency for step in steps))
    persons = _new_persons(congress, steps)
    mandates = {
        id(step): _new_mandate(step.row, term, step.person or persons[step.first], groups, places)
        for step in steps
        if step.new_mandate
    }
    own_terms = OwnTerms(congress)
    for step in steps:
        if step.new_mandate and not step.row.started_on and not step.row.ended_on:
            mandates[id(step)].started_on = own_terms.first_day_of_new_seats(term, step.row.level)
    Mandate.objects.bulk_create(mandates.values())
    PriorReport.objects.bulk_create(
        PriorReport(mandate=mandates.get(id(step), step.mandate), year=year)
        for step in steps
        for year in step.new_years
    )
    for step in steps:
        if step.person is not None:
            write(step.person, step.changes, DETAIL_NAMES, {})
        if step.mandate is not None:
            write(step.mandate, step.changes, OF_MANDATE, {"group": groups, "constituency": places})


def _new_persons(congress: Congress, steps: Iterable[DeputyStep]) -> dict[int, Deputy]:
    persons: dict[int, Deputy] = {}
    for step in steps:  # a person with two mandates has two rows
        if step.person is None and step.first not in persons:
            persons[step.first] = Deputy(
                congress=congress,
                name=step.row.name,
                pinyin=pinyin_of(step.row.name),
                initials=initials_of(step.row.name),
                **{field: getattr(step.row, field) for field in DETAIL_NAMES},
            )
    Deputy.objects.bulk_create(persons.values())
    return persons


def _new_mandate(
    row: DeputyRow, term: Term, deputy: Deputy, groups: dict[str, DeputyGroup], places: dict[str, Constituency]
) -> Mandate:
    return Mandate(
        deputy=deputy,
        term=term,
        level=row.level,
        group=groups.get(row.group),
        group_role=row.group_role or GroupRole.MEMBER,
        constituency=places.get(row.constituency),
        re_elected=row.re_elected,
        started_on=first_day_in(term, row),
        ended_on=last_day(row.ended_on) or None,
        end_reason=row.end_reason,
        leave_reason=row.leave_reason,
        leave_until=last_day(row.leave_until) or None,
    )


def save_listed(
    model: type[ListedPerson],
    congress: Congress,
    steps: Iterable[ImportStep[Any, Any]],
    leaving: Iterable[ListedPerson],
) -> None:
    """Voter representatives, or a committee's list; `leaving` are taken off it."""
    people: QuerySet[ListedPerson] = QuerySet(model)
    people.filter(pk__in=[person.pk for person in leaving]).update(is_active=False)
    steps = [step for step in steps if step.outcome != "left_alone"]
    named: dict[str, Mapping[str, Any]] = {
        "group": groups_by_name(congress, (getattr(step.row, "group", "") for step in steps)),
        "constituency": constituencies_by_name(congress, (getattr(step.row, "constituency", "") for step in steps)),
    }
    new = []
    for row in (step.row for step in steps if step.person is None):
        facts = {name: getattr(row, name) for name in model.FROM_TABLE}
        facts |= {name: rows.get(facts[name]) for name, rows in named.items() if name in facts}
        person = model(congress=congress, name=row.name, votes=bool(row.votes), **facts)  # no answer is open any more
        person.votes_in_table = row.entitlement.votes
        person.pinyin, person.initials = pinyin_of(row.name), initials_of(row.name)
        new.append(person)
    people.bulk_create(new)
    fields = (*model.FROM_TABLE, "votes", "votes_in_table", "is_active")
    for step in steps:
        if step.person is not None:
            write(step.person, step.changes, fields, named)
