"""Groups the opinions about one deputy that have the same kind and topic, so that they are one line in papers.

A group keeps the title under which it was passed on, whatever topic its opinions are given later.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence

from evaluation.cycle.opinion.actions.arranging import Placing
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.states import Nature


def regrouping(released: Sequence[Opinion], changed: Collection[int], fixed: Collection[int]) -> Iterator[Placing]:
    """Yield the placings by which the `changed` ones among a deputy's `released` opinions follow their topics.

    Those in `fixed` stay where they are: a letter or an item rests on them. Public matters form no groups.
    """
    strays = {opinion.pk for opinion in _strays(released, changed) if opinion.pk not in fixed}
    groups = {
        (opinion.label or opinion.topic.title, opinion.nature): opinion.topic
        for opinion in released
        if opinion.topic and opinion.pk not in strays
    }
    loose: dict[tuple[str, Nature], list[int]] = defaultdict(list)
    for opinion in released:
        if opinion.pk in strays or not (opinion.topic or opinion.pk in fixed):
            loose[opinion.label, opinion.nature].append(opinion.pk)
    for (label, nature), numbers in loose.items():
        group = groups.get((label, nature))
        may_group = label and nature != Nature.PUBLIC and any(number in changed for number in numbers)
        if may_group and group:
            yield Placing(numbers, Nature.UNDECIDED, group.title, group.pk)
        elif may_group and len(numbers) > 1:
            yield Placing(numbers, Nature.UNDECIDED, label)
        elif leaving := [number for number in numbers if number in strays]:
            yield Placing(leaving, Nature.UNDECIDED, stand_alone=True)


def _strays(released: Sequence[Opinion], changed: Collection[int]) -> Iterator[Opinion]:
    """Yield the changed opinions whose topic differs from the rest of their group, and which have their own wording."""
    labels: dict[int, str] = {}
    for opinion in sorted(released, key=lambda opinion: opinion.pk in changed):
        if opinion.topic_id is None:
            continue
        label_of_group = labels.setdefault(opinion.topic_id, opinion.label)
        if opinion.pk in changed and opinion.label != label_of_group and opinion.shows_wording:
            yield opinion
