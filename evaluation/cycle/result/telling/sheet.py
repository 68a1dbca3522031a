"""A row for each deputy whose result is to be told or acknowledged, or whose letter of a review is to go out."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property
from typing import Any

from django import forms
from django.db.models import Q
from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html, format_html_join
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from documents.forms.merging import proposed
from evaluation.base.core.forms.doubts import question
from evaluation.base.core.per_save import sharing_reads
from evaluation.base.core.recording import THE_OFFICE, Owner, as_recorder
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.cycle.opinion.queries import read_by
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.presenters.subject_column import link_to_subject
from evaluation.cycle.plan.queries import acting_reviewers, own_part, rules_of, taking_part
from evaluation.cycle.plan.recognition.dates import FROM_FEEDBACK
from evaluation.cycle.plan.relations import interested
from evaluation.cycle.plan.sheets.cells import ChoiceCell, DayCell, KnownCell, TextCell
from evaluation.cycle.plan.sheets.forms import Sheet, SheetRow, save_each, save_together
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.steps import has_step
from evaluation.cycle.result import actions
from evaluation.cycle.result.hooks import DELIVERIES
from evaluation.cycle.result.letters import key_of_letter, letters_to_hand_over, unrated_with_letter
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import meeting_of, results
from evaluation.cycle.result.raised.gathering import RaisedState, everything_raised
from evaluation.cycle.result.telling.actions import give_corrected_result, hand_over_letter
from evaluation.cycle.result.todos import is_final
from evaluation.cycle.result.transitions import (
    ACKNOWLEDGE,
    FEED_BACK,
    GIVE_CORRECTED,
    HAND_OVER,
    WAIVE_CORRECTED,
    WRITE_LETTER,
)

_AWAITED, _AGREES = "awaited", "agrees"
_REPLIES = [(_AWAITED, _("No reply yet")), (_AGREES, _("No objection"))]


@dataclass(frozen=True, slots=True)
class _Awaited:
    result: Result
    is_untold: bool
    is_undelivered: bool
    is_unacknowledged: bool
    unread: int  # what waits for the office
    letter: int = 0  # the number of the letter that is to be handed over; 0: none, or it goes with the telling
    is_corrected: bool = False  # the corrected result is still to be given
    may_waive: bool = False

    @property
    def is_to_be_given(self) -> bool:
        return bool(self.is_untold or self.is_undelivered or self.letter or self.is_corrected)


def _awaited(plan: Plan, by: Membership) -> list[_Awaited]:
    deliveries = DELIVERIES.get(plan.process)
    undelivered = deliveries.awaited(plan, by) if deliveries else set()
    asks_reply = rules_of(plan).objections and has_step(plan, Stage.FEEDBACK)
    replies = ACKNOWLEDGE.open_to(as_recorder(by)).filter(assessment__plan=plan)
    replies = replies.prefetch_related("objections", "handovers") if asks_reply else replies.none()
    unacknowledged = {result.pk for result in replies if not is_final(result, result.assessment)}
    letters = letters_to_hand_over(HAND_OVER.open_to(by).filter(assessment__plan=plan).prefetch_related("handovers"))
    rows = results().filter(assessment__plan=plan)
    rows = rows.annotate(
        is_untold=FEED_BACK.flag(by), is_corrected=GIVE_CORRECTED.flag(by), may_waive=WAIVE_CORRECTED.flag(by)
    )
    unsent = Q(assessment__in=[*undelivered, *letters], notified_at__isnull=False)
    rows = rows.filter(Q(is_untold=True) | Q(is_corrected=True) | Q(pk__in=unacknowledged) | unsent)
    gathered = everything_raised(read_by(by).filter(plan=plan))
    unread = {about: sum(raised.state == RaisedState.WAITING for raised in gathered[about]) for about in gathered}
    return [
        _Awaited(
            result,
            is_untold=result.is_untold,
            is_undelivered=result.assessment_id in undelivered,
            is_unacknowledged=result.pk in unacknowledged or (asks_reply and result.is_untold),
            unread=unread.get(result.assessment_id, 0),
            letter=letters.get(result.assessment_id, 0),
            is_corrected=result.is_corrected,
            may_waive=result.may_waive,
        )
        for result in rows.select_related("assessment__reviewer__user").order_by("assessment__order", "pk")
    ]


def _unrated(plan: Plan, by: Membership, awaited: list[_Awaited]) -> list[Assessment]:
    """Return who has a letter but no result, as long as the first letters of others are to go out."""
    is_going_out = any(row.is_untold or row.letter == 1 for row in awaited)
    if rules_of(plan).written_on_ballot or not (is_going_out and has_step(plan, Stage.FEEDBACK)):
        return []
    return unrated_with_letter(taking_part(plan).filter(own_part(by), ~interested(by), result=None))


class _UnratedRow(SheetRow):
    item: Assessment

    def prepare(self) -> None:
        letter = reverse("paper", args=[self.sheet.plan.code, f"feedback_letter-{self.item.code}"])
        self.show(**dict.fromkeys(self.fields, ""))
        self.show(about=format_html('<a href="{}">{}</a>', letter, self.item.subject.name))
        self.below = gettext(
            "Written report, not rated. Hand this letter over with the first of its meeting: it takes their day."
        )


class _Row(SheetRow):
    item: _Awaited
    sheet: TellingSheet
    about = KnownCell(label=_("Deputy"))
    text = TextCell(label=_("Written evaluation"), required=False)
    day = DayCell(label=_("Feedback given on"), required=False)
    reply = ChoiceCell(label=_("The deputy's reply"), choices=_REPLIES, required=False, initial=proposed(""))
    told = forms.BooleanField(label=_("Result told"), required=False)

    def prepare(self) -> None:
        result = self.item.result
        self.show(about=link_to_subject(result.assessment))
        self.initial["text"] = result.feedback_text
        if not self.item.is_to_be_given:
            self.show(told="")
        if not self.item.is_unacknowledged:
            self.show(reply="")
        if self.item.is_corrected and self.item.letter != 1:
            self.show(text="")
            self.below = self._about_correction()
        elif self.item.letter > 1:
            self.show(text="")
            key = f"feedback_letter-{result.assessment.code}-{self.item.letter}"
            letter = reverse("paper", args=[self.sheet.plan.code, key])
            self.below = format_html('<a href="{}">{}</a>', letter, gettext("Download further letter"))
        elif self.item.unread:
            words = gettext("Opinions waiting: %d. What is passed on later goes into a further letter.")
            sheet = reverse("opinion_sheet", args=[self.sheet.plan.code], query={"then": "telling"})
            self.below = format_html('<a href="{}">{}</a>', sheet, words % self.item.unread)

    def _about_correction(self) -> str:
        """Return the row's note, with links to each letter that a tick records as given, and to the waiver."""
        code, plan = self.item.result.assessment.code, self.sheet.plan
        letters = {1: gettext("Download feedback letter")}
        if self.item.letter:
            letters[self.item.letter] = gettext("Download further letter")
        links = [(reverse("paper", args=[plan.code, key_of_letter(code, n)]), label) for n, label in letters.items()]
        if self.item.may_waive:
            links.append((reverse("waive_corrected_result", args=[code]), gettext("Waive giving it")))
        linked = format_html_join(" · ", '<a href="{}">{}</a>', links)
        return format_html("{} {}", gettext("The corrected result has not been given yet."), linked)

    @cached_property
    def is_filled(self) -> bool:
        """The reply for all holds for each deputy who was on the page, and knows the result."""
        was_shown = self.add_prefix("reply") in self.data and not self.item.is_untold
        return super().is_filled or (was_shown and self.data.get("reply") == _AGREES)

    @property
    def is_told(self) -> bool:
        return bool(self.cleaned_data.get("told")) and not self.sheet.only_prints

    @property
    def is_first_told(self) -> bool:
        return self.is_told and self.item.is_untold

    @property
    def changes_text(self) -> bool:
        """Return whether the written evaluation is saved by itself, and not with the telling."""
        typed = self.cleaned_data
        is_changed = "text" in typed and typed["text"].split() != self.item.result.feedback_text.split()
        return is_changed and not self.is_first_told

    @property
    def agrees(self) -> bool:
        knows = self.is_told or not self.item.is_untold
        return knows and self.cleaned_data.get("reply") == _AGREES and not self.sheet.only_prints

    def tell(self, by: Membership) -> None:
        teller = self.recorder(by, owner=self.sheet.teller) if self.sheet.is_recorded else by
        actions.feed_back(result=self.item.result, text=self.cleaned_data["text"], by=teller)

    def write(self, by: Membership) -> None:
        actions.write_letter(result=self.item.result, text=self.cleaned_data["text"], by=by)

    def give_corrected(self, by: Membership) -> None:
        give_corrected_result(result=self.item.result, day=self.cleaned_data.get("day"), by=by)

    def hand_over(self, by: Membership) -> None:
        hand_over_letter(result=self.item.result, day=self.cleaned_data.get("day"), by=by)

    def deliver(self, by: Membership) -> None:
        day = self.cleaned_data.get("day") or timezone.localdate()
        DELIVERIES[self.sheet.plan.process].record(self.item.result.assessment, day, by)

    def acknowledge(self, by: Membership) -> None:
        actions.acknowledge_result(result=self.item.result, by=self.recorder(by))


