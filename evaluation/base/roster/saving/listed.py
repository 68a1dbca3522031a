from collections.abc import Iterable, Mapping
from typing import Any

from django.db.models import QuerySet

from evaluation.base.roster.comparing import Step
from evaluation.base.roster.models import Congress, ListedPerson
from evaluation.base.roster.pinyin import initials_of, pinyin_of
from evaluation.base.roster.saving.parts import constituencies_by_name, groups_by_name, write


def save_listed(
    model: type[ListedPerson], congress: Congress, steps: Iterable[Step[Any, Any]], leaving: Iterable[ListedPerson]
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
