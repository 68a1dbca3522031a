"""A row of the sheet of what was raised: a new thing, or a stored one."""

import re
from functools import cached_property
from typing import TYPE_CHECKING, Any, ClassVar

from django import forms
from django.template.loader import render_to_string
from django.utils import timezone
from django.utils.html import format_html
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from documents.forms.fields import ReasonField
from documents.statements.headings import POINT_NUMBER
from evaluation.base.core.free_text.submissions import LONGEST
from evaluation.base.core.templatetags.marks import highlighted
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.actions.run_sheet import add_remark, change_remark
from evaluation.cycle.meeting.models import Remark
from evaluation.cycle.meeting.states import RemarkKind
from evaluation.cycle.opinion import actions
from evaluation.cycle.opinion.collation.form import fingerprint
from evaluation.cycle.opinion.collation.page import WHY_MARKED
from evaluation.cycle.opinion.marking import Marking
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.rules import LONGEST_CELL, NO_OPINION, says_nothing
from evaluation.cycle.opinion.sheets.columns import CHANNELS, NATURE, OPINIONS
from evaluation.cycle.opinion.states import DECIDED, NATURE_WORDS, Channel, Nature
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.sheets.cells import ChoiceCell, DayCell, SubjectCell, TextCell
from evaluation.cycle.plan.sheets.forms import SheetRow
from evaluation.cycle.result.errors import NoBallotComments, NotHeard
from evaluation.cycle.result.models import VoterRemark
from evaluation.cycle.result.raised.comments import takes_comments
from evaluation.cycle.result.raised.gathering import BALLOT, SOURCES, Origin, Raised, RaisedState
from evaluation.cycle.result.raised.settling import Settlement, apply_settlement, settle, split_raised
from evaluation.cycle.result.remark_wording import LONGEST_REMARK

if TYPE_CHECKING:
    from evaluation.cycle.result.raised.sheet import OpinionSheet

WAITING, PASSED_ON, REFERRED, SET_ASIDE = RaisedState
IN_THE_HALL = (RemarkKind.COMMENT, RemarkKind.QUESTION)
_SOURCE_WORDS = {
    **CHANNELS,
    **dict.fromkeys(("会上", "评议", "评议意见", "现场"), RemarkKind.COMMENT),
    "提问": RemarkKind.QUESTION,
    **dict.fromkeys(("票面", "票面意见", "选票"), BALLOT),
}
_OUTCOMES = [
    (PASSED_ON, pgettext_lazy("opinion", "Release")),
    (WAITING, WAITING.label),
    (REFERRED, pgettext_lazy("opinion", "Refer")),
    (SET_ASIDE, SET_ASIDE.label),
]
_OUTCOME_WORDS = {"通过": PASSED_ON, "转告": PASSED_ON, "转办": REFERRED, "不转告": SET_ASIDE}
# The number of a part. 三、四组 has none, and 2、3.5米 has one.
_FIRSTLY = re.compile(rf"^(?!.、[一二三四五六七八九十])(?:{POINT_NUMBER.pattern}|\d、(?=\d+\.\d))[，：、]?(?=.)")
_SPLIT = re.compile(r"[，,、；;]?\s*[|｜]\s*[，,、；;]?")


def ask_about(row: SheetRow, marking: Marking, *, is_known: bool = False) -> None:
    """Send the row back once, with its marks and a wording. What was shown holds only for these very words.

    The wording is only proposed: the row `is_held` until it is changed, or ticked as one that can stand.
    """
    typed = row.cleaned_data
    shown = _as_shown(typed["about"], typed["text"], is_known=is_known)
    was_shown = row.data.get(row.add_prefix("shown")) == shown
    sent = row.data.get(row.add_prefix("wording"), "").replace("\0", "").strip()
    wording = sent if was_shown else marking.wording
    stands = was_shown and row.add_prefix("looked") in row.data
    is_as_proposed = wording.split() == marking.wording.split()
    typed["is_held"] = bool(marking) and (not wording or (is_as_proposed and not stands))
    typed["wording"] = wording if marking and not typed["is_held"] else ""
    row.below = _note(row, typed["text"], marking, shown, is_known=is_known, wording=wording, stands=stands)
    if not was_shown:
        row.add_error(None, _("Check this opinion, then save again."))


