"""A row of the sheet of what was raised: a new thing, or a stored one."""

import re
from dataclasses import replace
from functools import cached_property
from typing import TYPE_CHECKING, Any, ClassVar

from django import forms
from django.template.loader import render_to_string
from django.utils import timezone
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
from evaluation.cycle.meeting.actions.run_sheet import add_remark, change_remark
from evaluation.cycle.meeting.models import Remark
from evaluation.cycle.meeting.states import RemarkKind
from evaluation.cycle.opinion.actions.collecting import Heard
from evaluation.cycle.opinion.actions.correcting import correct_opinion
from evaluation.cycle.opinion.actions.settling import restore_opinion
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.rules import LONGEST_CELL, NO_OPINION, says_nothing
from evaluation.cycle.opinion.sheets.columns import CHANNELS, NATURE, OPINIONS
from evaluation.cycle.opinion.states import DECIDED, NATURE_WORDS, Channel, Nature
from evaluation.cycle.opinion.topics.proposals import Proposal
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.sheets.cells import ChoiceCell, DayCell, OpenChoiceCell, OwnTickCell, SubjectCell, TextCell
from evaluation.cycle.plan.sheets.forms import SheetRow
from evaluation.cycle.result.errors import NoBallotComments, NotHeard
from evaluation.cycle.result.models import VoterRemark
from evaluation.cycle.result.raised.comments import takes_comments
from evaluation.cycle.result.raised.gathering import BALLOT, SOURCES, Origin, Raised, RaisedState
from evaluation.cycle.result.raised.settling import Settlement, apply_settlement, renaming, settle, split_raised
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
_OF_AN_OPINION, _OF_A_REMARK = ("day", "place", "topic"), ("speaker", "answer")  # the cells that only these have
# The number of a part. 三、四组 has none, and 2、3.5米 has one.
_FIRSTLY = re.compile(rf"^(?!.、[一二三四五六七八九十])(?:{POINT_NUMBER.pattern}|\d、(?=\d+\.\d))[，：、]?(?=.)")
_SPLIT = re.compile(r"[，,、；;]?\s*[|｜]\s*[，,、；;]?")


def present_words(origin: Origin) -> str:
    """Return the words that are passed on, or would be."""
    return origin.wording or origin.text if isinstance(origin, Remark) else origin.text


def _listed_as(origin: Origin) -> list[str]:
    return [item.code for item in origin.items.all() if item.is_open]


