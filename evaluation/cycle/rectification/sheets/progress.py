"""A row for each item that is under way, awaits its sign-off, or that a voter says is not resolved."""

from collections.abc import Sequence
from datetime import date
from functools import cached_property
from typing import Any, ClassVar

from django import forms
from django.db.models import Prefetch, Q, TextChoices
from django.template.loader import get_template
from django.urls import reverse
from django.utils.html import format_html
from django.utils.safestring import SafeString
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import LONGEST_REASON, DayField
from documents.forms.merging import proposed
from evaluation.base.cases.models import Step
from evaluation.base.core.per_save import sharing_reads
from evaluation.base.core.recording import as_recorder, event_day_error, recording
from evaluation.base.core.transitions import Transition
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.table_reader.cells import squeezed
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.presenters.subject_column import link_to_subject
from evaluation.cycle.plan.recording import recorder
from evaluation.cycle.plan.relations import of
from evaluation.cycle.plan.sheets.cells import ChoiceCell, DayCell, KnownCell, TextCell
from evaluation.cycle.plan.sheets.forms import SheetRow, save_each, save_together
from evaluation.cycle.rectification.actions.disputes import LONGEST_NOTE, accept_dispute, uphold_item
from evaluation.cycle.rectification.actions.items import (
    finish_item,
    hand_in_item,
    report_progress,
    return_item,
    sign_off_item,
)
from evaluation.cycle.rectification.models import Dispute, Item
from evaluation.cycle.rectification.papers.items import DEEDS
from evaluation.cycle.rectification.queries import FOLLOWED, items, of_earlier_years, with_disputes
from evaluation.cycle.rectification.sheets.closing import ClosingSheet
from evaluation.cycle.rectification.sheets.headings import DONE_TICK, PROBLEM, PROGRESS, STATUS
from evaluation.cycle.rectification.signers import OFFICE
from evaluation.cycle.rectification.states import DisputeState, ItemState
from evaluation.cycle.rectification.transitions import FINISH, HAND_IN, REOPEN, REPORT, RETURN, SIGN_OFF

_AT_WORK = (ItemState.UNDER_WAY, ItemState.RETURNED)
_NEWS = DEEDS | {REOPEN.name, RETURN.name}
_ORDER = ("-assessment__plan__year", "assessment__plan", "assessment__order", "pk")


class _Verdict(TextChoices):
    GOES_ON = "goes_on", _("Go on rectifying")
    DONE = "done", _("Submitted for sign-off")
    SIGNED_OFF = "signed_off", _("Signed off")


_SYNONYMS = {
    **dict.fromkeys(("整改中", "退回"), _Verdict.GOES_ON),
    **dict.fromkeys(("完成", "已完成", squeezed("Work done")), _Verdict.DONE),
    **dict.fromkeys(("销号", "已销号", "办结"), _Verdict.SIGNED_OFF),
}


def _open_items(plan: Plan, by: Membership) -> list[Any]:
    """Items, each with its `reports`, the latest first, and the voters' `answers` that await the office."""
    followed = Q(assessment__plan=plan, assessment__plan__state__in=FOLLOWED) | of_earlier_years(plan)
    rows = with_disputes(items().filter(of(recorder)(by), followed))
    rows = rows.filter(Q(state__in=[*_AT_WORK, ItemState.HANDED_IN]) | Q(awaits_ruling=True))
    reports = Prefetch("steps", Step.objects.filter(action__in=_NEWS).order_by("-pk"), to_attr="reports")
    answers = Prefetch("disputes", Dispute.objects.filter(state=DisputeState.WAITING), to_attr="answers")
    return list(rows.prefetch_related(reports, answers, "evidence").order_by(*_ORDER))


def _takes_a_tick(item: Any) -> bool:
    """Return whether one tick says that it is done: nobody signs it off, and no voter awaits an answer."""
    return item.state in _AT_WORK and not (item.needs_sign_off or item.answers)


class _AsShown(forms.HiddenInput):
    """Says what this page shows, also when it comes back with what an earlier one sent."""

    def __init__(self, shown: str) -> None:
        super().__init__()
        self.shown = shown

    def format_value(self, value: Any) -> str:  # noqa: ARG002 - Django's signature
        return self.shown


