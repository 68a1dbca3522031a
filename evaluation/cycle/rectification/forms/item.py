"""The one form of an item's page. Whichever button is pressed, every part that was filled in is saved."""

from collections.abc import Callable, Sequence
from typing import Any

from django import forms
from django.utils import timezone
from django.utils.translation import gettext as _

from documents.forms.seen import decides_on
from documents.rollback import atomic_with_files
from evaluation.base.core.forms.recording import DAY, FIELDS, NOTE, OWNER, SCANS, add_recording_fields
from evaluation.base.core.recording import Owner, entry_of, in_person, recording
from evaluation.base.core.transitions import Transition, may_record
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import SUBJECT_ROLES
from evaluation.cycle.rectification.actions.items import (
    end_item,
    finish_item,
    hand_in_item,
    plan_item,
    reopen_item,
    report_progress,
    resume_item,
    return_item,
    sign_off_item,
    suggest_item,
)
from evaluation.cycle.rectification.forms.steps import DroppingForm, MeasureForm, ProgressForm, SuggestForm, WordsForm
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.signers import OFFICE
from evaluation.cycle.rectification.states import ItemState
from evaluation.cycle.rectification.transitions import (
    END,
    FINISH,
    HAND_IN,
    PLAN,
    REOPEN,
    REPORT,
    RESUME,
    RETURN,
    SIGN_OFF,
    SUGGEST,
    speaks_for_office,
)
from evaluation.cycle.result.work_deadline import limit_ends

PART_OF = {PLAN.name: "measure", SUGGEST.name: "suggest", REPORT.name: "progress", HAND_IN.name: "progress"}
PART_OF |= dict.fromkeys((RETURN.name, SIGN_OFF.name, REOPEN.name, RESUME.name), "words")


class EntryForm(forms.Form):
    """The fields with which the office records for somebody; empty for everybody else."""

    def offer(self, owners: Sequence[Owner], *, day: str = "") -> None:
        add_recording_fields(self, owners, day=day, required=False)
        self.unremarked = True
        if OFFICE in owners:
            self.fields[DAY].help_text = ""
        if isinstance(signer := self.fields.get(OWNER), forms.ChoiceField):
            signer.label, signer.initial = _("Decided by"), str(owners.index(OFFICE))  # nobody is named by default
            signer.choices = [(str(place), owner.name or _("This office")) for place, owner in enumerate(owners)]

    def clean(self) -> dict[str, Any]:
        """What the office decided itself today is no recording."""
        cleaned = self.cleaned_data
        is_today = cleaned.get(DAY) in {None, timezone.localdate()}
        if cleaned.get(OWNER) == OFFICE and is_today and not cleaned.get(SCANS) and not cleaned.get(NOTE):
            return {name: value for name, value in cleaned.items() if name not in FIELDS}
        return cleaned


