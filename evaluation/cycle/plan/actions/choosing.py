"""Choose whom or what a draft plan evaluates."""

from collections.abc import Collection, Iterator, Sequence
from operator import attrgetter

from django.db import IntegrityError, transaction
from django.utils.translation import gettext as _

from documents.spelling import comparable
from evaluation.base.core.errors import ChangedMeanwhile
from evaluation.base.core.lists.name_order import as_listed
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Department, Mandate, Membership
from evaluation.base.roster.pinyin import initials_of, pinyin_of
from evaluation.base.roster.saving.rows import department_named
from evaluation.base.roster.seats.holding import runs_on
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.actions.bare_names import LONGEST_POST, TypedName
from evaluation.cycle.plan.errors import OtherSubjects, ReportsTwice, WrongDeputies, WrongSubjects
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import list_fingerprint, rules_of
from evaluation.cycle.plan.selection.matching import reporting_elsewhere
from evaluation.cycle.plan.states import SEALED, SubjectKind
from evaluation.cycle.plan.subjects import KINDS
from evaluation.cycle.plan.transitions import CHOOSE, CHOOSE_SUBJECTS

# -- Choosing who reports this year. A mandate reports at most once a year; the database also enforces this.


@action(CHOOSE)
def choose_deputies(
    *, plan: Plan, mandates: Sequence[Mandate], by: Membership, seen: str | None = None
) -> Logged[list[Assessment]]:
    """Replace the reporting list with these mandates, in order. A group leader changes only their own group.

    `seen`: the `list_fingerprint` of the list that the chooser saw; None where nobody looked at one.
    Raises ChangedMeanwhile when the list is another by now, and WrongDeputies.
    """
    if not plan.is_about_deputies:
        raise OtherSubjects
    group_id = by.group_id if by.role == Role.GROUP_LEADER else None
    if seen is not None and seen != list_fingerprint(plan, group_id):
        raise ChangedMeanwhile
    errors: list[str] = []
    listed: set[int] = set()
    for mandate in mandates:
        errors += mandate_errors(plan, mandate, listed)
        if group_id is not None and mandate.group_id != group_id:
            errors.append(_("%(name)s is not in your group.") % {"name": mandate.deputy.distinct_name})
        listed.add(mandate.deputy_id)
    if errors := errors + reporting_elsewhere(plan, mandates):
        raise WrongDeputies(errors)
    _save_list(plan, mandates, group_id)
    chosen = list(plan.assessments.select_related("mandate__deputy"))
    return Logged(chosen, {"chosen": len(mandates), "group": group_id})


def mandate_errors(plan: Plan, mandate: Mandate, listed: Collection[int]) -> list[str]:
    """Why this deputy cannot report by the plan. `listed`: the deputies who already do."""
    facts = {"name": mandate.deputy.distinct_name, "level": mandate.get_level_display()}
    checks = [
        (mandate.deputy_id in listed, _("%(name)s is already in this plan.")),
        (mandate.deputy.congress_id != plan.congress_id, _("%(name)s is not on this congress's roster.")),
        (
            mandate.level not in rules_of(plan).reporting_level,
            _("%(name)s is a deputy at “%(level)s” level, which this plan does not cover."),
        ),
        (not runs_on(mandate), _("%(name)s's mandate has ended.")),
    ]
    return [words % facts for is_wrong, words in checks if is_wrong]


def _save_list(plan: Plan, mandates: Sequence[Mandate], group_id: int | None) -> None:
    """Remove who is not chosen, add who is new, and put all in the order of `mandates` or of their strokes."""
    listed = plan.assessments.filter(group_id=group_id) if group_id else plan.assessments.all()
    listed.filter(name="").exclude(mandate__in=mandates).delete()
    known = {assessment.mandate_id: assessment for assessment in listed}
    first = plan.assessments.exclude(group_id=group_id).count() + 1 if group_id else 1
    new = []
    for order, mandate in enumerate(as_listed(plan.congress, mandates, attrgetter("deputy.name")), first):
        if mandate.pk in known:
            known[mandate.pk].order = order
        else:
            new.append(Assessment(plan=plan, mandate=mandate, group_id=mandate.group_id, order=order))
    Assessment.objects.bulk_create(new)
    Assessment.objects.bulk_update(known.values(), ["order"])


def report_in_year(plan: Plan, assessments: Sequence[Assessment]) -> None:
    """Write down that these deputies report in the year of the plan. Raises ReportsTwice."""
    if plan.is_second_report:  # the first report holds the year
        return
    try:
        with transaction.atomic():
            Assessment.objects.filter(pk__in=[about.pk for about in assessments]).update(reports_in=plan.year)
    except IntegrityError:
        mandates = [about.mandate for about in assessments if about.mandate]
        raise ReportsTwice(reporting_elsewhere(plan, mandates)) from None


# -- Departments, officials and named things on a plan's list.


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
    known = {comparable(about.name): about for about in plan.assessments.all()}
    listed = []
    for order, (name, post) in enumerate(names, 1):
        about = known.get(comparable(name)) or Assessment(plan=plan, kind=plan.subjects, name=name)
        about.post, about.order = post, order
        _name(about, name)
        unit = KINDS[plan.subjects](about).unit_name
        about.department = department_named(plan.congress, unit) if unit else None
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


def follow_renamed_unit(department: Department, was: str, **_signal: object) -> None:
    """Give the unit its new name in the reviews that are not sealed."""
    under_way = department.assessments.exclude(plan__state__in=SEALED)
    under_way.filter(kind=SubjectKind.MATTER, post__matches=was).update(post=department.name)
    as_subject = under_way.filter(kind=SubjectKind.DEPARTMENT, name__matches=was)
    for about in as_subject.exclude(plan__assessments__name=department.name):
        _name(about, department.name)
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
        elif comparable(name) in taken:
            yield _("%(name)s is on the list twice.") % {"name": name}
        if max(len(name), len(post)) > min(LONGEST_NAME, LONGEST_POST):
            words = _("“%(name)s…”: a name, and what follows its colon, may each have up to %(most)s characters.")
            yield words % {"name": name[:20], "most": LONGEST_NAME}
        taken.add(comparable(name))
