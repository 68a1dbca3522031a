"""The page that all of `core/undoing/reversals.py` share: it says what will happen, and asks for the reason."""

from functools import partial
from typing import Any

from django import forms
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from evaluation.base.core.forms.fields import ReasonForm
from evaluation.base.core.hooks import REVERSALS
from evaluation.base.core.undoing.reversals import Reversal
from evaluation.base.core.views import answer, check_form
from evaluation.base.roster.requests import MemberRequest


class ReversalForm(ReasonForm):
    seen = forms.IntegerField(widget=forms.HiddenInput)

    def __init__(self, data: Any, reversal: Reversal, seen: int) -> None:
        super().__init__(data, initial={"seen": seen})
        arguments = reversal.arguments
        self.fields = {name: field for name, field in self.fields.items() if name in arguments}
        if reason := arguments.get("reason"):
            self.fields["reason"].required = reason.default is reason.empty


@require_http_methods(["GET", "POST"])
def take_back(request: MemberRequest, name: str, number: int) -> HttpResponse:
    """Whoever has no permission for the row is not told that it exists."""
    if name not in REVERSALS:
        raise Http404
    reversal = REVERSALS[name]
    transition = reversal.transition
    permitted = transition.rows().filter(*(condition.holds for condition in transition.people(request.membership)))
    row = get_object_or_404(permitted, pk=number)
    check_form(request, transition, row)
    seen, step = reversal.last(row) if reversal.last else (0, "")
    return answer(
        request,
        partial(reversal.action, **{next(iter(reversal.arguments)): row}),
        ReversalForm(posted(request), reversal, seen),
        template="recording/take_back.html",
        facts={"reversal": reversal, "page": reversal.page(row), "about": reversal.about(row), "step": step},
        message=_("“%(what)s” has been recorded.") % {"what": reversal.button},
        then=redirect((reversal.then or reversal.page)(row)),
    )
