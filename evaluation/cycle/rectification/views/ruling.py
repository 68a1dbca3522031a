"""The page on which the office rules on what voters say of an item, and the buttons that take a decision back."""

from typing import Any

from django import forms
from django.contrib import messages
from django.db import transaction
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods, require_POST

from documents.forms.answering import posted
from documents.forms.fields import ReasonField
from documents.forms.seen import decides_on
from evaluation.base.core.errors import NotAllowed
from evaluation.base.core.transitions import allowed
from evaluation.base.core.views import answer
from evaluation.base.core.wording import join_sentences
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.rectification.actions import deciding, disputes, items
from evaluation.cycle.rectification.actions.disputes import LONGEST_NOTE
from evaluation.cycle.rectification.errors import DecidedAlready
from evaluation.cycle.rectification.forms.steps import READERS
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.queries import is_list_printed, lists_visible_to, visible_to
from evaluation.cycle.rectification.states import DONE, DisputeState, ItemState
from evaluation.cycle.rectification.transitions import DECIDE, REOPEN, is_office_for


class RulingForm(forms.Form):
    """One ruling for all the answers that were shown. `notes`: each with the field for what the deputy reads."""

    reason = ReasonField(
        label=gettext_lazy("What the office found"),
        help_text=gettext_lazy(
            "Read by the voter, with the look-up code, and by the office. The deputy does not see it."
        ),
        widget=forms.Textarea(attrs={"rows": 3}),
    )

    def __init__(self, data: Any, item: Item) -> None:
        super().__init__(data)
        self.item = item
        decides_on(self, item.title, item.state, *item.steps.order_by("-pk")[:1])
        waiting = item.disputes.filter(state=DisputeState.WAITING)
        self.disputes = [dispute for dispute in waiting if data is None or f"note{dispute.pk}" in data]
        for dispute in self.disputes:
            self.fields[f"note{dispute.pk}"] = forms.CharField(
                label=_("What the deputy reads of it"),
                help_text=join_sentences(READERS, _("Leave out whatever could tell who wrote it.")),
                max_length=LONGEST_NOTE,
                required=False,
                widget=forms.TextInput if dispute.note else forms.HiddenInput,
            )
        self.notes = [(dispute, self[f"note{dispute.pk}"]) for dispute in self.disputes]

    @transaction.atomic
    def save(self, *, reason: str, by: Membership, **notes: str) -> None:
        if not self.disputes:
            raise DecidedAlready
        upholds = "uphold" in self.data
        signs = upholds and self.item.state == ItemState.HANDED_IN
        for dispute in self.disputes:
            note = notes[f"note{dispute.pk}"]
            if upholds:
                disputes.uphold_item(dispute=dispute, reason=reason, passed_on=note, by=by, signing_off=signs)
            else:
                disputes.accept_dispute(dispute=dispute, reason=reason, passed_on=note, by=by, send_back=True)
        if signs:
            items.sign_off_item(item=self.item, by=by)


def _item(request: MemberRequest, code: str) -> Item:
    item = get_object_or_404(visible_to(request.membership), code=code)
    DECIDE.permit(request.membership, item.assessment)
    return item


def _disputed_item(request: MemberRequest, code: str) -> Item:
    item, by = _item(request, code), request.membership
    if not is_office_for(by, item.assessment):
        raise NotAllowed(role=by.get_role_display())
    return item


@require_http_methods(["GET", "HEAD", "POST"])
def rule_on_disputes(request: MemberRequest, code: str) -> HttpResponse:
    item = _disputed_item(request, code)
    form, is_done = RulingForm(posted(request), item), item.state in DONE
    return answer(
        request,
        form.save,
        form,
        template="rectification/ruling.html",
        facts={"item": item, "is_done": is_done, "reopenable": allowed(request.membership, REOPEN, item)},
        message=_("Decision saved. The voter can read it with the look-up code."),
        then=redirect("item", code),
    )


@require_POST
def take_back_ruling(request: MemberRequest, code: str) -> HttpResponse:
    """The last ruling, for all the answers that it was given to."""
    item = _disputed_item(request, code)
    ruled = item.disputes.filter(state__in=[DisputeState.ACCEPTED, DisputeState.UPHELD]).order_by("ruled_on", "pk")
    if last := ruled.last():
        with transaction.atomic():
            for dispute in ruled.filter(state=last.state, ruled_on=last.ruled_on, reason=last.reason):
                disputes.take_back_ruling(dispute=dispute, by=request.membership)
        messages.success(request, _("Decision taken back."))
    return redirect("item", code)


@require_POST
def take_back_decision(request: MemberRequest, code: str, number: int) -> HttpResponse:
    about = get_object_or_404(lists_visible_to(request.membership), code=code)
    DECIDE.permit(request.membership, about)
    if decision := about.problem_decisions.filter(pk=number).first():
        reworded = deciding.take_back_decision(decision=decision, by=request.membership)
        messages.success(request, _("Decision taken back."))
        if reworded:
            stays = _("The measure of “%(item)s” was changed after the merge and stays as it is. Check both measures.")
            messages.warning(request, stays % {"item": reworded})
    return redirect("list_of_items", code)


@require_POST
def take_back_approval(request: MemberRequest, code: str) -> HttpResponse:
    item = deciding.take_back_approval(item=_item(request, code), by=request.membership)
    messages.success(request, _("Decision taken back."))
    return redirect("list_of_items", item.assessment.code)


@require_POST
def unlist_item(request: MemberRequest, code: str) -> HttpResponse:
    """With a `reason` the problem is not taken up, with `part_of` it joins that item; else it awaits a decision."""
    item, by = _item(request, code), request.membership
    if "part_of" in request.POST:
        if is_list_printed(item.assessment):  # since the page was opened
            words = _(
                "The documents are printed, so they stay two items. "
                "Finish both, or discontinue one and give the reason."
            )
            messages.error(request, words)
            return redirect("item", item.code)
        whole = get_object_or_404(item.assessment.items, code=request.POST["part_of"].replace("\0", ""))
        deciding.decide_problem(
            assessment=item.assessment, raised=item, problem=item.problem, part_of=whole, even_if_listed=True, by=by
        )
        messages.success(request, _("Merged into this item: %(problem)s") % {"problem": item.title})
        return redirect("item", whole.code)
    if "reason" in request.POST:
        reason = request.POST["reason"].replace("\0", "")
        deciding.decide_problem(
            assessment=item.assessment,
            raised=item,
            problem=item.problem,
            reason=reason,
            even_if_listed=True,
            shares_reason="shares_reason" in request.POST,
            by=by,
        )
    else:
        deciding.unlist_item(item=item, by=by)
    messages.success(request, _("Taken off the list: %(problem)s") % {"problem": item.title})
    return redirect("list_of_items", item.assessment.code)
