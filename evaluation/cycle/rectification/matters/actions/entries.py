"""Actions on what is in a public matter: opening, splitting, joining, dissolving, and giving it back to a deputy.

Entries are named by `Raised.statement`, so all rows of an opinion about several deputies go together.
"""

from collections.abc import Collection, Iterable, Sequence

from django.db.models import Q, QuerySet

from evaluation.base.cases.errors import StepBuiltOn
from evaluation.base.cases.taking_back import changes_of, step_to_take_back, take_back
from evaluation.base.core import todos
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.opinion.states import Nature, fields_of
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.rectification.matters.actions.handing import LONGEST_LINE, as_printed, title_for
from evaluation.cycle.rectification.matters.errors import DeputyNeeded, EntriesChanged, TooLateToGiveBack
from evaluation.cycle.rectification.matters.queries import entries_in, link_field, links_to, matters_now
from evaluation.cycle.rectification.matters.transitions import DISSOLVE, GIVE_BACK, JOIN, OPEN, SPLIT, TAKE_BACK_STEP
from evaluation.cycle.rectification.models import Decision, Item, MatterEntry, PublicMatter
from evaluation.cycle.result.raised.gathering import NO_SUBJECT, Raised
from evaluation.cycle.result.raised.transitions import SETTLE_RAISED


@action(OPEN)
def open_matter(*, plan: Plan, statements: Collection[str], by: Membership, topic: str = "") -> Logged[PublicMatter]:
    """Join these loose entries into a new matter. Raises EntriesChanged, TextTooLong."""
    entries = _chosen(matters_now(plan.pk).unplaced, statements)
    topic = as_printed(topic, LONGEST_LINE)
    matter = PublicMatter.objects.create(plan=plan, congress_id=plan.congress_id, topic=topic, title=title_for(topic))
    _link(entries, matter)
    return Logged(matter, about=matter)


@action(SPLIT)
def split_matter(*, matter: PublicMatter, statements: Collection[str], by: Membership) -> Logged[PublicMatter]:
    """Return a new matter of these entries, with the same unit and days but no reply. Raises EntriesChanged."""
    held = entries_in(matter)
    entries = _chosen(held, statements)
    if len(entries) == len(held):
        raise EntriesChanged
    inherited = ("plan", "congress_id", "topic", "title", "unit", "handed_on", "due_on", "state")
    part = PublicMatter.objects.create(**{name: getattr(matter, name) for name in inherited})
    _link(entries, part)
    todos.refresh(PublicMatter, [part.pk])
    return Logged(part)


@action(JOIN)
def join_matter(
    *, matter: PublicMatter, other: PublicMatter, by: Membership, came_later: bool = False
) -> Logged[PublicMatter]:
    """Take the entries of `other` into this matter, which keeps its unit and days. `other` is dissolved.

    `came_later`: its unit has had its letter already. Raises EntriesChanged, MatterNotNow.
    """
    entries = entries_in(other)
    if not entries or other.pk == matter.pk or other.plan_id != matter.plan_id:
        raise EntriesChanged
    dissolve_matter(matter=other, by=by)
    _link(entries, matter, came_later=came_later)
    return Logged(matter)


@action(DISSOLVE)
def dissolve_matter(*, matter: PublicMatter, by: Membership) -> Logged[None]:
    """Delete the matter. Its entries are loose again."""
    PublicMatter.objects.filter(pk=matter.pk).delete()
    todos.refresh(PublicMatter, [matter.pk])
    return Logged(None, {"matter": matter.pk}, matter.plan)


@action(GIVE_BACK)
def give_back_matter(*, matter: PublicMatter, by: Membership, about: Assessment | None = None) -> Logged[PublicMatter]:
    """Make each entry a problem of the deputy with whom it was raised. Those about nobody go to `about`.

    The matter lapses. Raises EntriesChanged, DeputyNeeded, and what refuses settling an entry about that deputy.
    """
    if not (entries := entries_in(matter)):
        raise EntriesChanged
    concerned = {raised.assessment_id for raised in entries}
    if NO_SUBJECT in concerned:
        if about is None or about.plan_id != matter.plan_id:
            raise DeputyNeeded
        concerned.add(about.pk)
    subjects = list(Assessment.objects.filter(pk__in=concerned))
    for subject in subjects:
        SETTLE_RAISED.check(by, subject)
    for raised in entries:
        moved = {"assessment": about, "in_plan": None} if raised.assessment_id == NO_SUBJECT else {}
        QuerySet(type(raised.origin)).filter(pk=raised.origin.pk).update(**fields_of(Nature.PROBLEM), **moved)
    _tell_of_new_kinds(subjects, by)
    return Logged(matter)


@action(TAKE_BACK_STEP)
def take_back_matter_step(*, matter: PublicMatter, by: Membership, seen: int | None = None) -> Logged[PublicMatter]:
    """Put the matter back as it was before its latest step. Raises ChangedMeanwhile, StepBuiltOn, TooLateToGiveBack."""
    step = step_to_take_back(matter, seen)
    subjects = _given_back_to(matter) if step.action == GIVE_BACK.name else []
    take_back(step, changes_of(step))
    _tell_of_new_kinds(subjects, by)
    matter.refresh_from_db()
    return Logged(matter, {"step": step.undone_action})


def _given_back_to(matter: PublicMatter) -> list[Assessment]:
    """Return whose problems its entries are. Raises TooLateToGiveBack, and StepBuiltOn once one was dealt with."""
    if matter.plan.state != PlanState.RUNNING:
        raise TooLateToGiveBack
    on_entries = Q.create([(f"{name}__matter_link__matter", matter) for name in ("opinion", "remark", "written")], Q.OR)
    if Item.objects.filter(on_entries).exists() or Decision.stored.filter(on_entries).exists():
        raise StepBuiltOn
    paths = ("opinion__assessment", "remark__agenda_item__assessment", "written__assessment")
    return list(Assessment.objects.filter(pk__in={key for keys in matter.links.values_list(*paths) for key in keys}))


def _tell_of_new_kinds(subjects: Iterable[Assessment], by: Membership) -> None:
    """Log what the sheet of opinions logs, so that these subjects' to-dos and documents follow."""
    for subject in subjects:
        SETTLE_RAISED.log(by, subject, {})


def _chosen(entries: Iterable[Raised], statements: Collection[str]) -> list[Raised]:
    chosen = [raised for raised in entries if raised.statement in statements]
    if not chosen or {raised.statement for raised in chosen} != set(statements):
        raise EntriesChanged
    return chosen


def _link(entries: Sequence[Raised], matter: PublicMatter, *, came_later: bool = False) -> None:
    links_to(entries).delete()
    links = (
        MatterEntry(matter=matter, came_later=came_later, **{link_field(raised.origin): raised.origin})
        for raised in entries
    )
    MatterEntry.objects.bulk_create(links)
