"""Public pages where a voter tracks an opinion by its look-up code, without an account."""

from functools import partial
from operator import attrgetter
from typing import Any

from django.contrib.auth.decorators import login_not_required
from django.db import transaction
from django.db.models import Exists
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods

from documents.forms.answering import answer_form, posted
from evaluation.base.core.free_text.personal_details import without_numbers
from evaluation.base.core.texts import bare
from evaluation.base.roster.queries.people import system_membership
from evaluation.base.roster.requests import name_office
from evaluation.cycle.opinion.actions.posters import look_up as opinion_of
from evaluation.cycle.opinion.actions.posters import parts_of
from evaluation.cycle.opinion.errors import UnknownCode
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import TO_CARRY, deputy_in_office, last_look_up_day, later_copies
from evaluation.cycle.opinion.states import OpinionState
from evaluation.cycle.plan.states import IN_FORCE, Participation, PlanState, Stage
from evaluation.cycle.plan.steps import has_step
from evaluation.cycle.rectification.actions import alerts
from evaluation.cycle.rectification.forms.steps import LookUpForm, PartsResolvedForm, ResolvedForm
from evaluation.cycle.rectification.matters.queries import matter_holding
from evaluation.cycle.rectification.models import Dispute, Item
from evaluation.cycle.rectification.papers.items import DEEDS
from evaluation.cycle.rectification.presenters.item import history_of
from evaluation.cycle.rectification.problems.raised import answers_to, is_followed, items_of
from evaluation.cycle.rectification.states import DisputeState, ItemState, Outcome
from evaluation.work.station.queries import slip_of
from evaluation.work.suggestion.presenters import public_history

LOOK_UP, LOOKED_UP = "rectification/look_up.html", "rectification/looked_up.html"


@login_not_required
@never_cache
@sensitive_post_parameters("code")
@require_http_methods(["GET", "POST"])
def look_up(request: HttpRequest) -> HttpResponse:
    """Show an opinion, the items created from it and their progress.

    A station slip's code redirects to its own page, so one form works for both kinds of code.
    """

    def find(*, code: str) -> HttpResponse:
        if slip := slip_of(code):
            return redirect("slip", slip)
        return render(request, LOOKED_UP, _progress(request, opinion_of(code), code))

    return answer_form(request, find, LookUpForm(posted(request)), template=LOOK_UP, then=lambda page: page)


@login_not_required
@never_cache
@sensitive_post_parameters("code")
@require_http_methods(["POST"])
def confirm_resolved(request: HttpRequest) -> HttpResponse:
    code = request.POST.get("code", "")
    try:
        opinion = opinion_of(code)
    except UnknownCode as refusal:
        return render(request, LOOK_UP, {"form": LookUpForm(), "refusal": refusal}, status=refusal.status)
    parts, by = len(parts_of(code)), system_membership(opinion.plan.congress)
    is_whole = parts == 1 or "resolved" in request.POST
    form = ResolvedForm(request.POST) if is_whole else PartsResolvedForm(request.POST, parts=parts)

    @transaction.atomic
    def save(**typed: Any) -> None:
        for answer in typed.get("answers", [typed]):
            alerts.confirm_resolved(**answer, by=by)

    progress = partial(_progress, request, opinion, code, form)
    return answer_form(
        request,
        save,
        form,
        template=LOOKED_UP,
        facts=progress,
        name="resolved",
        then=lambda _opinion: render(request, LOOKED_UP, progress() | {"answered": True}),
    )


def _progress(request: HttpRequest, opinion: Opinion, code: str, sent: LookUpForm | None = None) -> dict[str, object]:
    """The template context: the opinion, and what became of each of its parts."""
    name_office(request, opinion.plan.congress)
    parts = [_outcome(part) for part in parts_of(code)]
    blank = PartsResolvedForm(parts=len(parts)) if len(parts) > 1 else ResolvedForm()
    form = sent if isinstance(sent, type(blank)) else blank
    for number, part in enumerate(parts, 1):
        part |= {name: form[f"{name}{number if len(parts) > 1 else ''}"] for name in ("resolved", "note")}
    return {
        "opinion": opinion,
        "last_day": last_look_up_day(opinion),
        "code": code,
        "parts": parts,
        "is_over": opinion.plan.state != PlanState.RUNNING
        and not any(part["is_open"] or part["awaits_ruling"] or part["put_off"] or part["goes_on"] for part in parts),
        "is_asked": any(part["is_open"] and part["is_asked"] for part in parts),
    }


