"""One step for many suggestions, each on the day it happened: accepting, acknowledging, and ratings on paper."""

import re
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from django.contrib import messages
from django.db.models import Exists, OuterRef
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from documents.errors import Refusal
from evaluation.base.core.forms.recording import DAY
from evaluation.base.core.lists.natural_order import Natural
from evaluation.base.core.recording import Owner, entry_of, recording
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.work.suggestion.actions import departments, office, raisers
from evaluation.work.suggestion.forms.bulk import AcceptRowForm, RatingRowForm, RowForm, SharedForm
from evaluation.work.suggestion.models import Rating, Signer, Suggestion
from evaluation.work.suggestion.privacy import details_in
from evaluation.work.suggestion.queries import listed
from evaluation.work.suggestion.series import KnownSeries
from evaluation.work.suggestion.states import Satisfaction
from evaluation.work.suggestion.transitions import ACCEPT, RATE, RECEIVE

A_PAGE = 100  # rows shown at once; more appear as these are done


@dataclass(slots=True)
class BulkRow:
    """Its fields are named "<key>-<field>". `who` is the deputy or unit shown beside the title."""

    key: int
    suggestion: Suggestion
    who: str
    owner: Owner | None = None
    typed: Mapping[str, object] | None = None
    error: str = ""


RowAction = Callable[..., object]


def _chosen(request: MemberRequest, *fields: str) -> set[int]:
    """The keys of the rows in which one of these fields is filled."""
    named = (re.fullmatch(r"([0-9]{1,18})-(\w+)", name) for name, value in request.POST.dict().items() if value)
    return {int(match[1]) for match in named if match and match[2] in fields}


def _run(request: MemberRequest, row: BulkRow, form: RowForm, shared: SharedForm, step: RowAction) -> str:
    """Returns why it was not done, or nothing."""
    if not form.is_valid():
        return " ".join(f"{field.label}：{error}" for field in form for error in field.errors)
    by, values = request.membership, shared.cleaned_data | form.cleaned_data
    own_day, usual_day = values.pop("day"), values.pop(DAY, None)
    if shared.no_day and not (own_day or usual_day):
        return shared.no_day
    if DAY in shared.fields:
        by = recording(by, on=own_day or usual_day or timezone.localdate(), owner=row.owner)
    try:
        step(suggestion=row.suggestion, by=by, **values)
    except Refusal as refusal:
        return str(refusal)
    return ""


def _answer(
    request: MemberRequest,
    shared: SharedForm,
    chosen: set[int],
    rows: Callable[[set[int] | None], Iterable[BulkRow]],
    step: tuple[type[RowForm], RowAction, str],
) -> HttpResponse:
    """Do the chosen rows. Those that fail are shown again as they were typed, each with its reason.

    `rows` gives the waiting rows with these keys, or the first page. `step` is a row's form, its action, and the page.
    """
    form, do, template = step
    failed, sent = [], list(rows(chosen)) if chosen else []
    for row in sent:
        prefix = f"{row.key}-"
        row.typed = {name.removeprefix(prefix): text for name, text in request.POST.items() if name.startswith(prefix)}
        row.error = _run(request, row, form(row.typed), shared, do) if shared.is_valid() else ""
        failed += [row] if row.error or shared.errors else []
    if done := len(sent) - len(failed):
        messages.success(request, _("Recorded: %d.") % done)
    if gone := len(chosen) - len(sent):
        messages.warning(request, _("Already dealt with, and left as they are: %d") % gone)
    if shared.is_valid() and not failed:
        return redirect(shared.next_page)
    shown = [*failed, *(row for row in rows(None) if row.key not in chosen)]
    context = {"form": shared, "rows": shown, "has_days": DAY in shared.fields, "grades": Satisfaction.choices}
    return render(request, template, context, status=422 if shared.is_bound else 200)


