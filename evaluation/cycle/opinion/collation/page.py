"""What the collation screen shows. A row is worked out here, as a template would be slow for hundreds."""

from collections.abc import Iterable
from typing import NamedTuple

from django import forms
from django.http import QueryDict
from django.utils.html import escape
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from documents.forms.seen import decides_on
from evaluation.base.core.templatetags.marks import highlighted
from evaluation.cycle.opinion.collation.decisions import Collation, Entry, Group, JointCollation
from evaluation.cycle.opinion.collation.form import fingerprint, proof_of_reading
from evaluation.cycle.opinion.queries import ARCHIVED, TO_CARRY, put_off_in_archive
from evaluation.cycle.opinion.states import DECIDED, Nature, OpinionState
from evaluation.cycle.plan.states import Participation, PlanState

MOST_EDITORS = 20  # open at once; further marked opinions move up as these are checked
WHY_MARKED = {
    "name": pgettext_lazy("marked", "a name"),
    "number": pgettext_lazy("marked", "a number"),
    "address": pgettext_lazy("marked", "an address"),
    "health": pgettext_lazy("marked", "an illness"),
    "description": pgettext_lazy("marked", "may tell who wrote it"),
    "introduction": pgettext_lazy("marked", "may tell who wrote it"),
    "accusation": pgettext_lazy("marked", "may be an accusation"),
    "abuse": pgettext_lazy("marked", "may be abusive"),
    "advertisement": pgettext_lazy("marked", "may be an advertisement"),
    "spam": pgettext_lazy("marked", "a link, repeated signs or no words"),
}
_UNRELATED = gettext_lazy("It does not concern the deputy's work.")
REASONS = {"abuse": gettext_lazy("It is abusive."), "advertisement": _UNRELATED, "spam": _UNRELATED}


class Editor(NamedTuple):
    wording: str
    shown: str
    note: str
    original: str
    is_masked: bool = False  # the wording is only proposed
    stands: bool = False


class OpinionLine(NamedTuple):
    number: str
    words: str
    labels: str
    is_waiting: bool
    is_ticked: bool
    has_focus: bool
    editor: Editor | None
    is_undecided: bool = False  # and in no group, so that it has the buttons itself


class GroupCard(NamedTuple):
    key: str
    title: str
    nature: str
    members: str
    shown: str
    is_proposed: bool
    is_ticked: bool
    waiting: int
    lines: list[OpinionLine]
    awaits_acceptance: bool = False


class DeputySection(NamedTuple):
    """`name` is empty on the screen of one deputy."""

    name: str
    groups: list[GroupCard]
    singles: list[OpinionLine]


class StoredTexts(forms.Form):
    """The wordings and titles that the screen can change, under the names of its controls."""

    merges_hidden_fields = True

    def __init__(self, collation: Collation) -> None:
        super().__init__()
        self.to_release = forms.Form()
        for number, entry in collation.entries.items():
            if entry.opinion.is_waiting:
                decides_on(
                    self.to_release, entry.wording or entry.opinion.text, entry.opinion.text, entry.wording, key=number
                )
            self.fields[f"wording-{number}"] = forms.Field(
                label=_("Wording that the deputy can read"), initial=entry.wording
            )
            self._add_fingerprint(number, entry.wording)
        for group in collation.groups:
            self.fields[f"title-{group.key}"] = forms.Field(label=_("Title"), initial=group.title)
            self.fields[f"nature-{group.key}"] = forms.ChoiceField(
                label=_("Kind of opinion"), choices=Nature.choices, initial=group.nature.value
            )
            self._add_fingerprint(group.key, group.title, group.nature.value)

    def _add_fingerprint(self, key: object, *texts: str) -> None:
        self.fields[f"shown-{key}"] = forms.Field(widget=forms.HiddenInput, initial=fingerprint(*texts))


