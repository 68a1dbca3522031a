"""Departments, officials and named things on a plan's list."""

from collections.abc import Iterator, Sequence

from django.utils.translation import gettext as _

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Department, Membership
from evaluation.base.roster.pinyin import initials_of, pinyin_of
from evaluation.cycle.plan.actions.bare_names import LONGEST_POST, TypedName
from evaluation.cycle.plan.errors import WrongSubjects
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.subjects import KINDS
from evaluation.cycle.plan.transitions import CHOOSE_SUBJECTS

LONGEST_NAME = 60


@action(CHOOSE_SUBJECTS)
def choose_subjects(*, plan: Plan, names: Sequence[TypedName], by: Membership) -> Logged[list[Assessment]]:
    """Replace the list of a draft with these, in order. Raises WrongSubjects."""
    chosen = list_subjects(plan, names)
    plan.assessments.exclude(pk__in=[about.pk for about in chosen]).delete()
    plan.lock_version += 1
    plan.save(update_fields=["lock_version"])
    return Logged(chosen, {"chosen": len(chosen)})


def list_subjects(plan: Plan, names: Sequence[TypedName]) -> list[Assessment]:
    """Their assessments in this order; a name that is on the list keeps its own. Raises WrongSubjects.

    A unit is the one of that name that answers suggestions, so that its accounts and cards serve both.
    """
    if errors := list(subject_errors(names)):
        raise WrongSubjects(errors)
    known = {about.name: about for about in plan.assessments.all()}
    listed = []
    for order, (name, post) in enumerate(names, 1):
        about = known.get(name) or Assessment(plan=plan, kind=plan.subjects, name=name)
        about.post, about.order = post, order
        _name(about, name)
        unit = KINDS[plan.subjects](about).unit_name
        about.department = Department.objects.get_or_create(congress=plan.congress, name=unit)[0] if unit else None
        about.save()
        listed.append(about)
    return listed


def rename_thing(about: Assessment, name: str) -> None:
    """Correct the name of a unit or a matter. Raises WrongSubjects."""
    others = about.plan.assessments.exclude(pk=about.pk).values_list("name", flat=True)
    if errors := list(subject_errors([*map(TypedName, others), TypedName(name)])):
        raise WrongSubjects(errors)
    _name(about, name)
    about.save(update_fields=["name", "pinyin", "initials"])


def _name(about: Assessment, name: str) -> None:
    about.name, about.pinyin, about.initials = name, pinyin_of(name)[:120], initials_of(name)[:30]


def subject_errors(names: Sequence[TypedName]) -> Iterator[str]:
    if not names:
        yield _("No name was found here.")
    taken = set()
    for name, post in names:
        if not name.strip():
            yield _("A line has no name before its colon.")
        elif name in taken:
            yield _("%(name)s is on the list twice.") % {"name": name}
        if max(len(name), len(post)) > min(LONGEST_NAME, LONGEST_POST):
            words = _("“%(name)s…”: a name, and what follows its colon, may each have up to %(most)s characters.")
            yield words % {"name": name[:20], "most": LONGEST_NAME}
        taken.add(name)
