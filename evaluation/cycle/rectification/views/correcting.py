"""The page on which the office corrects what it typed for an item, or deletes the item."""

from functools import partial
from typing import Any

from django import forms
from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST

from documents.forms.answering import posted
from documents.forms.fields import DayField
from documents.forms.limits import LongTextField
from evaluation.base.core.forms.doubts import question
from evaluation.base.core.views import answer, check_form
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan.presenters.corrections import warn_of_what_stays
from evaluation.cycle.rectification.actions import mistakes
from evaluation.cycle.rectification.actions.mistakes import StepEntry, correctable_steps, only_awaits_words
from evaluation.cycle.rectification.days import early_deadline
from evaluation.cycle.rectification.forms.steps import NOT_CHOSEN, READERS, source_field
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.presenters.item import history_of
from evaluation.cycle.rectification.queries import visible_to
from evaluation.cycle.rectification.states import ItemSource
from evaluation.cycle.rectification.transitions import CORRECT, PLAN


def _text(label: str, initial: str) -> forms.CharField:
    return LongTextField(label=label, initial=initial, help_text=READERS, widget=forms.Textarea(attrs={"rows": 3}))


class CorrectionForm(forms.Form):
    """Filled in with what is on record. `sections`: a heading and its fields for each step."""

    lock_version = forms.IntegerField(widget=forms.HiddenInput, min_value=0)

    def __init__(self, data: Any, item: Item) -> None:
        super().__init__(data, initial={"lock_version": item.lock_version})
        self.fields["problem"] = _text(_("Problem"), item.problem)
        if item.has_typed_source and item.source not in NOT_CHOSEN - {ItemSource.UNSTATED}:
            self.fields["source"] = source_field()
            self.initial["source"] = "" if item.source == ItemSource.UNSTATED else item.source
        self.fields["listed_on"] = DayField(label=_("Problems listed on"), initial=timezone.localdate(item.made_at))
        if only_awaits_words(item):
            for name in self.fields.keys() & {"source", "listed_on"}:
                self.fields[name].disabled = True
        self.steps = [step for step in correctable_steps(item) if data is None or f"day{step.pk}" in data]
        headings = {step.pk: event["what"] for step, event in zip(item.steps.all(), history_of(item), strict=True)}
        planned = item.steps.filter(action=PLAN.name).last()
        self.sections = []
        for step in self.steps:
            fields: dict[str, forms.Field] = {
                f"day{step.pk}": DayField(label=_("Day on which it happened"), initial=timezone.localdate(step.at)),
                f"words{step.pk}": _text(
                    _("Measure") if step.action == PLAN.name else _("Written details"), step.words
                ),
            }
            if step.due_on:
                fields[f"due{step.pk}"] = DayField(label=_("Complete by"), initial=step.due_on)
            if step == planned:
                fields["responsible"] = forms.CharField(
                    label=_("Person responsible"), max_length=60, initial=item.responsible
                )
            self.fields.update(fields)
            self.sections.append((headings[step.pk], [self[name] for name in fields]))

    def clean(self) -> dict[str, Any]:
        typed = self.cleaned_data
        if self.errors:
            return typed
        if "source" in self.data and "source" in typed:
            typed["source"] = typed["source"] or ItemSource.UNSTATED
        typed["steps"] = steps = {
            step.pk: StepEntry(
                typed.pop(f"day{step.pk}"), typed.pop(f"words{step.pk}"), typed.pop(f"due{step.pk}", None)
            )
            for step in self.steps
        }
        moved = [entry for pk, entry in steps.items() if {f"day{pk}", f"due{pk}"} & set(self.changed_data)]
        question(self, [doubt for entry in moved for doubt in early_deadline(entry.due_on, entry.day)])
        return typed


@require_http_methods(["GET", "HEAD", "POST"])
def correct_item(request: MemberRequest, code: str) -> HttpResponse:
    item = get_object_or_404(visible_to(request.membership), code=code)
    check_form(request, CORRECT, item)

    def corrected(_item: Item) -> HttpResponse:
        warn_of_what_stays(request, item.assessment.plan)
        return redirect("item", code)

    return answer(
        request,
        partial(mistakes.correct_item, item=item),
        CorrectionForm(posted(request), item),
        template="rectification/correct_item.html",
        facts={"item": item},
        message=_("Correction recorded."),
        then=corrected,
    )


@require_POST
def delete_item(request: MemberRequest, code: str) -> HttpResponse:
    item = get_object_or_404(visible_to(request.membership), code=code)
    mistakes.delete_item(item=item, by=request.membership)
    messages.success(request, _("Item deleted: %(problem)s") % {"problem": item.title})
    warn_of_what_stays(request, item.assessment.plan)
    return redirect("list_of_items", item.assessment.code)