class CollationPage:
    """`typed` is what came back with the form and was not used; `place` and `editing` are numbers of opinions."""

    def __init__(self, collation: Collation, typed: QueryDict, place: int | None, editing: int | None) -> None:
        self.assessment, self.typed, self._place = collation.assessment, typed, place
        self._ticked = set(typed.getlist("ticked"))
        self._editing = {editing, *(entry.opinion.pk for entry in collation.held[:MOST_EDITORS])}
        self._words = {value: str(label) for value, label in (*OpinionState.choices, *Nature.choices)}
        self.natures = [(nature.value, self._words[nature]) for nature in DECIDED]
        self.is_joint = isinstance(collation, JointCollation)
        self._names = {part.assessment.pk: part.assessment.subject.name * self.is_joint for part in collation.parts}
        self.held = [self._line(entry, [self._name(entry), *self._why_marked(entry)]) for entry in collation.held]
        self.sections = [self._section(part) for part in collation.parts if part.groups or part.singles]
        self.groups = [card for section in self.sections for card in section.groups]
        self.unaccepted = sum(card.awaits_acceptance for card in self.groups)
        self.singles = [line for section in self.sections for line in section.singles]
        self.put_away = [
            self._line(entry, [self._name(entry), entry.opinion.state_reason]) for entry in collation.put_away
        ]
        self.read = ",".join(
            proof_of_reading(number, entry.opinion.text) for number, entry in collation.entries.items()
        )
        self.late = self._late(collation)
        unheld = [*(entry for group in collation.groups for entry in group.entries), *collation.singles]
        self.undecided = [str(entry.opinion.pk) for entry in unheld if entry.is_undecided]
        self.clear = sum(card.waiting for card in self.groups if card.nature != Nature.UNDECIDED)
        self.clear += sum(line.is_waiting and not line.is_undecided for line in self.singles)
        self.released = sum(not entry.opinion.is_waiting for entry in unheld)
        self.is_flooded = any(
            entry.opinion.is_waiting and entry.opinion.state_reason == "flood" for entry in collation.entries.values()
        )

    @property
    def single_numbers(self) -> str:
        return ",".join(line.number for line in self.singles)

    def _name(self, entry: Entry) -> str:
        return self._names[entry.opinion.assessment_id]

    def _section(self, part: Collation) -> DeputySection:
        singles = [
            self._line(entry, [self._words[entry.nature]])._replace(is_undecided=entry.is_undecided)
            for entry in part.singles
        ]
        return DeputySection(self._names[part.assessment.pk], [self._card(group) for group in part.groups], singles)

    def _put_off(self) -> set[int]:
        """Return the numbers of the released criticism that can be settled although the year is sealed."""
        if self.assessment.plan.state not in ARCHIVED:
            return set()
        return set(self.assessment.opinions.filter(put_off_in_archive()).values_list("pk", flat=True))

    def _late(self, collation: Collation) -> list[OpinionLine]:
        """What can still be answered in a sealed year, or about a deputy who has left the list."""
        state, has_left = self.assessment.plan.state, self.assessment.participation != Participation.ACTIVE
        if state not in ARCHIVED and not (has_left and state == PlanState.RUNNING):
            return []
        carried = self.assessment.opinions.filter(TO_CARRY) if state == PlanState.RUNNING else ()
        waiting = [each for each in collation.entries.values() if each.opinion.is_waiting or each.opinion in carried]
        lines = (self._line(entry)._replace(editor=self._editor(entry), is_waiting=True) for entry in waiting)
        put_off = self._put_off()
        sealed = (self._sealed_line(entry) for pk, entry in collation.entries.items() if pk in put_off)
        return [*lines, *sealed, *self.put_away]

    def _sealed_line(self, entry: Entry) -> OpinionLine:
        """Return the line of released criticism that can be referred or set aside, or that has been."""
        if entry.opinion.later_state:
            return self._line(entry, [self._words[entry.opinion.later_state], entry.opinion.state_reason])
        editor = self._editor(entry)._replace(note=self.typed.get(f"note-{entry.opinion.pk}", ""))
        return self._line(entry)._replace(editor=editor, is_waiting=True)

    def _card(self, group: Group) -> GroupCard:
        members, key = ",".join(map(str, group.numbers)), group.key
        return GroupCard(
            key,
            title=self.typed.get(f"title-{key}", group.title),
            nature=self.typed.get(f"nature-{key}", group.nature.value),
            members=members,
            shown=fingerprint(group.title, group.nature.value),
            is_proposed=group.topic is None,
            is_ticked=members in self._ticked and len(group.entries) > 1,
            waiting=sum(entry.opinion.is_waiting for entry in group.entries),
            lines=[self._line(entry) for entry in group.entries],
            awaits_acceptance=group.awaits_acceptance,
        )

    def _line(self, entry: Entry, labels: Iterable[str] = ()) -> OpinionLine:
        opinion, number = entry.opinion, str(entry.opinion.pk)
        state = [] if opinion.is_waiting else [self._words[opinion.state]]
        reworded = [_("reworded")] if opinion.original else []
        is_edited = opinion.pk in self._editing or f"wording-{number}" in self.typed
        return OpinionLine(
            number,
            words=highlighted(opinion.text, entry.marking.marks) if entry.marking else escape(opinion.text),
            labels=" · ".join(filter(None, [*state, *labels, *reworded])),
            is_waiting=opinion.is_waiting,
            is_ticked=number in self._ticked,
            has_focus=opinion.pk == self._place,
            editor=self._editor(entry) if is_edited else None,
        )

    def _editor(self, entry: Entry) -> Editor:
        """An accusation gets no reason for setting it aside, however rudely it is worded."""
        number, doubts = entry.opinion.pk, entry.marking.doubts if entry.marking else ()
        reason = (
            "" if "accusation" in doubts else next((str(REASONS[doubt]) for doubt in doubts if doubt in REASONS), "")
        )
        return Editor(
            wording=self.typed.get(f"wording-{number}", entry.wording),
            shown=fingerprint(entry.wording),
            note=self.typed.get(f"note-{number}", reason),
            original=entry.opinion.original,
            is_masked=entry.is_held,
            stands=f"stands-{number}" in self.typed,
        )

    def _why_marked(self, entry: Entry) -> list[str]:
        kinds = [*entry.marking.doubts, *(mark.kind for mark in entry.marking.marks)] if entry.marking else []
        return list(dict.fromkeys(str(WHY_MARKED[kind]) for kind in kinds))
