"""New names for a group and a handling unit. They keep their rows, and so their history and accounts."""

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.errors import NameInUse
from evaluation.base.roster.models import Department, DeputyGroup, Membership
from evaluation.base.roster.saving.rows import mark_namesakes
from evaluation.base.roster.signals import department_renamed
from evaluation.base.roster.transitions import RENAME_DEPARTMENT, RENAME_GROUP
from evaluation.base.table_reader.groups import known_as


@action(RENAME_GROUP)
def rename_group(*, group: DeputyGroup, name: str, by: Membership) -> Logged[DeputyGroup]:
    """Rename a group. Raises NameInUse if an import would read the name as another group's."""
    was, others = group.name, list(by.congress.groups.exclude(pk=group.pk).values_list("name", flat=True))
    if (taken := known_as(name, others)) in others:
        raise NameInUse(name=taken)
    group.name = name
    group.save(update_fields=["name"])
    mark_namesakes(by.congress)
    return Logged(group, {"former": was, "now": name})


@action(RENAME_DEPARTMENT)
def rename_department(*, department: Department, name: str, by: Membership) -> Logged[Department]:
    """Rename a handling unit. Raises NameInUse."""
    if taken := by.congress.departments.exclude(pk=department.pk).filter(name__matches=name).first():
        raise NameInUse(name=taken.name)
    was, department.name = department.name, name
    department.save(update_fields=["name"])
    department_renamed.send(Department, department=department, was=was)
    return Logged(department, {"former": was, "now": name})
