"""What all tables share: groups and constituencies by name, and the writing of changes."""

from collections.abc import Iterable, Mapping
from typing import Any

from django.db.models import Model

from evaluation.base.core.lists.natural_order import numbered_in_order
from evaluation.base.roster.comparing import Change
from evaluation.base.roster.models import Congress, Constituency, Deputy, DeputyGroup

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