@require_http_methods(["GET", "POST"])
def accept_several(request: MemberRequest) -> HttpResponse:
    """Suggestions made of voters' words are left to their own page, which points out personal details."""
    by = request.membership
    ACCEPT.permit_role(by)
    waiting = listed(ACCEPT.open_to(by).filter(from_voters=False)).order_by("clock_from", "pk")
    term_id = waiting.values_list("term", flat=True).first()  # a session belongs to one term: the oldest goes first
    waiting, known = waiting.filter(term=term_id), KnownSeries(by.congress_id, term_id or 0)

    def rows(keys: set[int] | None) -> Iterable[BulkRow]:
        suggestions = waiting.filter(pk__in=keys) if keys else waiting[:A_PAGE]
        for suggestion in suggestions:
            proposal = {"own_series": known.proposed_for(suggestion.clock_from)}
            yield BulkRow(suggestion.pk, suggestion, vars(suggestion)["first_signer"], typed=proposal)

    def accept(*, series: str, own_series: str, **arguments: Any) -> Suggestion:
        if not (series or own_series):
            raise Refusal(now=_("Enter the session."))
        if details_in(arguments["suggestion"]):
            raise Refusal(now=_("It may identify a person. Accept it on its own page."))
        return office.accept(series=series or own_series, **arguments)

    shared = SharedForm(request, day=_("Accepted on"), series="")
    step = AcceptRowForm, accept, "suggestion/accept_several.html"
    return _answer(request, shared, _chosen(request, "chosen"), rows, step)


@require_http_methods(["GET", "POST"])
def receive_several(request: MemberRequest) -> HttpResponse:
    """By a unit, or by the office from the list that the units signed."""
    by = request.membership if RECEIVE.role_may(request.membership) else _recorder(request)
    RECEIVE.permit_role(by)
    waiting = listed(RECEIVE.open_to(by)).order_by(Natural("lead"), Natural("series"), "number")

    def rows(keys: set[int] | None) -> Iterable[BulkRow]:
        suggestions = waiting.filter(pk__in=keys) if keys else waiting[:A_PAGE]
        return (BulkRow(suggestion.pk, suggestion, vars(suggestion)["lead"]) for suggestion in suggestions)

    shared = SharedForm(request, day=_("Acknowledged on") if entry_of(by) else "")
    # the signed list is seldom of today
    if DAY in shared.fields:
        shared.fields[DAY].initial, shared.no_day = None, _("Enter the day on which it was acknowledged.")
    step = RowForm, departments.receive, "suggestion/receive_several.html"
    return _answer(request, shared, _chosen(request, "chosen"), rows, step)


@require_http_methods(["GET", "POST"])
def rate_several(request: MemberRequest) -> HttpResponse:
    """The office enters the paper feedback forms: one row for each signer who has not rated the latest reply."""
    by = _recorder(request)
    RATE.permit_role(by)
    rated = Rating.objects.filter(signer=OuterRef("pk"), turn=OuterRef("suggestion__turn"))
    signers = Signer.objects.filter(~Exists(rated), suggestion__in=RATE.open_to(by).values("pk")).exclude(
        signed_at=None
    )
    waiting = signers.select_related("suggestion", "mandate__deputy").order_by(
        "suggestion__series", "suggestion__number"
    )

    def rows(keys: set[int] | None) -> Iterable[BulkRow]:
        for signer in waiting.filter(pk__in=keys) if keys else waiting[:A_PAGE]:
            owner = Owner.of_deputy(signer.mandate.deputy)
            yield BulkRow(signer.pk, signer.suggestion, owner.name, owner)

    shared = SharedForm(request, day=_("Date on the feedback forms"))
    step = RatingRowForm, raisers.rate, "suggestion/rate_several.html"
    return _answer(request, shared, _chosen(request, "process", "result", "reason"), rows, step)


def _recorder(request: MemberRequest) -> Membership:
    return recording(request.membership, on=timezone.localdate())
