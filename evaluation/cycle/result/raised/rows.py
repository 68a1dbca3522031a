"""A row of the sheet of what was raised: a new thing, or a stored one."""

import re
from collections.abc import Sequence
from dataclasses import replace
from functools import cached_property
from typing import TYPE_CHECKING, Any, ClassVar
from uuid import uuid4

from django import forms
from django.template.loader import render_to_string
from django.utils import timezone
from django.utils.html import format_html
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from documents.forms.fields import ReasonField
from documents.forms.merging import proposed
from documents.forms.seen import decides_on
from documents.statements.headings import POINT_NUMBER
from evaluation.base.core.forms.doubts import tick_for
from evaluation.base.core.free_text.submissions import LONGEST
from evaluation.base.core.templatetags.marks import highlighted, printed_note
from evaluation.base.roster.models import Membership
from evaluation.base.table_reader.cells import squeezed
from evaluation.cycle.meeting.actions.run_sheet import add_remark, change_remark
from evaluation.cycle.meeting.models import Remark
from evaluation.cycle.meeting.states import RemarkKind
from evaluation.cycle.opinion.actions.collecting import Heard
from evaluation.cycle.opinion.actions.correcting import change_subjects, correct_opinion
from evaluation.cycle.opinion.actions.settling import put_back_opinion, restore_opinion
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.rules import LONGEST_CELL, NO_OPINION, doubts_about, says_nothing
from evaluation.cycle.opinion.sheets.columns import CHANNELS, NATURE, OPINIONS
from evaluation.cycle.opinion.states import ANY_PROBLEM, DECIDED, NATURE_WORDS, Channel, Nature
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.sheets.cells import ChoiceCell, DayCell, OpenChoiceCell, OwnTickCell, TextCell
from evaluation.cycle.plan.sheets.forms import SheetRow
from evaluation.cycle.result.errors import NoBallotComments, NotHeard
from evaluation.cycle.result.models import VoterRemark
from evaluation.cycle.result.raised.comments import takes_comments
from evaluation.cycle.result.raised.gathering import BALLOT, NO_SUBJECT, SOURCES, Origin, Raised, RaisedState
from evaluation.cycle.result.raised.settling import Settlement, apply_settlement, split_about_nobody, split_raised
from evaluation.cycle.result.raised.subjects import Subjects, SubjectsCell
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
SHARED = "shared"  # passed on in the words of its topic, and not in its own
PUT_AWAY = [(REFERRED, pgettext_lazy("opinion", "Refer")), (SET_ASIDE, SET_ASIDE.label)]
PUT_AWAY_WORDS = {"转办": REFERRED, "不转告": SET_ASIDE}
_OUTCOMES = [(SHARED, _("Pass on the topic only")), *PUT_AWAY]
_OF_AN_OPINION, _OF_A_REMARK = ("day", "place"), ("speaker", "answer")  # the cells that only these have
# The number of a part. 三、四组 has none, and 2、3.5米 has one.
_FIRSTLY = re.compile(rf"^(?!.、[一二三四五六七八九十])(?:{POINT_NUMBER.pattern}|\d、(?=\d+\.\d))[，：、]?(?=.)")
_SPLIT = re.compile(r"[，,、；;]?\s*[|｜]\s*[，,、；;]?")


def present_words(origin: Origin) -> str:
    """Return the words that are passed on, or would be."""
    return origin.wording or origin.text if isinstance(origin, Remark) else origin.text


def lacks_topic(raised: Raised) -> bool:
    """Return whether it may be proposed a topic: it stands, has none, and the office has not struck one out."""
    is_settled = isinstance(raised.origin, Opinion) and (raised.origin.stands_alone or raised.origin.topic_id)
    return not (raised.topic or raised.is_put_away or is_settled)


def _lacks_kind(raised: Raised) -> bool:
    """A list that calls an opinion a problem does not say whether it is the deputy's own."""
    is_ownerless = raised.origin.is_praise is None or raised.assessment_id == NO_SUBJECT
    return raised.nature == Nature.UNDECIDED or (raised.is_problem and is_ownerless)


def _listed_as(origin: Origin) -> list[str]:
    return [item.code for item in origin.items.all() if item.is_open]