class _Row(SheetRow):
    item: Any  # an Item of `_open_items`
    sheet: ProgressSheet
    identified_by = ("problem",)
    headings: ClassVar = {"problem": PROBLEM, "text": PROGRESS, "done": STATUS, "verdict": STATUS}
    about = KnownCell(label=_("Deputy"))
    problem = TextCell(label=_("Problem"))
    text = TextCell(label=_("What was done"), required=False)
    done = forms.BooleanField(label=_("Work done"), required=False, widget=DONE_TICK)
    verdict = ChoiceCell(label=_("Status"), choices=_Verdict.choices, synonyms=_SYNONYMS, required=False)
    day = DayCell(label=_("Day of the report"), required=False)
    finding = TextCell(label=_("What the office found"), longest=LONGEST_REASON, required=False)
    passed_on = TextCell(label=_("What the deputy reads of it"), longest=LONGEST_NOTE, required=False)
    seen = forms.CharField(widget=forms.HiddenInput, required=False)

    def prepare(self) -> None:
        item = self.item
        page = format_html('<a href="{}">{}</a>', reverse("item", args=[item.code]), item.problem)
        self.show(about=link_to_subject(item.assessment), problem=page)
        is_earlier = item.assessment.plan_id != self.sheet.plan.pk
        self.below = SafeString(self.sheet.details.render({"item": item, "is_earlier": is_earlier}))
        self.shown = repr([item.state, *(step.pk for step in item.reports[:1]), *(each.pk for each in item.answers)])
        self.fields["seen"].widget, self.initial["seen"] = _AsShown(self.shown), proposed(self.shown)
        if item.answers:
            self.is_unfolded = True
            self.fields["verdict"].widget.attrs["placeholder"] = ""  # it does not take the status for all
        else:
            self.show(finding="", passed_on="")
        if item.state not in {*_AT_WORK, ItemState.HANDED_IN}:
            self.show(text="", day="")
        self.show(**{"verdict" if _takes_a_tick(item) else "done": ""})

    @cached_property
    def is_filled(self) -> bool:
        """What is submitted is signed off with all others, unless a voter objects or the page did not show it."""
        is_signed_with_all = self.data.get("verdict") == _Verdict.SIGNED_OFF and not self.item.answers
        was_shown = self.item.state == ItemState.HANDED_IN and self["seen"].data == self.shown
        return super().is_filled or (is_signed_with_all and was_shown)

    def clean(self) -> dict[str, Any]:
        own_verdict, item = self.cleaned_data.get("verdict"), self.item
        typed = super().clean()
        is_submitted = item.state == ItemState.HANDED_IN
        if typed.get("seen") != self.shown:
            raise forms.ValidationError(gettext("This item has changed. Read it, and save again."))
        if "done" in typed and not typed["done"]:
            self._require("text", gettext("The rest of this line needs this too."))
        if "verdict" not in typed:
            return typed
        if item.answers or (is_submitted and typed["verdict"] != _Verdict.SIGNED_OFF):
            typed["verdict"] = own_verdict  # nothing is sent back or ruled on for all at once
        if typed["verdict"] == _Verdict.DONE and not item.needs_sign_off:
            typed["verdict"] = _Verdict.SIGNED_OFF
        if item.state not in _AT_WORK and typed["verdict"] not in {_Verdict.GOES_ON, _Verdict.SIGNED_OFF}:
            self._ask_for_verdict()
        elif self._rules:
            self._check_ruling()
        elif is_submitted and typed["verdict"] == _Verdict.GOES_ON:
            self._require("text", gettext("Say what is still missing."))
        if item.state in _AT_WORK and not (self._rules and typed.get("verdict") == _Verdict.GOES_ON):
            self._require("text", gettext("The rest of this line needs this too."))
        return typed

    @property
    def _rules(self) -> bool:
        typed = self.cleaned_data
        is_decided = self.item.state not in _AT_WORK or typed.get("verdict") == _Verdict.SIGNED_OFF
        return bool(self.item.answers and (is_decided or typed.get("finding") or typed.get("passed_on")))

    def _check_ruling(self) -> None:
        self._require("finding", gettext("Answer the voter: say what the office found."))
        if not self.cleaned_data["verdict"]:
            self._ask_for_verdict()

    def _ask_for_verdict(self) -> None:
        offered = {"first": _Verdict.GOES_ON.label, "second": _Verdict.SIGNED_OFF.label}
        self.add_error("verdict", gettext("Enter “%(first)s” or “%(second)s”.") % offered)

    def _require(self, name: str, why: str) -> None:
        if self.cleaned_data.get(name) == "":
            self.add_error(name, why)

    @property
    def reporting(self) -> Transition[Item] | None:
        """Return the transition that records the deputy's report, if the row has one."""
        typed = self.cleaned_data
        if "done" in typed:
            return FINISH if typed["done"] else REPORT
        if self.item.state not in _AT_WORK or not typed.get("text"):
            return None
        return REPORT if typed["verdict"] in {"", _Verdict.GOES_ON} else HAND_IN

    @property
    def signs_off(self) -> bool:
        is_open = self.item.state in {*_AT_WORK, ItemState.HANDED_IN}
        return is_open and self.cleaned_data.get("verdict") == _Verdict.SIGNED_OFF

    def report(self, by: Membership) -> None:
        text, by = self.cleaned_data["text"], self.recorder(by)
        if self.reporting is FINISH:
            finish_item(item=self.item, text=text, by=by)
        else:
            (hand_in_item if self.reporting is HAND_IN else report_progress)(item=self.item, text=text, by=by)

    def respond(self, by: Membership) -> None:
        """Send a submitted item back, and rule on the voters' answers."""
        typed, item = self.cleaned_data, self.item
        if item.state == ItemState.HANDED_IN and typed.get("verdict") == _Verdict.GOES_ON and typed.get("text"):
            return_item(item=item, remarks=typed["text"], by=self._as_office(by))
        for dispute in item.answers if self._rules else ():
            self._rule_on(dispute, by)

    def sign_off(self, by: Membership) -> None:
        remarks = self.cleaned_data.get("text", "") if self.item.state == ItemState.HANDED_IN else ""
        sign_off_item(item=self.item, remarks=remarks, by=self._as_office(by))

    def _rule_on(self, dispute: Dispute, by: Membership) -> None:
        typed = self.cleaned_data
        ruling = {"dispute": dispute, "reason": typed["finding"], "passed_on": typed["passed_on"], "by": by}
        if typed["verdict"] == _Verdict.SIGNED_OFF:
            uphold_item(**ruling, signing_off=self.item.state in {*_AT_WORK, ItemState.HANDED_IN})
        else:
            accept_dispute(**ruling, send_back=typed["verdict"] == _Verdict.GOES_ON)

    def _as_office(self, by: Membership) -> Membership:
        day = self.sheet.cleaned_data.get("signed_off_on") or self.cleaned_data["day"]
        return recording(by, on=day, owner=OFFICE)