class TellingSheet(Sheet):
    """The buttons named `letters` save the written evaluations alone, which the letters print.

    The office records on any day. A group leader tells in person, today.
    """

    row_class = _Row
    folded = ("day",)
    repeated_actions = (FEED_BACK.name, WRITE_LETTER.name, HAND_OVER.name, GIVE_CORRECTED.name, ACKNOWLEDGE.name)
    told_by = forms.ChoiceField(
        label=_("Who did it"),
        choices=[("named", _("The person named for each deputy")), ("office", _("The office itself"))],
        required=False,
    )
    reply = forms.ChoiceField(
        label=_("The deputy's reply"), choices=_REPLIES, initial=proposed(_AWAITED), required=False
    )

    def __init__(self, request: MemberRequest, plan: Plan) -> None:
        self.awaited = _awaited(plan, request.membership)
        self.is_recorded = request.membership.role == Role.ORGANISER
        self.only_prints = "letters" in request.POST
        super().__init__(request, plan, self.awaited)
        unrated = _unrated(plan, request.membership, self.awaited)
        self.rows += [_UnratedRow(self, f"row{about.pk}", about) for about in unrated]

    def prepare(self) -> None:
        untold = [row.result.assessment for row in self.awaited if row.is_untold]
        if not untold:
            self.columns["told"].label = _("Letter delivered")
        if not (self.is_recorded and any(acting_reviewers(untold))):
            del self.fields["told_by"]
        if not (self.is_recorded and any(row.is_unacknowledged for row in self.awaited)):
            del self.fields["reply"], self.columns["reply"]
        if not self.is_recorded:
            del self.fields["day"], self.columns["day"]
            return
        if self.plan.process in DELIVERIES:
            self.columns["day"].label, self.columns["told"].label = _("Delivered on"), _("Letter delivered")
        self.fields["day"].label = self.columns["day"].label
        self.fields["day"].required = self.data.get("letters") != "undated"

    def key_of(self, item: _Awaited) -> object:
        return item.result.assessment_id

    @property
    def only_awaits_replies(self) -> bool:
        return not any(row.is_to_be_given for row in self.awaited)

    @property
    def saves_only_words(self) -> bool:
        """Return whether written evaluations were saved, but no row was ticked as told and no reply recorded."""
        typed = [row.cleaned_data for row in self.filled_rows]
        return not (self.only_awaits_replies or any(row.get("told") or row.get("reply") == _AGREES for row in typed))

    @property
    def teller(self) -> Owner | None:
        return THE_OFFICE if self.cleaned_data.get("told_by") == "office" else None

    @property
    def is_filled(self) -> bool:
        return self.only_prints or super().is_filled

    @property
    def letters_day(self) -> date | None:
        return self.cleaned_data.get("day") if self.data.get("letters") == "dated" else None

    @property
    def other_days(self) -> dict[str, date]:
        """By a deputy's code, where a row dates its letter otherwise. The unrated take their meeting's first day."""
        days = {each.result.assessment: self.letters_day for each in self.awaited if each.is_untold or each.letter}
        days |= {row.item.result.assessment: row.cleaned_data.get("day") for row in self.filled_rows}
        if self.letters_day is None or set(days.values()) <= {None, self.letters_day}:
            return {}
        for about in (row.item for row in self.rows if isinstance(row, _UnratedRow)):
            meeting = meeting_of(about)
            beside = [day for other, day in days.items() if meeting_of(other) == meeting] or days.values()
            days[about] = min(filter(None, beside), default=None)
        return {about.code: day for about, day in days.items() if day and day != self.letters_day}

    @property
    def with_deadlines(self) -> list[str]:
        """The names of those who were just told, if their measures already had a day and the limit runs from now."""
        if not rules_of(self.plan).rectify_within.startswith(FROM_FEEDBACK):
            return []
        given = (row.item for row in self.filled_rows if row.cleaned_data.get("told"))
        first = (each for each in given if each.letter == 1 or not (each.letter or each.is_corrected))
        told = self.plan.assessments.filter(result__in=[each.result for each in first])
        return [
            about.subject.name for about in told.filter(items__due_on__isnull=False, items__came_from=None).distinct()
        ]

    @sharing_reads()
    def save_rows(self, rows: Sequence[_Row], by: Membership) -> None:
        def results_of(chosen: Iterable[_Row]) -> dict[_Row, Result]:
            return {row: row.item.result for row in chosen}

        teller, told = as_recorder(by) if self.is_recorded else by, [row for row in rows if row.is_told]
        untold = results_of(row for row in rows if row.is_first_told)
        save_together(FEED_BACK, teller, untold, lambda row: row.tell(by))
        save_together(WRITE_LETTER, by, results_of(row for row in rows if row.changes_text), lambda row: row.write(by))
        # a first letter has the corrected figures
        corrected = results_of(row for row in told if row.item.is_corrected and row.item.letter != 1)
        save_together(GIVE_CORRECTED, by, corrected, lambda row: row.give_corrected(by))
        save_together(HAND_OVER, by, results_of(row for row in told if row.item.letter), lambda row: row.hand_over(by))
        save_each((row for row in told if row.item.is_undelivered), lambda row: row.deliver(by))
        agreeing = results_of(row for row in rows if row.agrees)
        save_together(ACKNOWLEDGE, as_recorder(by), agreeing, lambda row: row.acknowledge(by))

    def clean_day(self) -> Any:
        """Letters are printed before the talk, so their day may be to come."""
        return self.cleaned_data["day"] if self.only_prints else super().clean_day()

    def clean(self) -> dict[str, Any]:
        super().clean()
        told = [row.item for row in self.filled_rows if row.cleaned_data.get("told") and not self.only_prints]
        if delivered := [row.result.assessment for row in told if row.is_undelivered]:
            question(self, DELIVERIES[self.plan.process].doubts(delivered))
        return self.cleaned_data
