"""What one save of the sheet writes for many rows at once."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import replace

from evaluation.base.core.transitions import checked_together
from evaluation.base.roster.models import Membership
from evaluation.cycle.opinion.actions.arranging import Placing
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import built_on, handler, released
from evaluation.cycle.opinion.transitions import ARRANGE, RELEASE
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.result.models import Handover
from evaluation.cycle.result.raised.gathering import Origin, RaisedState
from evaluation.cycle.result.raised.grouping import regrouping
from evaluation.cycle.result.raised.settling import Settlement, arrange, placing_of, release, settle


def _deputies(subjects: Iterable[Assessment | Plan]) -> list[Assessment]:
    return [about for about in subjects if isinstance(about, Assessment)]


class Batch:
    """Collects the kinds, topics and releases of opinions, and writes those about each deputy together."""

    def __init__(self, plan: Plan, by: Membership) -> None:
        self.plan, self.by = plan, by
        self._placed: dict[Assessment | Plan, dict[Placing, list[int]]] = defaultdict(lambda: defaultdict(list))
        self._to_release: dict[Assessment | Plan, list[Opinion]] = defaultdict(list)
        self._passed_on: set[int] = set()  # the IDs of the opinions that this save passes on
        self._sorted_anew: set[int] = set()  # and of those that were passed on before, and get another kind or topic

    def settle(self, about: Assessment | None, origin: Origin, settlement: Settlement) -> None:
        """Settle it now, or with the others if it is an opinion that keeps its words and is not taken back."""
        if not isinstance(origin, Opinion):
            settle(assessment=about, origin=origin, settlement=settlement, by=self.by)
            return
        is_passed_on, placing = settlement.state == RaisedState.PASSED_ON, placing_of(origin, settlement)
        was_passed_on = origin.is_released
        if is_passed_on and (placing or not was_passed_on):
            (self._sorted_anew if was_passed_on else self._passed_on).add(origin.pk)
        is_read = origin.is_waiting and (is_passed_on or settlement.state == RaisedState.WAITING)
        if settlement.wording or not (is_read or (was_passed_on and is_passed_on)):
            settle(assessment=about, origin=origin, settlement=settlement, by=self.by)
            return
        if placing:
            self._placed[about or self.plan][replace(placing, opinions=())].append(origin.pk)
        if is_passed_on and not was_passed_on:
            self._to_release[about or self.plan].append(origin)

    def regroup(self, opinions: Iterable[Opinion]) -> None:
        """Note opinions that have come to other deputies, where they may join a group."""
        self._passed_on.update(opinion.pk for opinion in opinions if opinion.topic_id is None)

    def write(self) -> None:
        with checked_together(ARRANGE, self.by, _deputies(self._placed)):
            for about, placed in self._placed.items():
                arrange(about, [replace(placing, opinions=numbers) for placing, numbers in placed.items()], self.by)
        with checked_together(RELEASE, self.by, _deputies(self._to_release)):
            for about, opinions in self._to_release.items():
                release(about, opinions, self.by)
        self._group()

    def _group(self) -> None:
        """Group by topic what was passed on. What a letter has given, or an item rests on, stays as it is."""
        changed = self._passed_on | self._sorted_anew
        subjects = Opinion.objects.filter(pk__in=changed).values("assessment")
        standing = released().filter(handler(self.by), assessment__in=subjects)
        by_subject: dict[Assessment, list[Opinion]] = defaultdict(list)
        for opinion in standing.select_related("topic", "assessment") if changed else ():
            if opinion.assessment and (opinion.label or opinion.topic):
                by_subject[opinion.assessment].append(opinion)
        if not by_subject:
            return
        given = Handover.objects.filter(result__assessment__in=list(by_subject)).values("result__assessment")
        told = set(standing.filter(assessment__in=given).values_list("pk", flat=True)) - self._passed_on
        fixed = told | built_on(standing)
        for about, opinions in by_subject.items():
            if placings := list(regrouping(opinions, changed, fixed)):
                arrange(about, placings, self.by)