class OpinionSheetRow(SheetRow):
    """A stored row is passed on by its own tick. A new one is passed on if it has a nature and no mark.

    What was said openly in the hall needs neither a tick nor a look at its marks.
    """

    item: Raised | None
    sheet: OpinionSheet
    added: list[Opinion]  # what the sheet has stored of `heard`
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
        about, text = self.sheet.subjects[raised.assessment_id], present_words(origin)
        self.initial.update(about=about, text=text, channel=raised.source, reason=raised.reason)
        self.initial.update(nature=raised.nature if raised.nature in DECIDED else "")
        self.initial.update(outcome=SHARED if raised.shares_wording else raised.state if raised.is_put_away else "")
        self.initial.update(passes=raised.is_passed_on and not raised.shares_wording)
        self.is_unfolded = bool(self.initial["outcome"])
        self._prepare_source(origin)
        self._prepare_topic(origin)
        for field in self.fields.values():
            field.widget.attrs["placeholder"] = ""
        if raised.nature not in DECIDED and "nature" in self.fields:
            self.fields["nature"].widget.attrs["placeholder"] = Nature.UNDECIDED.label
        if isinstance(origin, Remark) and raised.state != WAITING:
            self.show(passes="")
        elif not self.initial["passes"]:
            decides_on(self, self.name, about.pk, text)  # a tick holds only for the words that were shown
        self._note(about, origin, text)

    def _prepare_topic(self, origin: Origin) -> None:
        if not isinstance(origin, Opinion):
            self.show(topic="")
        elif self._proposal:
            self.initial["topic"] = proposed(self._proposal.title_for(origin.nature))
        else:
            self.initial["topic"] = origin.topic.title if origin.topic else ""

    @cached_property
    def _proposal(self) -> Proposal | None:
        """A row that was passed on gets one only if the clerk has asked for that."""
        raised = self.item
        if raised and isinstance(raised.origin, Opinion) and (raised.state == WAITING or self.sheet.proposes_for_all):
            return self.sheet.proposals.get(raised.origin.pk)
        return None

    def _note(self, about: Assessment, origin: Origin, text: str) -> None:
        """Put under the row its marks while it waits, its masked form, and the voter's own words if it has others."""
        raw_words = origin.text if isinstance(origin, Remark) else origin.own_words
        facts: dict[str, object] = {"raw_words": raw_words if raw_words != text else "", "printed": printed_note(text)}
        if self.item and self.item.state == WAITING and (marking := self.sheet.markers[about](text)):
            facts |= {"words": highlighted(text, marking.marks), "reasons": marking.reasons, "prefix": self.prefix}
            self.fields["passes"].widget.attrs["aria-describedby"] = f"{self.prefix}-words"
        if about.subject.name != about.subject.plain_name:  # the cell cuts off what tells namesakes apart
            facts["namesake"] = about.subject.name
        if any(facts.values()):
            self.below = render_to_string("result/raised_note.html", facts)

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
    def is_filled(self) -> bool:
        """Where the clerk has asked for topics, saving accepts those that she left in rows that were passed on."""
        is_accepted = bool(self._proposal and self.item and self.item.is_passed_on and self["topic"].data)
        return super().is_filled or is_accepted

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
        if typed["parts"] and self.item and "text" not in self.changed_data:
            text, typed["parts"] = typed["text"], []
        typed["text"] = text
        if self._proposal and typed.get("nature") and typed.get("topic") == self["topic"].initial:
            typed["topic"] = self._proposal.title_for(typed["nature"])
        if not self.errors:
            self._check_decision(typed)
        if not self.item and self.sheet.is_known(about, typed.get("channel"), typed.get("day"), text):
            self._ask_if_said_twice(about, text)
        return typed

    def _ask_if_said_twice(self, about: Assessment, text: str) -> None:
        """Send the row back once. No field carries the proof that it was, so no merge of a stale page adds it."""
        proof = tick_for(f"{about.pk}:{text}")
        self.below = render_to_string("result/raised_note.html", {"prefix": self.prefix, "said_twice": proof})
        if self.data.get(self.add_prefix("twice")) != proof:
            self.add_error(None, _("Check this opinion, then save again."))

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
        is_decided = typed.get("passes") or self._outcome == SHARED or (self._is_of_hall and not self.item)
        if is_decided and not typed["nature"] and self._source != RemarkKind.QUESTION:
            self.add_error("nature", _("Choose its kind."))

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
            return PASSED_ON
        is_plain = typed["nature"] and not typed["parts"] and not self.sheet.markers[typed["about"]](typed["text"])
        return PASSED_ON if is_plain else WAITING

    def _wording(self) -> str:
        """Return the words that take the place of the stored ones, or nothing if those stay."""
        typed = self.cleaned_data
        if self._outcome == SHARED:
            return str(typed["topic"])
        if self.item and "text" in self.changed_data:
            return str(typed["text"])
        return ""

    def _settlement(self) -> Settlement:
        """Only the office can tell praise from a problem, so the parts of a new opinion have no nature yet."""
        typed = self.cleaned_data
        if not (self.item or self._outcome) and says_nothing(typed["text"]):
            return Settlement(SET_ASIDE, reason=NO_OPINION)
        nature = "" if typed["parts"] and not (self.item or self._is_of_hall or self._outcome) else typed["nature"]
        return Settlement(self._state(), nature, self._wording(), typed.get("reason", ""), typed["about"])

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
        typed, about, origin = self.cleaned_data, self.initial["about"], raised.origin
        if typed["parts"]:
            split_raised(assessment=about, origin=origin, parts=typed["parts"], by=by)
        self._correct(origin, by)
        if isinstance(origin, Opinion) and raised.shares_wording and settlement.state == WAITING:
            restore_opinion(opinion=origin, by=by)
        self._settle(about, origin, settlement, by)
        if settlement.state in {REFERRED, SET_ASIDE}:
            self.sheet.still_listed += bool(_listed_as(origin))
            return
        if raised.is_problem and settlement.nature in {Nature.PRAISE, Nature.OTHER}:
            self.sheet.no_longer_problems |= dict.fromkeys(_listed_as(origin), settlement.wording or typed["text"])
        if isinstance(origin, Opinion) and (self._proposal or {"about", "nature", "topic"} & set(self.changed_data)):
            self._file_under_topic(origin, settlement, had_one=bool(self._proposal or origin.topic_id))

    def _settle(self, about: Assessment, origin: Origin, settlement: Settlement, by: Membership) -> None:
        """Leave to the sheet a waiting opinion that keeps its words and its deputy: it does all of a deputy at once."""
        is_plain = not settlement.wording and settlement.about in {None, about}
        is_plain &= settlement.state in {WAITING, PASSED_ON}
        if not (is_plain and isinstance(origin, Opinion) and origin.is_waiting):
            settle(assessment=about, origin=origin, settlement=settlement, by=by)
            return
        if placing := renaming(origin, settlement.nature):
            self.sheet.renamed[about][placing.nature, placing.stand_alone].append(origin.pk)
        if settlement.state == PASSED_ON:
            self.sheet.decided[about].append(origin)

    def _file_under_topic(self, opinion: Opinion, settlement: Settlement, *, had_one: bool = False) -> None:
        """The sheet files all of a topic at once, so that a rectification item stays with them."""
        typed = self.cleaned_data
        if typed.get("topic") or had_one:
            nature = Nature(settlement.nature or Nature.UNDECIDED)
            self.sheet.filed[typed["about"]][typed["topic"], nature].append(opinion.pk)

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
            correct_opinion(opinion=origin, by=by, **details)

    def _add(self, typed: dict[str, Any], settlement: Settlement, by: Membership) -> None:
        if typed["channel"] in IN_THE_HALL:
            remark = self._add_remark(typed, by)
            settle(assessment=typed["about"], origin=remark, settlement=settlement, by=by)
            if typed["parts"]:
                split_raised(assessment=typed["about"], origin=remark, parts=typed["parts"], by=by)
            return
        settlements = [settlement, *[Settlement(WAITING)] * len(typed["parts"])]
        if typed["channel"] == BALLOT:
            for text, settled in zip((typed["text"], *typed["parts"]), settlements, strict=True):
                self._add_comment(typed | {"text": text}, settled)
        else:
            for opinion, settled in zip(self.added, settlements, strict=True):
                self._settle_new(opinion, settled, by)

    @cached_property
    def heard(self) -> list[Heard]:
        """Return the new opinions of this row, one for each part. The sheet writes all of a deputy at once."""
        typed = self.cleaned_data
        if self.item or typed["channel"] in {*IN_THE_HALL, BALLOT}:
            return []
        day, place = typed.get("day") or timezone.localdate(), typed.get("place") or ""
        first = Heard(typed["channel"], day, typed["text"], place, self._settlement().nature)
        return [first, *(replace(first, text=part, nature="") for part in typed["parts"])]

    def _settle_new(self, opinion: Opinion, settlement: Settlement, by: Membership) -> None:
        typed, about = self.cleaned_data, self.cleaned_data["about"]
        if opinion.heard_on == timezone.localdate() and not ("day" in self.fields and self["day"].data):
            self.sheet.heard_today.append(opinion)
        self._settle(about, opinion, settlement, by)
        if settlement.state in {WAITING, PASSED_ON} and not typed["parts"]:
            self._file_under_topic(opinion, settlement)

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
