"""The boxes beside a paper: those that all papers share, and the paper's own."""

from dataclasses import dataclass
from typing import Any, cast

from django import forms
from django.db import transaction
from django.utils.html import format_html
from django.utils.translation import gettext as _

from documents.facts import Paper, Round
from documents.forms.limits import LongTextField
from documents.statements.substance import examples, with_quotations
from evaluation.base.core.texts import bare
from evaluation.base.core.transitions import allowed
from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.actions.wording import type_sections, type_substance
from evaluation.cycle.archive.catalogue import find
from evaluation.cycle.archive.filing.substance import (
    EXAMPLE,
    OPINIONS,
    SHORTCOMING,
    TICKED,
    Said,
    Texts,
    cited_from,
    stored_texts,
    what_was_said,
)
from evaluation.cycle.archive.readers import is_evaluated_in
from evaluation.cycle.meeting.actions.run_sheet import add_speech, change_speech, remove_speech
from evaluation.cycle.meeting.models import Meeting, Speech
from evaluation.cycle.meeting.proceedings.course import has_leaders_turn
from evaluation.cycle.meeting.queries import agenda_of
from evaluation.cycle.meeting.states import SpeechKind
from evaluation.cycle.meeting.transitions import ADD_SPEECH
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.report.citing import marked_passages
from evaluation.cycle.report.papers import handed_in
from evaluation.cycle.report.states import MarkKind

LONGEST_LINE = 120  # as the title of a news item
YEARS_STEPS = "years_steps"


def _box(label: object, text: str, *, rows: int = 3, **options: Any) -> LongTextField:
    widget = forms.Textarea(attrs={"rows": rows, "lang": "zh-Hans"})
    return LongTextField(label=label, required=False, initial=text, widget=widget, **options)


def _ticks(label: str, choices: list[tuple[str, str]], ticked: list[str] | None = None) -> forms.Field:
    widget = forms.CheckboxSelectMultiple(attrs={"lang": "zh-Hans"})
    return forms.MultipleChoiceField(label=label, choices=choices, initial=ticked, required=False, widget=widget)


@dataclass(frozen=True, slots=True)
class DeputyBoxes:
    """`chosen`: what the boxes hold, for the line that unfolds them. `report`: its code, if it has a text to mark."""

    name: str
    chosen: str
    fields: list[forms.BoundField]
    report: str

    @property
    def has_errors(self) -> bool:
        return any(field.errors for field in self.fields)