def _as_shown(about: Assessment, text: str, *, is_known: bool = False) -> str:
    """Return the proof that a page showed these words. No field carries it, so no merge of a stale page adds it."""
    return fingerprint(str(about.pk), str(is_known), text)


def _note(row: SheetRow, text: str, marking: Marking, shown: str, **facts: object) -> str:
    kinds = [*marking.doubts, *(mark.kind for mark in marking.marks)]
    reasons = list(dict.fromkeys(str(WHY_MARKED[kind]) for kind in kinds))
    marks = {"prefix": row.prefix, "shown": shown, "words": highlighted(text, marking.marks), "reasons": reasons}
    return render_to_string("result/raised_note.html", marks | facts)


def present_words(origin: Origin) -> str:
    """Return the words that are passed on, or would be."""
    return origin.wording or origin.text if isinstance(origin, Remark) else origin.text


def _listed_as(origin: Origin) -> list[str]:
    return [item.code for item in origin.items.all() if item.is_open]


class OpinionSheetRow(SheetRow):
    """Saving a row passes it on, once it has a nature. One with marks comes back first, with a note under it."""

    item: Raised | None
    sheet: "OpinionSheet"
    identified_by = ("text",)
    may_repeat = True
    headings: ClassVar = {**OPINIONS.by_key, "nature": NATURE}
    about = SubjectCell()
    text = TextCell(label=_("Opinion"), longest=LONGEST_CELL)
    nature = ChoiceCell(
        label=_("Kind of opinion"),
        choices=[(nature.value, nature.label) for nature in DECIDED],
        synonyms=NATURE_WORDS,
        required=False,
    )
    channel = ChoiceCell(label=_("Source"), synonyms=_SOURCE_WORDS)
    day = DayCell(label=_("Date"), required=False)
    place = forms.CharField(label=_("Place"), required=False, max_length=80)
    speaker = forms.CharField(label=_("Speaker"), required=False, max_length=60)
    answer = TextCell(label=_("Answer"), required=False)
    outcome = ChoiceCell(
        label=pgettext_lazy("outcome", "Handling"), choices=_OUTCOMES, synonyms=_OUTCOME_WORDS, required=False
    )
    reason = ReasonField(label=_("Reason, or receiving body"), required=False)

    def prepare(self) -> None:
        if self.item is None:
            return
        raised, origin = self.item, self.item.origin
        about, text = self.sheet.subjects[raised.assessment_id], present_words(origin)
        self.initial.update(about=about, text=text, channel=raised.source, reason=raised.reason)
        self.initial.update(nature=raised.nature if raised.nature in DECIDED else "")
        self.initial.update(outcome="" if raised.state == WAITING else raised.state)
        self._prepare_source(origin)
        for field in self.fields.values():
            field.widget.attrs["placeholder"] = ""
        if raised.state == WAITING:
            self.fields["outcome"].widget.attrs["placeholder"] = WAITING.label
        if raised.nature not in DECIDED and "nature" in self.fields:
            self.fields["nature"].widget.attrs["placeholder"] = Nature.UNDECIDED.label
        raw_words = origin.text if isinstance(origin, Remark) else origin.own_words
        stored = {"raw_words": raw_words if raw_words != text else "", "title": raised.wording != text and raised.title}
        if raised.state == WAITING or self._marking:
            marking = self._marking or Marking((), (), text)
            self.below = _note(self, text, marking, _as_shown(about, text), wording=marking.wording, **stored)
        elif any(stored.values()):
            self.below = render_to_string("result/raised_note.html", stored)
        if about.subject.name != about.subject.plain_name:  # the cell cuts off what tells namesakes apart
            self.below = format_html('<p class="soft">{}</p>{}', about.subject.name, self.below)

    @cached_property
    def name(self) -> str:
        """Return the deputy of a stored row, by which a refusal and a screen reader name it."""
        return self.sheet.subjects[self.item.assessment_id].subject.name if self.item else ""

    def _prepare_source(self, origin: Origin) -> None:
        """Leave the cells that this source has. What a voter sent keeps its source and its day."""
        own: dict[str, object] = {}
        source: Any = self.fields["channel"]
        if isinstance(origin, Remark) and origin.kind in IN_THE_HALL:
            own = {"speaker": origin.raised_by, "answer": origin.answer}
            source.choices = [(kind, SOURCES[kind]) for kind in IN_THE_HALL]
        elif isinstance(origin, Opinion) and origin.channel != Channel.WEB:
            own = {"day": origin.heard_on, "place": origin.place}
            source.choices = list({**dict(self.sheet.channels), origin.channel: SOURCES[origin.channel]}.items())
        else:
            self.show(channel=SOURCES[self.initial["channel"]])
        self.initial.update(own)
        self.show(**{name: "" for name in ("day", "place", "speaker", "answer") if name not in own})

    @cached_property
    def _marking(self) -> Marking | None:
        """What is marked in a stored thing that nobody has looked at."""
        raised = self.item
        if raised is None or raised.is_passed_on or getattr(raised.origin, "is_checked", False):
            return None
        return self.sheet.markers[self.initial["about"]](self.initial["text"]) or None

    @cached_property
    def is_filled(self) -> bool:
        """A waiting row counts once its wording is checked, or the sheet says that all of them were read."""
        is_entered = super().is_filled
        if is_entered or self.item is None:
            return is_entered
        if self.data.get(self.add_prefix("shown")) != _as_shown(self.initial["about"], self.initial["text"]):
            return False
        if marking := self._marking:
            wording = self.data.get(self.add_prefix("wording"), marking.wording)
            return self.add_prefix("looked") in self.data or wording.split() != marking.wording.split()
        return self.item.state == WAITING and "passes_all" in self.data

    def clean(self) -> dict[str, Any]:
        """A stored row takes no value from the sheet."""
        typed = self.cleaned_data if self.item else super().clean()
        if not self.item:
            self._check_new(typed)
            for name in {"day", "place"} - self.fields.keys():
                typed[name] = self.sheet.cleaned_data.get(name)
        if not self.sheet.asks_for_kinds:
            typed["nature"] = self.initial.get("nature") or Nature.OTHER
        about, text = typed.get("about"), typed.get("text")
        if not (about and text):
            return typed
        text, *typed["parts"] = [part.strip() for part in _SPLIT.split(text) if part.strip()] or [text]
        if typed["parts"]:
            text, *typed["parts"] = [_FIRSTLY.sub("", part) for part in (text, *typed["parts"])]
        is_changed = bool({"about", "text"} & set(self.changed_data))
        if typed["parts"] and self.item and "text" not in self.changed_data:
            text, typed["parts"] = typed["text"], []
        typed["text"] = text
        is_known = not self.item and self.sheet.is_known(about, typed.get("channel"), typed.get("day"), text)
        if (is_changed or self._marking) and typed.get("outcome") not in {REFERRED, SET_ASIDE}:
            marking = self.sheet.markers[about](text)
            if marking or is_known:
                ask_about(self, marking, is_known=is_known)
        return typed

    def _check_new(self, typed: dict[str, Any]) -> None:
        """Nothing that was typed is dropped without a word."""
        source = typed.get("channel")
        if not source:
            return
        foreign = ("day", "place") if source in IN_THE_HALL else ("speaker", "answer")
        for name in ("day", "place", "speaker", "answer") if source == BALLOT else foreign:
            if name in self.fields and name not in self.errors and self[name].data:
                self.add_error(name, _("This source has no such detail. Empty the cell."))
        longest = LONGEST_REMARK if source == BALLOT else LONGEST
        if len(typed.get("text", "")) > longest:
            self.add_error("text", _("This is too long. The most is %(longest)s characters.") % {"longest": longest})

    def _settlement(self) -> Settlement:
        """Without a nature it waits: only the office can tell praise from a problem, also in each part of a new row."""
        typed = self.cleaned_data
        if not (self.item or typed.get("outcome")) and says_nothing(typed["text"]):
            return Settlement(SET_ASIDE, reason=NO_OPINION)
        state = RaisedState(typed.get("outcome") or PASSED_ON)
        nature = "" if typed["parts"] and not self.item else typed["nature"]
        if state == PASSED_ON and (typed.get("is_held") or not nature):
            state = WAITING
        is_retyped = self.item and "text" in self.changed_data and not typed.get("is_held")
        wording = typed.get("wording") or (typed["text"] if is_retyped else "")
        return Settlement(state, nature, wording, typed.get("reason", ""), typed["about"])

    def save(self, by: Membership) -> None:
        """It has its own day, so it needs no recording."""
        typed, settlement = self.cleaned_data, self._settlement()
        if self.item:
            about, origin = self.initial["about"], self.item.origin
            if typed["parts"]:
                split_raised(assessment=about, origin=origin, parts=typed["parts"], by=by)
            self._correct(origin, by)
            settle(assessment=about, origin=origin, settlement=settlement, by=by)
            if settlement.state in {REFERRED, SET_ASIDE}:
                self.sheet.still_listed += bool(_listed_as(origin))
            elif self.item.is_problem and settlement.nature in {Nature.PRAISE, Nature.OTHER}:
                self.sheet.no_longer_problems |= dict.fromkeys(_listed_as(origin), settlement.wording or typed["text"])
        else:
            self._add(typed, settlement, by)
        self.sheet.released += settlement.state == PASSED_ON and not (self.item and self.item.is_passed_on)
        self.sheet.left_waiting += (settlement.state == WAITING) + len(typed["parts"])

    def _correct(self, origin: Origin, by: Membership) -> None:
        """Put right the details of its source. A slip in the minutes is mended there, unless it has another wording."""
        typed, changed = self.cleaned_data, set(self.changed_data)
        if isinstance(origin, Remark) and changed & {"text", "channel", "speaker", "answer"}:
            change_remark(
                remark=origin,
                text=origin.text if origin.wording else typed["text"],
                answer=typed.get("answer", origin.answer),
                is_problem=origin.is_problem,
                raised_by=typed.get("speaker"),
                kind=typed.get("channel", ""),
                by=by,
            )
        elif isinstance(origin, Opinion) and changed & {"channel", "day", "place"}:
            details = {"channel": typed["channel"], "heard_on": typed.get("day"), "place": typed.get("place")}
            actions.correct_opinion(opinion=origin, by=by, **details)
        if typed.get("is_held") and "text" in changed and (not isinstance(origin, Remark) or origin.wording):
            raise forms.ValidationError(_("Change the wording under this row, or tick the box there."))

    def _add(self, typed: dict[str, Any], settlement: Settlement, by: Membership) -> None:
        if typed["channel"] in IN_THE_HALL:
            remark = self._add_remark(typed, by)
            if typed["parts"]:
                split_raised(assessment=typed["about"], origin=remark, parts=typed["parts"], by=by)
            settle(assessment=typed["about"], origin=remark, settlement=settlement, by=by)
            return
        for text, settled in ((typed["text"], settlement), *((part, Settlement(WAITING)) for part in typed["parts"])):
            if typed["channel"] == BALLOT:
                self._add_comment(typed | {"text": text}, settled)
            else:
                self._add_opinion(typed | {"text": text}, settled, by)

    def _add_opinion(self, typed: dict[str, Any], settlement: Settlement, by: Membership) -> None:
        """The sheet releases all of a deputy at once, which is much faster."""
        about = typed["about"]
        opinion = actions.add_opinion(
            assessment=about,
            channel=typed["channel"],
            heard_on=typed.get("day") or timezone.localdate(),
            text=typed["text"],
            place=typed.get("place") or "",
            nature=settlement.nature,
            by=by,
        )
        if opinion.heard_on == timezone.localdate() and not ("day" in self.fields and self["day"].data):
            self.sheet.heard_today.append(opinion)
        if settlement.state != PASSED_ON or settlement.wording or not opinion.is_waiting:
            settle(assessment=about, origin=opinion, settlement=settlement, by=by)
        else:
            self.sheet.decided[about].append(opinion)

    def _add_remark(self, typed: dict[str, Any], by: Membership) -> Remark:
        about = typed["about"]
        if about.pk not in self.sheet.turns:
            raise NotHeard(name=about.subject.name)
        said = {"text": typed["text"], "raised_by": typed.get("speaker", ""), "answer": typed.get("answer", "")}
        return add_remark(agenda_item=self.sheet.turns[about.pk], kind=typed["channel"], by=by, **said)

    def _add_comment(self, typed: dict[str, Any], settlement: Settlement) -> None:
        """The sheet stores all of a deputy at once, so that the order of typing is kept nowhere."""
        about = typed["about"]
        if not takes_comments(about):
            raise NoBallotComments(least=rules_of(about.plan).smallest_group)
        comment = VoterRemark(text=typed["text"])
        apply_settlement(comment, settlement)
        self.sheet.comments[about].append(comment)