class ProgressSheet(ClosingSheet):
    """Progress, the report that it is done, and the office's sign-off are one save.

    Where the plan has no sign-off, one tick says that a measure is done. What earlier years left open is here too.
    """

    row_class = _Row
    folded = ("day", "finding", "passed_on")
    repeated_actions = (REPORT.name, HAND_IN.name, FINISH.name, SIGN_OFF.name)
    field_order = ("day", "verdict", "signed_off_on")
    verdict = forms.ChoiceField(label=_("Status"), choices=_Verdict.choices, initial=proposed(_Verdict.GOES_ON))
    signed_off_on = DayField(
        label=_("Signed off on"), help_text=_("Leave blank if it was the same day."), required=False
    )

    def __init__(self, request: MemberRequest, plan: Plan) -> None:
        self.open_items = _open_items(plan, request.membership)
        self.has_answers = any(item.awaits_ruling for item in self.open_items)
        self.details = get_template("rectification/progress_details.html")
        super().__init__(request, plan, self.open_items)

    def prepare(self) -> None:
        self.fields["day"].label = self.columns["day"].label
        if not self.has_answers:
            del self.columns["finding"], self.columns["passed_on"]
        if not any(map(_takes_a_tick, self.open_items)):
            del self.columns["done"]
        elif all(map(_takes_a_tick, self.open_items)):
            del self.fields["verdict"], self.fields["signed_off_on"], self.fields["close"], self.columns["verdict"]

    @sharing_reads()
    def save_rows(self, rows: Sequence[_Row], by: Membership) -> None:
        clerk = as_recorder(by)
        for transition in (REPORT, HAND_IN, FINISH):
            reported = {row: row.item for row in rows if row.reporting is transition}
            save_together(transition, clerk, reported, lambda row: row.report(by))
        save_each(rows, lambda row: row.respond(by))
        signed = {row: row.item for row in rows if row.signs_off}
        save_together(SIGN_OFF, clerk, signed, lambda row: row.sign_off(by))

    def clean_signed_off_on(self) -> date | None:
        day: date | None = self.cleaned_data["signed_off_on"]
        if fault := event_day_error(day):
            raise forms.ValidationError(fault)
        return day