class SectionsForm(forms.Form):
    """A box that is not sent stays as it is. `meeting`: whose shared boxes are shown, if the paper tells them.

    `shared` names those that are on the page, as `Section.repeats` does.
    """

    def __init__(
        self, data: Any, *, plan: Plan, key: str, paper: Paper, meeting: Meeting | None, by: Membership
    ) -> None:
        super().__init__(data)
        self.plan, self.key, self.meeting = plan, key, meeting
        self.shared: set[str] = set()
        self.subjects: list[Assessment] = []
        self.speeches: dict[str, Speech | None] = {}
        self.stored = stored_texts(plan) if paper.tells_substance else {}
        self.shown = dict(self.stored)
        self.with_report: set[int] = set()
        if meeting:
            self.subjects = [item.assessment for item in agenda_of(meeting)]
            self._ask_examples(cast("Round", paper.round))
            self._ask_opinions(meeting)
            self._ask_demands(meeting, by)
        if paper.tells_substance and key != "upward":
            self._ask_next_steps(by)
        self.sections, typed = paper.sections(), dict(paper.typed_sections)
        for section in self.sections:
            text = typed.get(section.key, section.draft)
            label = format_html('<span lang="zh-Hans">{}</span>', section.name)
            size = {"rows": 2, "longest": LONGEST_LINE} if section.is_line else {"rows": 6 if text else 3}
            self.fields[section.key] = _box(label, text, **size)

    def _ask_examples(self, shared: Round) -> None:
        """A box shows marked passages as the papers quote them, so what the clerk edits is what was printed."""
        if not self.plan.is_about_deputies:
            return
        versions = handed_in(self.plan).filter(report__assessment__in=self.subjects)
        self.with_report = set(versions.values_list("report__assessment", flat=True))
        passages = marked_passages(self.plan)
        for about in self.subjects:
            cited = cited_from(about, self.stored, passages)
            texts = {
                EXAMPLE: examples(shared, [cited]) if cited.example_passages else cited.example,
                SHORTCOMING: with_quotations(cited.shortcoming, cited.shortcoming_passages),
            }
            for section, text in texts.items():
                self.shown[about.code, section] = text
                self.fields[f"{section}-{about.code}"] = _box(MarkKind(section).label, text, rows=3 if text else 2)

    def _ask_opinions(self, meeting: Meeting) -> None:
        ticked = self.stored.get((meeting.code, TICKED), "").split()
        said = what_was_said([about.pk for about in self.subjects], [self.plan.pk])
        first: dict[str, Said] = {}
        for row in said:
            if row.key in ticked or bare(row.words) not in first:
                first[bare(row.words)] = row
        if first:
            self.fields[TICKED] = _ticks(_("Main opinions"), [(row.key, row.words) for row in first.values()], ticked)
        label = _("Further main opinions, one a line") if first else _("Main opinions, one a line")
        self.fields[OPINIONS] = _box(label, self.stored.get((meeting.code, OPINIONS), ""), rows=2)
        self.shared.add("opinions")

    def _ask_demands(self, meeting: Meeting, by: Membership) -> None:
        """They are the leader's speech in the minutes, wherever it was typed."""
        speeches = list(meeting.speeches.filter(kind=SpeechKind.LEADERSHIP))
        if not ((speeches or has_leaders_turn(meeting)) and allowed(by, ADD_SPEECH, meeting)):
            return
        self.speeches = {f"demands-{number}": speech for number, speech in enumerate(speeches or [None], 1)}
        for name, speech in self.speeches.items():
            who = (speech and speech.speaker) or meeting.commenting_leader
            label = " · ".join(filter(None, (_("The leader's demands"), who)))
            self.fields[name] = _box(label, speech.text if speech else "")
        self.shared.add("demands")

    def _ask_next_steps(self, by: Membership) -> None:
        """They are a section of the report upward, whose own page has its draft."""
        if not is_evaluated_in(by, self.plan) and find(self.plan, "upward"):
            hint = _("Left empty, each document has its own draft.")
            self.fields[YEARS_STEPS] = _box(
                _("What the office will do next"), self.stored.get(("upward", "next_steps"), ""), help_text=hint
            )
            self.shared.add("next_steps")

    @property
    def deputies(self) -> list[DeputyBoxes]:
        rows = []
        for about in self.subjects:
            chosen = (self.shown.get((about.code, section)) for section in (EXAMPLE, SHORTCOMING))
            fields = [self[name] for name in self.fields if about.code in name]
            report = about.code if about.pk in self.with_report else ""
            if fields:
                rows.append(DeputyBoxes(about.subject.name, " / ".join(filter(None, chosen)), fields, report))
        return rows

    @property
    def shared_boxes(self) -> list[forms.BoundField]:
        return [self[name] for name in (TICKED, OPINIONS, *self.speeches, YEARS_STEPS) if name in self.fields]

    @transaction.atomic
    def save(self, *, by: Membership, **typed: Any) -> None:
        """The paper's own boxes come first: an unchanged one is told by the draft that the page showed."""
        sent, reset = {name: text for name, text in typed.items() if name in self.data}, self.data.get("reset")
        own = {part.key: None if part.key == reset else sent[part.key] for part in self.sections if part.key in sent}
        type_sections(plan=self.plan, key=self.key, texts=own, by=by)
        changed = {name: text for name, text in sent.items() if name in self.changed_data}
        if YEARS_STEPS in changed:
            type_sections(plan=self.plan, key="upward", texts={"next_steps": changed[YEARS_STEPS] or None}, by=by)
        if self.meeting is None:
            return
        if texts := self._changed_substance(self.meeting, sent):
            type_substance(plan=self.plan, meeting=self.meeting, texts=texts, by=by)
        for name in self.speeches.keys() & changed.keys():
            _save_demands(self.meeting, self.speeches[name], changed[name], by)

    def _changed_substance(self, meeting: Meeting, sent: dict[str, Any]) -> Texts:
        texts: Texts = {}
        if OPINIONS in sent:  # no tick is sent as nothing
            texts = {(meeting.code, OPINIONS): sent[OPINIONS], (meeting.code, TICKED): "\n".join(sent.get(TICKED, ()))}
        for about in self.subjects:
            for section in (EXAMPLE, SHORTCOMING):
                if (name := f"{section}-{about.code}") in sent:
                    texts[about.code, section] = sent[name]
        return {place: text for place, text in texts.items() if text != self.shown.get(place, "")}


def _save_demands(meeting: Meeting, speech: Speech | None, text: str, by: Membership) -> None:
    if speech is None:
        add_speech(meeting=meeting, kind=SpeechKind.LEADERSHIP, text=text, by=by)
    elif text or speech.speaker:
        change_speech(speech=speech, kind=speech.kind, speaker=speech.speaker, text=text, by=by)
    else:
        remove_speech(speech=speech, by=by)
