"""Each thing that was raised about a subject, followed to its end: who was told, what was done, and is it mended."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import cast

from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification.matters.queries import Matter, public_matters
from evaluation.cycle.rectification.models import Decision, Item
from evaluation.cycle.rectification.problems.raised import candidates_among, key_of, keys_of, with_topic
from evaluation.cycle.rectification.queries import with_disputes
from evaluation.cycle.rectification.states import ItemState
from evaluation.cycle.result.letters import Letter, letters_of
from evaluation.cycle.result.raised.gathering import SOURCES, Raised, everything_raised


@dataclass(frozen=True, slots=True)
class Course:
    """For the office alone. `items` answer it, each as it stands in the last year to which it was carried.

    `letter`: the one that gives it; None if there is no result, or it is neither passed on nor was handed over.
    `decision`: why it has no item.
    `matter`: the public matter in which it counts.
    """

    raised: Raised
    letter: Letter | None
    items: list[Item]
    decision: Decision | None
    matter: Matter | None = None

    @property
    def words(self) -> str:
        return self.raised.wording or self.raised.origin.text

    @property
    def source(self) -> str:
        return str(SOURCES[self.raised.source])


def courses_of(about: Assessment) -> list[Course]:
    """Return one for each entry of `everything_raised`. Up to seven queries, and one a year of carrying over.

    A public entry costs six more.
    """
    entries = everything_raised([about.pk])[about.pk]
    if not entries:
        return []
    passed = [raised for raised in entries if raised.is_passed_on]
    result = getattr(about, "result", None)
    written = letters_of(result, passed) if result else []
    letters = {told.key: letter for letter in written for told in letter.as_handed_over}
    alike = {key: each.keys for each in candidates_among({about.pk: passed})[about.pk] for key in each.keys}
    listed = list(with_disputes(with_topic(Item.objects.filter(assessment=about))))
    latest = latest_of(listed)
    answers = [(keys_of(row), row) for row in (*listed, *with_topic(about.problem_decisions.all()))]
    public = public_matters([about.plan_id]) if any(raised.is_public for raised in passed) else None
    courses = []
    for raised in entries:
        key = key_of(raised.origin)
        rows = [row for keys, row in answers if keys & alike.get(key, {key})]
        numbers = dict.fromkeys(row.pk if isinstance(row, Item) else row.part_of_id for row in rows)
        items = [latest[number] for number in numbers if number in latest]
        decision = cast("Decision", rows[0]) if rows and not items else None  # an item among them would be in `items`
        matter = public.matter_of(raised) if public else None
        courses.append(Course(raised, letters.get(raised.key), items, decision, matter))
    return courses


def latest_of(listed: list[Item], reader: Membership | None = None) -> dict[int, Item]:
    """Return, by its ID, what each item has become, with the disputes of which `reader` may know."""
    carried = [item.pk for item in listed if item.state == ItemState.CARRIED_OVER]
    successors = list(with_disputes(Item.objects.filter(came_from__in=carried), reader)) if carried else []
    later = latest_of(successors, reader) if successors else {}
    went_to = {item.came_from_id: later[item.pk] for item in successors}
    return {item.pk: went_to.get(item.pk, item) for item in listed}


def first_years(items: Iterable[Item]) -> dict[str, int]:
    """Return, by its code, the year in which each item that was carried over was raised. One query a year back."""
    years: dict[str, int] = {}
    earlier = {item.came_from_id: item.code for item in items if item.came_from_id}
    while earlier:
        rows = Item.objects.filter(pk__in=earlier).values_list("pk", "came_from", "assessment__plan__year")
        years |= {earlier[pk]: year for pk, _before, year in rows}
        earlier = {before: earlier[pk] for pk, before, _year in rows if before}
    return years
