"""One deputy's paper ledger (整改台账), entered on one page: each line with the real day of each of its steps."""

from collections.abc import Sequence
from datetime import date
from typing import Any, cast

from django import forms
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField
from documents.forms.limits import LongTextField
from documents.rollback import atomic_with_files
from evaluation.base.core.forms.doubts import question
from evaluation.base.core.forms.recording import DAY, NOTE, OWNER, SCANS
from evaluation.base.core.recording import Owner, event_day_error, recording
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.rectification import actions
from evaluation.cycle.rectification.days import early_deadline
from evaluation.cycle.rectification.forms.item import EntryForm
from evaluation.cycle.rectification.forms.steps import WITH_VOTER, source_field
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.problems.account import account_of
from evaluation.cycle.rectification.problems.raised import Candidate
from evaluation.cycle.rectification.queries import closing_of, unresolved
from evaluation.cycle.rectification.signers import signers_of
from evaluation.cycle.rectification.states import ItemSource, ItemState

BLANK_ROWS = 4
MEASURE = ("measure", "responsible", "due_on")
_CARRIED_OUT = ("outcome", "reported_on", "signed_off_on")
# a field, and those that must be filled in with it
NEEDS = {
    "measure": ("responsible", "due_on"),
    "due_on": ("measure",),
    "outcome": ("measure", "reported_on"),
    "reported_on": ("outcome",),
    "signed_off_on": ("outcome", "reported_on"),
}


def _text(label: Any) -> forms.CharField:
    return LongTextField(label=label, help_text=WITH_VOTER, required=False, widget=forms.Textarea(attrs={"rows": 2}))


def _day(label: Any, help_text: Any = "") -> forms.DateField:
    return DayField(label=label, help_text=help_text, required=False)


def _check_not_ahead(form: forms.Form, *names: str) -> None:
    for name in names:
        if error := event_day_error(form.cleaned_data.get(name)):
            form.add_error(name, error)


class LedgerRow(forms.Form):
    """A new problem, or an open item. It has only the fields of the steps that are still ahead."""

    unremarked = True
    problem = _text(_("Problem"))
    source = source_field()
    raised = forms.ChoiceField(label=_("It answers what was raised as"), required=False)
    measure = _text(_("Measure"))
    responsible = forms.CharField(label=_("Person responsible"), max_length=60, required=False)
    due_on = _day(_("Complete by"))
    outcome = _text(_("What was done"))
    reported_on = _day(_("Reported as done on"))
    signed_off_on = _day(_("Signed off on"))
    lock_version = forms.IntegerField(widget=forms.HiddenInput, min_value=0, required=False)

    def __init__(
        self,
        data: Any,
        *,
        prefix: str,
        deputy: str,
        item: Item | None = None,
        candidates: Sequence[Candidate] = (),
        sign_off: bool = True,
    ) -> None:
        initial = {name: getattr(item, name) for name in (*MEASURE, "lock_version")} if item else {}
        initial["responsible"] = initial.get("responsible") or deputy
        super().__init__(data, prefix=prefix, initial=initial)
        self.item, self.sign_off = item, item.needs_sign_off if item else sign_off
        behind = ["problem", "source"] if item else ["lock_version"]
        self.origins = {candidate.key: candidate.origin for candidate in candidates}
        choices = [(candidate.key, candidate.problem[:40]) for candidate in candidates]
        cast("forms.ChoiceField", self.fields["raised"]).choices = [("", _("Choose an option")), *choices]
        behind += [] if candidates else ["raised"]
        if item and item.state == ItemState.HANDED_IN:
            behind += [*MEASURE, "outcome", "reported_on"]
        elif not self.sign_off:
            behind += [name for name in _CARRIED_OUT if self.add_prefix(name) not in self.data]
        for name in behind:
            del self.fields[name]

    @property
    def is_filled(self) -> bool:
        return bool(set(self.changed_data) - {"lock_version"} - (set() if self.item else {"responsible"}))

    @property
    def sets_measure(self) -> bool:
        is_new = self.item is None or self.item.state == ItemState.OPEN
        changed = bool(set(self.changed_data) & set(MEASURE))
        return self.is_filled and bool(self.cleaned_data.get("measure")) and (is_new or changed)

    def clean(self) -> dict[str, Any]:
        typed = self.cleaned_data
        needed = {"problem", *(other for name, others in NEEDS.items() if typed.get(name) for other in others)}
        if not self.sign_off:
            needed.discard("due_on")
        for name in self.fields if self.is_filled else ():
            if name in needed and name in typed and not typed[name]:
                self.add_error(name, _("The rest of this line needs this too."))
        _check_not_ahead(self, "reported_on", "signed_off_on")
        if (typed.get("signed_off_on") or date.max) < (typed.get("reported_on") or date.min):
            self.add_error("signed_off_on", _("This is before the day on which it was reported as done."))
        return typed


