"""Saves the columns that the office chose for a list. The list's own view shows the form and makes the file."""

from functools import partial

from django.http import HttpResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_POST

from documents.forms.answering import answer_form
from evaluation.base.core.lists.columns import CHOOSER, TEMPLATE, ColumnsForm, Offer, save_columns
from evaluation.base.core.views import only_for
from evaluation.base.roster.requests import MemberRequest


@require_POST
@only_for(CHOOSER)
def save_list_columns(request: MemberRequest) -> HttpResponse:
    offer, congress_id = Offer.of(request.POST.get("offer", "")), request.membership.congress_id
    return answer_form(
        request,
        partial(save_columns, congress_id, offer.list_key),
        ColumnsForm(request.POST, offer=offer, congress_id=congress_id),
        template=TEMPLATE,
        facts={"offer": offer},
        then=redirect(f"{offer.address}{'&' if '?' in offer.address else '?'}format=xlsx&columns=chosen"),
    )