class OpinionSheetRow(SheetRow):
    """A stored row is passed on by its own tick. A new one is passed on if it has a nature and no mark.

    What was said openly in the hall needs no look at its marks. A waiting row shows a proposed kind and topic.
    """

    item: Raised | None
    sheet: OpinionSheet
    proposes_topic = False
    identified_by = ("text",)
    may_repeat = True
    headings: ClassVar = {**OPINIONS.by_key, "nature": NATURE}
    about = SubjectsCell(required=False)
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
    topic = OpenChoiceCell(label=pgettext_lazy("opinion", "Topic"), required=False)
    passes = OwnTickCell(label=_("Read, pass on"), required=False)
    outcome = ChoiceCell(
        label=pgettext_lazy("outcome", "Handling"), choices=_OUTCOMES, synonyms=PUT_AWAY_WORDS, required=False
    )
    reason = ReasonField(label=_("Reason, or receiving body"), required=False)

    def prepare(self) -> None:
        if self.item is None:
            self.show(passes="")
            return
        raised, origin = self.item, self.item.origin
        about, text = self.sheet.subjects_of(raised), present_words(origin)
        is_shared = raised.shares_wording
        self.initial.update(about=about, text=text, channel=raised.source, reason=raised.reason)
        self.initial.update(outcome=SHARED if is_shared else raised.state if raised.is_put_away else "")
        self.initial.update(passes=raised.is_passed_on and not is_shared)
        self.is_unfolded = bool(self.initial["outcome"])
        self._prepare_source(origin)
        self._prepare_sorting(raised, text)
        for field in self.fields.values():
            field.widget.attrs["placeholder"] = ""
        if isinstance(origin, Remark) and raised.state != WAITING:
            self.show(passes="")
        elif not self.initial["passes"]:
            decides_on(self, self.name, self.name, text)  # a tick holds only for the words that were shown
            self.fields["passes"].widget.attrs["data-moves-on"] = "yes"
        self._note(about, origin, text)

    def _prepare_sorting(self, raised: Raised, text: str) -> None:
        """Fill in the kind and the topic, as they were stated or else as they are proposed."""
        nature, has_subject = raised.nature, raised.assessment_id != NO_SUBJECT
        self.initial.update(nature=nature if nature in DECIDED else "", topic=raised.topic or raised.title)
        if raised.state == WAITING and _lacks_kind(raised):
            nature = self.sheet.proposer.nature_of(text, has_subject=has_subject, names_problem=raised.is_problem)
            self.initial["nature"] = proposed(nature.value)
        self.proposes_topic = lacks_topic(raised) and (raised.state == WAITING or self.sheet.proposes_for_all)
        if self.proposes_topic:
            self.initial["topic"] = proposed(self.sheet.proposer.topic_of(text, nature, has_subject=has_subject))

    def _note(self, about: Subjects, origin: Origin, text: str) -> None:
        """Put under the row its marks while it waits, its masked form, and the voter's own words if it has others."""
        raw_words = origin.text if isinstance(origin, Remark) else origin.own_words
        facts: dict[str, object] = {"raw_words": raw_words if raw_words != text else "", "printed": printed_note(text)}
        if self.item and self.item.state == WAITING and (marking := self.sheet.marker_of(about)(text)):
            facts |= {"words": highlighted(text, marking.marks), "reasons": marking.reasons, "prefix": self.prefix}
            self.fields["passes"].widget.attrs["aria-describedby"] = f"{self.prefix}-words"
            self.is_unfolded = self.is_unfolded or "accusation" in marking.doubts  # which shows the way to refer it
        if (single := about.single) and single.subject.name != single.subject.plain_name:
            facts["namesake"] = single.subject.name  # the cell cuts off what tells namesakes apart
        if any(facts.values()):
            self.below = render_to_string("result/raised_note.html", facts)

    @cached_property
    def name(self) -> str:
        """Return whom a stored row is about, by which a refusal and a screen reader name it."""
        return str(self.sheet.subjects_of(self.item)) if self.item else ""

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
    def is_filled(self) -> bool:
        """Where the clerk has asked for topics, saving accepts those that she left in rows that were passed on."""
        is_accepted = bool(self.proposes_topic and self.item and self.item.is_passed_on and self["topic"].data)
        return super().is_filled or is_accepted

    def clean(self) -> dict[str, Any]:
        """A stored row takes no value from the sheet. A row without a name is about nobody."""
        typed = self.cleaned_data if self.item else super().clean()
        if not self.item:
            self._check_new(typed)
            for name in {"day", "place"} - self.fields.keys():
                typed[name] = self.sheet.cleaned_data.get(name)
        if "about" not in typed or not typed.get("text"):
            return typed
        about = typed["about"] = typed["about"] or Subjects()
        if (self._is_of_hall or self._source == BALLOT) and not about.single:
            self.add_error("about", _("A remark in the hall or on a ballot is about one deputy. Enter the name."))
            return typed
        text = typed["text"] = self._first_part(typed)
        if not self.item and self._may_be_public(about, text):
            typed["nature"] = ""
        if self.proposes_topic and typed.get("nature") and not self._has_new_topic:
            self._propose_topic_again(typed)
        if not self.errors:
            self._check_decision(typed)
        if not self.errors and self._passes_accusation(text):
            self._ask_about_accusation(text)
        if not self.item and self.sheet.is_known(about, typed.get("channel"), typed.get("day"), text):
            self._ask_if_said_twice(about, text)
        return typed

    def _propose_topic_again(self, typed: dict[str, Any]) -> None:
        """The topic that was proposed may not fit another kind, or the first part of a text that was split."""
        if typed["parts"] or "nature" in self.changed_data:
            words = typed["text"] if typed["parts"] else self.initial["text"]
            typed["topic"] = self.sheet.proposer.topic_of(words, Nature(typed["nature"]))

    def _first_part(self, typed: dict[str, Any]) -> str:
        """Split the text at each |. Return the first part, and put the others into `typed` as "parts"."""
        parts: list[str] = [part.strip() for part in _SPLIT.split(typed["text"]) if part.strip()] or [typed["text"]]
        if len(parts) > 1:
            is_stored = self.item and "text" not in self.changed_data
            parts = [typed["text"]] if is_stored else [_FIRSTLY.sub("", part) for part in parts]
        typed["parts"] = parts[1:]
        return parts[0]

    def _ask_if_said_twice(self, about: Subjects, text: str) -> None:
        """Send the row back once. No field carries the proof that it was, so no merge of a stale page adds it."""
        proof = tick_for(f"{about}:{text}")
        self.below = render_to_string("result/raised_note.html", {"prefix": self.prefix, "said_twice": proof})
        if self.data.get(self.add_prefix("twice")) != proof:
            self.add_error(None, _("Check this opinion, then save again."))

    def _passes_accusation(self, text: str) -> bool:
        """Return whether a waiting row would now be passed on in words that read like an accusation."""
        is_ticked = self.item and self.item.state == WAITING and self.cleaned_data.get("passes") and not self._outcome
        return bool(is_ticked) and "accusation" in doubts_about(text)

    def _ask_about_accusation(self, text: str) -> None:
        """Send the row back once, since whoever is accused would read it, and that cannot be taken back."""
        proof = tick_for(text)
        asked = render_to_string("result/raised_note.html", {"prefix": self.prefix, "accusation": proof})
        self.below = format_html("{}{}", self.below, asked)
        if self.data.get(self.add_prefix("accusation")) != proof:
            self.add_error("outcome", _("This may be an accusation. Choose “Refer”, or save again to pass it on."))

    def _may_be_public(self, about: Subjects, text: str) -> bool:
        """Return whether the row only says 问题 of what reads like a public matter. It then comes back to be sorted."""
        if squeezed(self["nature"].data or "") not in ANY_PROBLEM:
            return False
        proposal = self.sheet.proposer.nature_of(text, has_subject=bool(about.assessments), names_problem=True)
        return proposal != Nature.PROBLEM

    @property
    def _has_new_topic(self) -> bool:
        return "topic" in self.changed_data

    @property
    def _source(self) -> str:
        return str(self.cleaned_data.get("channel") or self.initial.get("channel", ""))

    @property
    def _is_of_hall(self) -> bool:
        return self._source in RemarkKind.values

    @property
    def _outcome(self) -> str:
        """Return the row's handling. A new tick overrules one that was stored and left as it stood."""
        is_overruled = self.cleaned_data.get("passes") and "passes" in self.changed_data
        return "" if is_overruled and "outcome" not in self.changed_data else self.cleaned_data.get("outcome", "")

    def _check_decision(self, typed: dict[str, Any]) -> None:
        if self._outcome in {REFERRED, SET_ASIDE} or (not self.item and says_nothing(typed["text"])):
            return
        if self._outcome == SHARED and not typed.get("topic"):
            self.add_error("outcome", _("This row has no topic. Enter one, or empty this cell."))
        is_decided = typed.get("passes") or self._outcome == SHARED
        if is_decided and not typed["nature"] and self._source != RemarkKind.QUESTION:
            self.add_error("nature", _("Choose its kind."))
        if typed.get("nature") == Nature.PROBLEM and not typed["about"].assessments:
            self.add_error("about", _("A problem of conduct must be about a deputy."))

    def _check_new(self, typed: dict[str, Any]) -> None:
        """Nothing that was typed is dropped without a word."""
        source = typed.get("channel")
        if not source:
            return
        foreign = _OF_AN_OPINION if source in IN_THE_HALL else _OF_A_REMARK
        for name in (*_OF_AN_OPINION, *_OF_A_REMARK) if source == BALLOT else foreign:
            if name in self.fields and name not in self.errors and self[name].data:
                self.add_error(name, _("This source has no such detail. Empty the cell."))
        longest = LONGEST_REMARK if source == BALLOT else LONGEST
        if len(typed.get("text", "")) > longest:
            self.add_error("text", _("This is too long. The most is %(longest)s characters.") % {"longest": longest})

    def _state(self) -> RaisedState:
        typed = self.cleaned_data
        if self._outcome:
            return PASSED_ON if self._outcome == SHARED else RaisedState(self._outcome)
        if "passes" in self.fields:
            return PASSED_ON if typed["passes"] else WAITING
        if self._is_of_hall:
            return PASSED_ON if self.item or typed["nature"] or self._source == RemarkKind.QUESTION else WAITING
        is_plain = typed["nature"] and not typed["parts"] and not self.sheet.marker_of(typed["about"])(typed["text"])
        return PASSED_ON if is_plain else WAITING

    def _wording(self) -> str:
        """Return the words that take the place of the stored ones, or nothing if those stay."""
        typed = self.cleaned_data
        if self._outcome == SHARED:
            return str(typed["topic"]) if "outcome" in self.changed_data else ""
        if self.item and "text" in self.changed_data:
            return str(typed["text"])
        return ""

    def _topic(self) -> str | None:
        """Return the topic to be stored, or None if the stored one stays."""
        topic = self.cleaned_data.get("topic", "")
        return str(topic) if self._has_new_topic or (self.proposes_topic and topic) else None

    def _settlement(self) -> Settlement:
        """Only the office can tell praise from a problem, so the parts of a new opinion have no nature yet."""
        typed = self.cleaned_data
        if not (self.item or self._outcome) and says_nothing(typed["text"]):
            return Settlement(SET_ASIDE, reason=NO_OPINION)
        is_unsorted = typed["parts"] and not (self.item or self._is_of_hall or self._outcome)
        nature, topic = ("", None) if is_unsorted else (typed["nature"], self._topic())
        return Settlement(self._state(), nature, self._wording(), typed.get("reason", ""), topic=topic)

    def save(self, by: Membership) -> None:
        """It has its own day, so it needs no recording."""
        typed, settlement = self.cleaned_data, self._settlement()
        if self.item:
            self._change(self.item, settlement, by)
        else:
            self._add(typed, settlement, by)
        self.sheet.released += settlement.state == PASSED_ON and not (self.item and self.item.is_passed_on)
        self.sheet.left_waiting += (settlement.state == WAITING) + len(typed["parts"]) * (not self._is_of_hall)

    def _change(self, raised: Raised, settlement: Settlement, by: Membership) -> None:
        typed, entries = self.cleaned_data, self.sheet.entries_of(raised)
        for entry in entries:
            self._split(entry, by)
            self._correct(entry.origin, by)
        if isinstance(raised.origin, Opinion):
            for opinion in self._moved(entries, settlement, by):
                self.sheet.batch.settle(self.sheet.subjects.get(opinion.assessment_id or 0), opinion, settlement)
        else:
            moved = replace(settlement, about=typed["about"].single)
            self.sheet.batch.settle(self.initial["about"].single, raised.origin, moved)
        if settlement.state in {REFERRED, SET_ASIDE}:
            self.sheet.still_listed += any(_listed_as(entry.origin) for entry in entries)
        elif raised.is_problem and settlement.nature not in {"", Nature.PROBLEM}:
            listed = (code for entry in entries for code in _listed_as(entry.origin))
            self.sheet.no_longer_problems |= dict.fromkeys(listed, settlement.wording or typed["text"])

    def _split(self, entry: Raised, by: Membership) -> None:
        parts, about = self.cleaned_data["parts"], self.sheet.subjects.get(entry.assessment_id)
        if parts and about:
            split_raised(assessment=about, origin=entry.origin, parts=parts, by=by)
        elif parts and isinstance(entry.origin, Opinion):
            split_about_nobody(plan=self.sheet.plan, origin=entry.origin, parts=parts, by=by)

    def _moved(self, entries: Sequence[Raised], settlement: Settlement, by: Membership) -> list[Opinion]:
        """Return the rows of the opinion, after giving it other subjects or its own words back if that is asked."""
        opinions = [entry.origin for entry in entries if isinstance(entry.origin, Opinion)]
        if entries[0].shares_wording and settlement.state == WAITING:
            opinions = [restore_opinion(opinion=opinion, by=by) for opinion in opinions]
        if self.cleaned_data["about"] == self.initial["about"]:
            return opinions
        if entries[0].is_put_away:
            opinions = [put_back_opinion(opinion=opinion, by=by) for opinion in opinions]
        moved = change_subjects(opinions=opinions, subjects=self.cleaned_data["about"].assessments, by=by)
        self.sheet.batch.regroup(moved)
        return moved

    def _correct(self, origin: Origin, by: Membership) -> None:
        """Put right the details of its source. A slip in the minutes is mended there, unless it has another wording."""
        typed, changed = self.cleaned_data, set(self.changed_data)
        if isinstance(origin, Remark) and changed & {"text", "channel", "speaker", "answer"}:
            change_remark(
                remark=origin,
                text=origin.text if origin.wording else typed["text"],
                answer=typed.get("answer", origin.answer),
                raised_by=typed.get("speaker"),
                kind=typed.get("channel", ""),
                by=by,
            )
        elif isinstance(origin, Opinion) and changed & {"channel", "day", "place"}:
            details = {"channel": typed["channel"], "heard_on": typed.get("day"), "place": typed.get("place")}
            correct_opinion(opinion=origin, by=by, **details)

    def _add(self, typed: dict[str, Any], settlement: Settlement, by: Membership) -> None:
        if typed["channel"] in IN_THE_HALL:
            remark, about = self._add_remark(typed, by), typed["about"].single
            self.sheet.batch.settle(about, remark, settlement)
            if typed["parts"]:
                split_raised(assessment=about, origin=remark, parts=typed["parts"], by=by)
            return
        settlements = [settlement, *[Settlement(WAITING)] * len(typed["parts"])]
        if typed["channel"] == BALLOT:
            for text, settled in zip((typed["text"], *typed["parts"]), settlements, strict=True):
                self._add_comment(typed | {"text": text}, settled)
            return
        for about, opinions in self.added.items():
            for opinion, settled in zip(opinions, settlements, strict=True):
                self.sheet.batch.settle(about, opinion, settled)
        if self.heard[0].heard_on == timezone.localdate() and not ("day" in self.fields and self["day"].data):
            self.sheet.heard_today += self.heard

    @cached_property
    def heard(self) -> list[Heard]:
        """Return the new opinions of this row, one for each part. The sheet writes all of a deputy at once."""
        typed = self.cleaned_data
        if self.item or typed["channel"] in {*IN_THE_HALL, BALLOT}:
            return []
        day, place = typed.get("day") or timezone.localdate(), typed.get("place") or ""
        first = Heard(typed["channel"], day, typed["text"], place, self._settlement().nature)
        parts = [first, *(replace(first, text=part, nature="") for part in typed["parts"])]
        is_joint = len(typed["about"].assessments) > 1
        return [replace(part, joint_code=uuid4().hex) for part in parts] if is_joint else parts

    @cached_property
    def added(self) -> dict[Assessment | None, list[Opinion]]:
        """Return what the sheet has stored of `heard`, for each subject or for nobody."""
        return {}

    def _add_remark(self, typed: dict[str, Any], by: Membership) -> Remark:
        about = typed["about"].single
        if about.pk not in self.sheet.turns:
            raise NotHeard(name=about.subject.name)
        said = {"text": typed["text"], "raised_by": typed.get("speaker", ""), "answer": typed.get("answer", "")}
        return add_remark(agenda_item=self.sheet.turns[about.pk], kind=typed["channel"], by=by, **said)

    def _add_comment(self, typed: dict[str, Any], settlement: Settlement) -> None:
        """The sheet stores all of a deputy at once, so that the order of typing is kept nowhere."""
        about = typed["about"].single
        if not takes_comments(about):
            raise NoBallotComments(least=rules_of(about.plan).smallest_group)
        comment = VoterRemark(text=typed["text"])
        apply_settlement(comment, settlement)
        self.sheet.comments[about].append(comment)