class LedgerForm(EntryForm):
    """The days that the lines share, who signed off, and the scans."""

    planned_on = _day(_("Measures drawn up on"), _("The date on the deputy's rectification plan."))
    listed_on = _day(_("Problems listed on"), _("Leave blank if it was the same day."))
    closed_on = _day(_("List closed on"), _("Leave blank to keep the list open."))

    def __init__(self, request: MemberRequest, assessment: Assessment) -> None:
        data = request.POST if request.method == "POST" else None
        super().__init__(data, request.FILES if data is not None else None)
        self.assessment = assessment
        self.offer(signers_of(assessment))
        del self.fields[DAY]
        deputy = assessment.subject.name
        self.rows = [
            LedgerRow(data, prefix=f"item{item.pk}", deputy=deputy, item=item)
            for item in unresolved(assessment)
            if data is None or f"item{item.pk}-lock_version" in data
        ]
        if closing_of(assessment) is None or data is not None:
            raised, sign_off = account_of(assessment).unanswered, rules_of(assessment.plan).sign_off
            self.rows += [
                LedgerRow(data, prefix=f"new{number}", deputy=deputy, candidates=raised, sign_off=sign_off)
                for number in range(BLANK_ROWS)
            ]

    def clean(self) -> dict[str, Any]:
        typed = self.cleaned_data
        filled = [row for row in self.rows if row.is_valid() and row.is_filled]
        if any(row.errors for row in self.rows):
            self.add_error(None, _("Some lines are incomplete. They are marked below."))
        elif not filled and not typed.get("closed_on"):
            self.add_error(None, _("Nothing was entered. Fill in at least one line."))
        needs_day = any(row.sets_measure or (row.item is None and not typed.get("listed_on")) for row in filled)
        if needs_day and "planned_on" in typed and not typed["planned_on"]:
            self.add_error("planned_on", _("The lines below need this day."))
        _check_not_ahead(self, "planned_on", "listed_on", "closed_on")
        deadlines = [row.cleaned_data.get("due_on") for row in filled if row.sets_measure]
        question(self, [doubt for day in deadlines for doubt in early_deadline(day, typed.get("planned_on"))])
        return typed

    @atomic_with_files()
    def save(self, by: Membership) -> None:
        """Run the ordinary actions, each as a recording. All or nothing."""
        typed = self.cleaned_data
        signer = typed.get(OWNER) or None
        for row in self.rows:
            if row.is_filled:
                self._save_row(row, by, signer)
        if typed["closed_on"]:
            actions.close_list(assessment=self.assessment, by=self._as(by, typed["closed_on"], signer))

    def _save_row(self, row: LedgerRow, by: Membership, signer: Owner | None) -> None:
        typed, planned_on = row.cleaned_data, self.cleaned_data["planned_on"]
        item = row.item or actions.add_item(
            assessment=self.assessment,
            problem=typed["problem"],
            raised=row.origins.get(typed.get("raised", "")),
            source=typed["source"] or ItemSource.UNSTATED,
            by=self._as(by, self.cleaned_data["listed_on"] or planned_on, with_scans=not row.sets_measure),
        )
        if row.sets_measure:
            measure = {name: typed[name] for name in MEASURE}
            version = typed.get("lock_version") or 0
            actions.plan_item(item=item, lock_version=version, by=self._as(by, planned_on), **measure)
        if typed.get("outcome"):
            actions.hand_in_item(item=item, text=typed["outcome"], by=self._as(by, typed["reported_on"]))
        if typed.get("signed_off_on"):
            actions.sign_off_item(item=item, by=self._as(by, typed["signed_off_on"], signer))

    def _as(self, by: Membership, day: date, owner: Owner | None = None, *, with_scans: bool = True) -> Membership:
        """The scans are stored once, with the first step."""
        scans = self.cleaned_data.pop(SCANS, ()) if with_scans else ()
        return recording(by, on=day, note=self.cleaned_data[NOTE], scans=scans, owner=owner)