def _outcome(opinion: Opinion) -> dict[str, object]:
    _listed, decisions = answers_to(opinion)
    items = list(items_of(opinion))
    merged_into = {decision.part_of_id for decision in decisions}
    merged_into -= {item.pk for item in items if bare(item.problem) == bare(opinion.text)}
    disputes = {dispute.item_id: dispute for dispute in Dispute.objects.filter(opinion=opinion)}
    declined = next((decision for decision in decisions if decision.outcome == Outcome.NOT_TAKEN_UP), None)
    chains: dict[int | None, list[Item]] = {}  # an item and those that it became in later years, by the last one's ID
    for item in sorted(items, key=attrgetter("pk")):
        chains[item.pk] = [*chains.pop(item.came_from_id, ()), item]
    is_public = opinion.is_public and opinion.outcome == OpinionState.KEPT
    matter = matter_holding(opinion) if is_public else None
    return {
        "matter": matter,
        "goes_on": is_public and opinion.plan.state in IN_FORCE and not (matter and matter.is_done),
        "opinion": opinion,
        "words": _as_read_by(opinion, opinion.text),
        "items": [_section(opinion, chain, disputes, is_part=chain[0].pk in merged_into) for chain in chains.values()],
        "declined": None if items else declined,
        "is_asked": any(_can_be_judged(item) for item in items if item.state != ItemState.CARRIED_OVER),
        "awaits_ruling": any(dispute.state == DisputeState.WAITING for dispute in disputes.values()),
        "is_open": is_followed(opinion),
        "put_off": _put_off(opinion),
        "has_list": has_step(opinion.plan, Stage.RECTIFICATION),
    }


def _put_off(opinion: Opinion) -> str:
    """Return what becomes of released criticism of a deputy who did not report in its year; else empty."""
    if not opinion.assessment or opinion.assessment.participation == Participation.ACTIVE or opinion.is_waiting:
        return ""
    put_off = Opinion.objects.filter(TO_CARRY, pk=opinion.pk, is_problem=True)
    if not (found := put_off.values_list(Exists(later_copies()), deputy_in_office()).first()):
        return ""
    is_carried, may_report = found
    return "carried" if is_carried else "waits" if may_report else "left"


def _can_be_judged(item: Item) -> bool:
    """Nobody is asked whether a problem is resolved before work on it is reported, if the plan asks for a report."""
    return not item.is_owed or item.steps.filter(action__in=DEEDS).exists()


def _as_read_by(opinion: Opinion, text: str) -> str:
    """Return the text for whoever sent the opinion. Their own words stand on the page anyway, and need no mask."""
    return text if text in opinion.own_words else without_numbers(text)


def _section(opinion: Opinion, chain: list[Item], disputes: dict[int, Dispute], *, is_part: bool) -> dict[str, object]:
    """Numbers in other people's words are masked. The office wrote its answer for this voter."""
    item, suggestion = chain[-1], next((each.taken_up_as for each in chain[::-1] if each.taken_up_as), None)
    further = [event | {"note": without_numbers(str(event["note"]))} for event in public_history(suggestion)]
    return {
        "item": item,
        "is_part": is_part,
        "problem": "" if item.is_proposal else _as_read_by(opinion, item.problem),
        "measure": without_numbers(item.measure),
        "steps": [step for each in chain for step in history_of(each, outside=True)],
        "suggestion": suggestion,
        "further": further,
        "dispute": next((disputes[each.pk] for each in chain[::-1] if each.pk in disputes), None),
    }
