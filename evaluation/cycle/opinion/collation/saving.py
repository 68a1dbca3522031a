"""Carries out one press of a button on the collation screen, with all that was typed there, or nothing."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace

from django.db import transaction
from django.utils.translation import gettext as _

from evaluation.base.roster.models import Membership
from evaluation.cycle.opinion import actions
from evaluation.cycle.opinion.actions import Placing
from evaluation.cycle.opinion.collation.decisions import Collation, Entry, weightiest
from evaluation.cycle.opinion.collation.form import CollationForm, SentGroup, numbers_in, proof_of_reading
from evaluation.cycle.opinion.errors import DifferentDeputies, GroupMissing, NoneTicked, NotChecked, ReasonMissing
from evaluation.cycle.opinion.states import DECIDED, Nature


def _by_nature(entries: Iterable[Entry], *, stand_alone: bool = False) -> list[Placing]:
    """Each becomes what the screen says it is."""
    numbers = defaultdict(list)
    for entry in entries:
        numbers[entry.nature].append(entry.opinion.pk)
    return [Placing(numbers[nature], nature, stand_alone=stand_alone) for nature in numbers]


class Collating:
    """A proposed group is stored when it is accepted, changed, added to or released, and not before."""

    def __init__(self, collation: Collation, form: CollationForm, by: Membership) -> None:
        self.collation, self.form, self.by = collation, form, by
        self.topics = {key: group.topic for key, group in form.groups.items()}
        self.listed_as = {group.key: group.listed_as for group in collation.groups}
        self.group = form.groups.get(form.about)
        self.uses_ticks = form.step in {"move", "new", "alone"} or (
            form.step in {"release", "put_back", "refer", "set_aside", *DECIDED} and not form.about
        )
        # the field that this step takes its words from
        self.note = f"note-{form.about}" if form.about else "note"

    @transaction.atomic
    def run(self) -> str:
        """Return what to tell the user. Raises what the actions raise, and NoneTicked, GroupMissing, ReasonMissing."""
        steps: dict[str, Callable[[], str]] = {
            "release": self._release,
            "release_all": self._release_all,
            "put_back": self._put_back,
            "refer": self._refer,
            "set_aside": self._set_aside,
            "restore": self._restore,
            "move": self._move,
            "new": self._new_group,
            "alone": self._stand_alone,
            "accept": self._accept,
            **dict.fromkeys(DECIDED, self._set_nature),
        }
        if self.uses_ticks and not self.chosen:
            raise NoneTicked
        if self.form.step == "reword" and any(map(self._is_unchecked, self.chosen)):
            raise NotChecked
        for entry in self.collation.entries.values():
            if (text := self.form.wording(entry.opinion.pk)) is not None:
                actions.reword_opinion(opinion=entry.opinion, text=text, by=self.by)
        self._store([group for group in self.form.groups.values() if group.is_changed])
        return steps[self.form.step]() if self.form.step in steps else _("Saved.")

    def _is_unchecked(self, entry: Entry) -> bool:
        return entry.is_held and self.form.wording(entry.opinion.pk) is None

    @property
    def chosen(self) -> list[Entry]:
        """The ticked opinions, or those of the group or the one opinion at which the button stands."""
        if self.uses_ticks:
            return self._entries(self.form.ticked)
        return self._entries(self.group.numbers if self.group else numbers_in(self.form.about))

    @property
    def place(self) -> int | None:
        """The opinion at which the user goes on: the same, or its nearest neighbour if it has gone elsewhere."""
        chosen = {entry.opinion.pk for entry in self.chosen}
        order = self.collation.order
        first = next((at for at, number in enumerate(order) if number in chosen), None)
        if first is None:
            return None
        entry = self.collation.entries[order[first]]
        leaves = self.form.step in {"move", "new", "alone", "refer", "set_aside"}
        leaves |= self.form.step == "reword" and entry.is_held
        neighbours = (number for number in (*order[first:], *reversed(order[:first])) if number not in chosen)
        return next(neighbours, order[first]) if leaves else order[first]

    def _entries(self, numbers: Iterable[int]) -> list[Entry]:
        return [self.collation.entries[number] for number in numbers if number in self.collation.entries]

    def _arrange(self, placings: Sequence[Placing]) -> list[int | None]:
        """Return the topic of each. A group holds opinions about one deputy."""
        homes: list[int | None] = [None] * len(placings)
        placed: set[int] = set()
        for part in self.collation.parts:
            own = {
                at: replace(placing, opinions=numbers)
                for at, placing in enumerate(placings)
                if (numbers := [number for number in placing.opinions if number in part.entries])
            }
            if any(placings[at].title is not None for at in placed.intersection(own)):
                raise DifferentDeputies
            if own:
                topics = actions.arrange_opinions(assessment=part.assessment, placings=[*own.values()], by=self.by)
                for at, topic in zip(own, topics, strict=True):
                    homes[at] = topic
            placed.update(own)
        return homes

    def _placing(self, group: SentGroup, joining: Sequence[Entry] = ()) -> Placing:
        """A problem makes the group that it joins a problem."""
        nature = Nature.PROBLEM if any(entry.nature == Nature.PROBLEM for entry in joining) else group.nature
        numbers = [*group.numbers, *(entry.opinion.pk for entry in joining)]
        return Placing(numbers, nature, group.title, self.topics[group.key], self.listed_as.get(group.key, ""))

    def _store(self, groups: Sequence[SentGroup]) -> None:
        topics = self._arrange([self._placing(group) for group in groups])
        self.topics |= {group.key: topic for group, topic in zip(groups, topics, strict=True)}

    def _as_stored(self, group: SentGroup) -> SentGroup:
        """An untouched group gives way to what a colleague has made of it since the screen was opened."""
        now = next((stored for stored in self.collation.groups if stored.topic and stored.key == group.key), None)
        if now is None:
            return group
        return replace(group, title=now.title, nature=now.nature, numbers=[*{*group.numbers} & {*now.numbers}])

    def _release_all(self) -> str:
        """All that was on the screen; what has come in since has not been read."""
        shown = [*self.form.singles, *(number for group in self.form.groups.values() for number in group.numbers)]
        shown += [entry.opinion.pk for entry in self.collation.held if not self._is_unchecked(entry)]
        clear = {entry.opinion.pk for entry in self._entries(shown) if entry.opinion.is_waiting}
        self._accept([group for group in self.form.groups.values() if clear.isdisjoint(group.numbers)])
        return self._release(self._entries(shown))

    def _accept(self, groups: Sequence[SentGroup] | None = None) -> str:
        """Store the proposed groups of released opinions: the one at which the button stands, or else all."""
        if groups is None:
            groups = [self.group] if self.group else [*self.form.groups.values()]
        proposed = {group.key for group in self.collation.groups if group.awaits_acceptance}
        groups = [group for group in groups if group.key in proposed]
        self._store([self._as_stored(group) for group in groups if not group.is_changed])
        return _("Groups accepted: %(count)s.") % {"count": len(groups)}

    def _release(self, entries: list[Entry] | None = None) -> str:
        asked = [entry for entry in (self.chosen if entries is None else entries) if entry.opinion.is_waiting]
        asked = [entry for entry in asked if self._was_shown(entry)]
        shown = {number: group.nature for group in self.form.groups.values() for number in group.numbers}
        waiting = [entry for entry in asked if shown.get(entry.opinion.pk, entry.nature) != Nature.UNDECIDED]
        numbers = {entry.opinion.pk for entry in waiting}
        groups = [group for group in self.form.groups.values() if numbers.intersection(group.numbers)]
        untouched = [self._placing(self._as_stored(group)) for group in groups if not group.is_changed]
        self._arrange([*untouched, *_by_nature(self._entries(numbers.intersection(self.form.singles)))])
        released = []
        for part in self.collation.parts:
            if opinions := [entry.opinion for entry in waiting if entry.opinion.pk in part.entries]:
                released += actions.release_opinions(assessment=part.assessment, opinions=opinions, by=self.by)
        told = _("Opinions released: %(count)s.") % {"count": len(released)}
        if len(waiting) < len(asked):
            told = _("%(told)s The others wait until you have said what they are.") % {"told": told}
        if len(released) < len(waiting):
            return _("%(told)s Those with marks wait until you have checked them.") % {"told": told}
        return told

    def _was_shown(self, entry: Entry) -> bool:
        """Whether the words that would be released were on the screen, or were typed there."""
        opinion = entry.opinion
        if self.form.wording(opinion.pk) is not None:
            return True
        return proof_of_reading(opinion.pk, opinion.text) in self.form.read

    def _put_back(self) -> str:
        decided = [entry.opinion for entry in self.chosen if not entry.opinion.is_waiting]
        taken_back = [actions.put_back_opinion(opinion=opinion, by=self.by) for opinion in decided]
        if not all(opinion.is_waiting for opinion in taken_back):
            return _("The opinion is open again.")
        return _("Opinions that wait again: %(count)s.") % {"count": len(decided)}

    def _restore(self) -> str:
        for entry in self.chosen:
            actions.restore_opinion(opinion=entry.opinion, by=self.by)
        return _("The original words are back, and wait to be released.")

    def _refer(self) -> str:
        body = self.form.text(self.note)
        for entry in self.chosen:
            actions.refer_opinion(opinion=entry.opinion, body=body, by=self.by)
        return _("Opinions recorded as referred to %(body)s: %(count)s.") % {"body": body, "count": len(self.chosen)}

    def _set_aside(self) -> str:
        if not (reason := self.form.text(self.note)):
            raise ReasonMissing
        for entry in self.chosen:
            actions.set_aside_opinion(opinion=entry.opinion, reason=reason, by=self.by)
        return _("Opinions set aside: %(count)s.") % {"count": len(self.chosen)}

    def _move(self) -> str:
        group = self.group or self.form.groups.get(self.form.text("target"))
        if group is None:
            raise GroupMissing
        self._arrange([self._placing(group, self.chosen)])
        return self._moved(group.title)

    def _new_group(self) -> str:
        numbers, title = [entry.opinion.pk for entry in self.chosen], self.form.text(self.note)
        self._arrange([Placing(numbers, weightiest(entry.nature for entry in self.chosen), title)])
        return self._moved(title)

    def _moved(self, title: str) -> str:
        return _("Opinions moved to “%(title)s”: %(count)s.") % {"title": title, "count": len(self.chosen)}

    def _stand_alone(self) -> str:
        self._arrange(_by_nature(self.chosen, stand_alone=True))
        return _("Opinions taken out of their group: %(count)s.") % {"count": len(self.chosen)}

    def _set_nature(self) -> str:
        """A group is of one nature, so an opinion of another leaves it. A proposed one is proposed anew."""
        nature, numbers = Nature(self.form.step), {entry.opinion.pk for entry in self.chosen}
        leaving = {
            number
            for group in self.form.groups.values()
            if self.topics[group.key] or group.nature != Nature.UNDECIDED
            if group.nature != nature and not numbers.issuperset(group.numbers)
            for number in numbers.intersection(group.numbers)
        }
        retitled = [
            Placing(group.numbers, nature, title, group.topic, listed_as=title)
            for group in self.collation.groups
            if group.topic and numbers.issuperset(group.numbers) and (title := self.collation.title_as(group, nature))
            if group.key not in self.form.groups or not self.form.groups[group.key].is_changed
        ]
        self._arrange([Placing([*numbers - leaving], nature), Placing([*leaving], nature, stand_alone=True), *retitled])
        return _("Opinions marked as “%(nature)s”: %(count)s.") % {"nature": nature.label, "count": len(numbers)}