class ItemForm(EntryForm):
    """`pressed`: the transition of the button; None when the page is only shown."""

    def __init__(self, request: MemberRequest, item: Item, pressed: Transition[Item] | None = None) -> None:
        data, files = (request.POST, request.FILES) if pressed else (None, None)
        super().__init__(data, files)
        self.item, self.pressed = item, pressed
        if item.state == ItemState.HANDED_IN:
            decides_on(self, item.title, *item.steps.order_by("-pk")[:1], item.disputes.count())
        shown = {"handed_in": SIGN_OFF, "closed": REOPEN}.get(item.state, PLAN)
        step = shown if pressed is None or pressed is END else pressed
        if step.recorded and may_record(request.membership, step, item, in_any_state=self.is_bound):
            self.offer(step.recorded.owners(item))
        measure = {
            "measure": item.measure,
            "responsible": item.responsible or item.assessment.subject.name,
            "due_on": item.due_on
            if request.membership.role not in SUBJECT_ROLES
            else item.proposed_due_on or item.due_on,
            "due_words": item.due_words,
            "lock_version": item.lock_version,
        }
        if item.state == ItemState.OPEN and not (measure["due_on"] or item.due_words):
            ends = limit_ends(item.assessment)
            measure["due_on"] = ends if ends and ends >= timezone.localdate() else None
        self.parts: dict[str, forms.Form] = {
            "measure": self._part(MeasureForm, "measure", measure),
            "suggest": self._part(SuggestForm, "suggest"),
            "progress": self._part(ProgressForm, "progress"),
            "words": self._part(WordsForm, "words"),
            "dropping": self._part(DroppingForm, "dropping"),
        }
        vars(self.parts["measure"])["is_recorded"] = bool(self.fields and self.data.get(DAY))
        self._prepare_deadline(request.membership)
        self.parts["words"].fields["words"].required = pressed is not SIGN_OFF and pressed is not END
        self.parts["progress"].fields["text"].required = pressed is not FINISH
        vars(self.parts["words"])["unremarked"] = True

    def _prepare_deadline(self, by: Membership) -> None:
        """Ask for a day where the plan needs one. Words in its place are the office's to choose."""
        item, part = self.item, self.parts["measure"]
        if item.needs_sign_off and (by.role in SUBJECT_ROLES or not speaks_for_office(by, item.assessment)):
            part.fields["due_words"].disabled = True
            if not item.due_words:
                del part.fields["due_words"]
        has_words = "due_words" in part.fields and part["due_words"].value()
        part.fields["due_on"].required = item.needs_sign_off and not has_words

    def _part(self, kind: type[forms.Form], name: str, initial: dict[str, Any] | None = None) -> forms.Form:
        """Bound if its button was pressed or something was typed into it."""
        options: dict[str, Any] = {"prefix": name, "initial": initial, "use_required_attribute": False}
        if self.pressed:
            bound = kind(self.data, self.files, **options)
            sent = [field for field in bound.changed_data if bound.add_prefix(field) in {*self.data, *self.files}]
            if name == self._pressed_part or set(sent) - {"lock_version"}:
                return bound
        return kind(**options)

    @property
    def _pressed_part(self) -> str:
        if self.pressed is HAND_IN and "words-words" in self.data:  # a page from before progress and report were joined
            return "words"
        if self.pressed is END and "dropping-reason" in self.data:
            return "dropping"
        return PART_OF.get(self.pressed.name, "") if self.pressed else ""

    def is_valid(self) -> bool:
        dropping = self.parts["dropping"]
        if self.pressed is not END and dropping.is_bound and dropping.is_valid():
            dropping.add_error("reason", _("Select “Discontinue item”, or empty this field."))
        return super().is_valid() and not any(part.errors for part in self.parts.values())

    @atomic_with_files()
    def save(self, *, by: Membership) -> None:
        """All or nothing."""
        item, pressed = self.item, self.pressed
        typed = {name: part.cleaned_data for name, part in self.parts.items() if part.is_bound}
        steps = Steps(by)
        if "measure" in typed:
            plan_item(item=item, by=steps.next(), **typed["measure"])
        if "suggest" in typed:
            suggest_item(item=item, by=steps.next(), **typed["suggest"])
        if pressed is FINISH:
            finish_item(item=item, by=steps.next(), **typed.get("progress", {}))
        elif "progress" in typed:
            hands_in = pressed is HAND_IN and "words" not in typed
            (hand_in_item if hands_in else report_progress)(item=item, by=steps.next(), **typed["progress"])
        if pressed and "words" in typed and pressed.name in WITH_WORDS:
            do, argument = WITH_WORDS[pressed.name]
            do(item=item, by=steps.next(), **{argument: typed["words"]["words"]})
        if pressed is END:
            end_item(item=item, by=in_person(by), **typed.get("dropping", {}))


WITH_WORDS: dict[str, tuple[Callable[..., object], str]] = {
    HAND_IN.name: (hand_in_item, "text"),
    RETURN.name: (return_item, "remarks"),
    SIGN_OFF.name: (sign_off_item, "remarks"),
    REOPEN.name: (reopen_item, "reason"),
    RESUME.name: (resume_item, "reason"),
}


class Steps:
    """Who acts in each of several steps that were entered together. The scans are stored once, with the first."""

    def __init__(self, by: Membership) -> None:
        self.by = by

    def next(self) -> Membership:
        by, entry = self.by, entry_of(self.by)
        if entry:
            self.by = recording(by, on=entry.day, note=entry.note, owner=entry.owner)
        return by
