"""Pages for the committee's list and the list of voter representatives."""

from django import forms
from django.contrib import messages
from django.db.models import QuerySet
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import posted
from documents.forms.stale_pages import remember, saving
from evaluation.base.core.forms.fields import TicksField
from evaluation.base.core.tables import render_list
from evaluation.base.core.views import answer, only_for, only_who_may
from evaluation.base.roster import transitions
from evaluation.base.roster.actions import listed as listed_actions
from evaluation.base.roster.diversity import choose
from evaluation.base.roster.forms.listed import FORMS
from evaluation.base.roster.models import ListedPerson, StandingMember, VoterRep
from evaluation.base.roster.presenters.voters import dimensions, voter_lines
from evaluation.base.roster.queries.composition import voters_for_diversity
from evaluation.base.roster.queries.lists import LISTS, Totals, open_pairs, pairs_of
from evaluation.base.roster.queries.visible import (
    deputies_visible_to,
    groups_visible_to,
    standing_members_visible_to,
    voter_reps_visible_to,
)
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.base.roster.tables import ListedTable, StandingMembersTable, VoterRepsTable

# -- Pages for the lists of voter representatives and of those expected at a committee's meeting.


# The usual number of voter representatives, as `voters_about` in evaluation/cycle/plan/presets/town.toml.
# The year's plan may set another number.
USUAL = 30


@require_safe
def voter_reps(request: MemberRequest) -> HttpResponse:
    """The voter representatives who take part."""
    by = request.membership
    reps = voter_reps_visible_to(by).select_related("group").order_by("group__order", "pk")
    facts = {
        "may_enrol": transitions.ENROL_VOTERS.role_may(by),
        "groups": groups_visible_to(by) if transitions.CHOOSE_VOTERS.role_may(by) else [],
    }
    pool, table = voter_reps_visible_to(by, pool=True), VoterRepsTable(reps.select_related("constituency"))
    if not reps.exclude(constituency=None).exists():
        table.columns.hide("constituency")
    return _render_listed(request, table, "roster/voter_reps.html", pool, facts)


class _ChoiceForm(forms.Form):
    chosen = TicksField()


@require_http_methods(["GET", "POST"])
@only_who_may(transitions.CHOOSE_VOTERS)
def choose_voters(request: MemberRequest, number: int) -> HttpResponse:
    """Who of a group's list takes part; the diversity of the choice is shown beside it."""
    by = request.membership
    group = get_object_or_404(groups_visible_to(by), pk=number)
    reps = list(voter_reps_visible_to(by, pool=True).filter(group=group).order_by("pk"))
    if request.method == "POST":
        wanted = set(request.POST.getlist("chosen"))
        chosen = [rep for rep in reps if str(rep.pk) in wanted]
        with saving(request):
            count = listed_actions.choose_voters(group=group, chosen=chosen, by=by)
        messages.success(request, _("Voter representatives selected: %(count)s.") % {"count": count})
        return redirect("choose_voters", number=number)
    form = remember(request, _ChoiceForm(initial={"chosen": [rep.pk for rep in reps if rep.is_active]}))
    voters = voters_for_diversity(reps, year=timezone.localdate().year)
    wished = request.GET.get("count", "")
    proposed = wished.isdecimal()
    keys = choose(voters, int(wished)) if proposed else tuple(rep.pk for rep in reps if rep.is_active)
    facts = {
        "form": form,
        "group": group,
        "lines": voter_lines(reps, voters, keys),
        "dimensions": dimensions(voters, keys),
        "count": len(keys),
        "proposed": proposed,
        "wished": wished if proposed else USUAL,
    }
    return render(request, "roster/choose_voters.html", facts)


@require_safe
@only_for(Role.ADMINISTRATOR, Role.ORGANISER, Role.PRESIDIUM)
def standing_members(request: MemberRequest) -> HttpResponse:
    """Those due at a meeting of the committee, and the guests."""
    by = request.membership
    table = StandingMembersTable(standing_members_visible_to(by))
    pool = standing_members_visible_to(by, pool=True)
    return _render_listed(request, table, "roster/standing_members.html", pool, {})


def _render_listed(
    request: MemberRequest,
    table: ListedTable,
    template: str,
    pool: QuerySet[VoterRep] | QuerySet[StandingMember],
    facts: dict[str, object],
) -> HttpResponse:
    """The list with its totals. Users who may edit it also see removed people and can export to Excel."""
    may_change = transitions.IMPORT.role_may(request.membership)
    facts |= {
        "totals": Totals.of(list(pool.filter(is_active=True).values_list("votes", flat=True))),
        "may_change": may_change,
    }
    if may_change:
        facts |= {
            "open_pairs": open_pairs(request.membership.congress),
            "taken_off": pool.filter(is_active=False),
        }
    else:
        table.columns.hide("change")
    return render_list(request, table, template, facts, excel=may_change)


# -- People on the committee's list and voter representatives, changed by hand.


PAGE_OF = {"committee": "standing_members", "voters": "voter_reps"}


@require_http_methods(["GET", "POST"])
@only_who_may(transitions.EDIT_LISTED_PERSON)
def edit_listed_person(request: MemberRequest, listed: str, number: int) -> HttpResponse:
    person = _person(request, listed, number)
    return answer(
        request,
        lambda by, **facts: listed_actions.edit_listed_person(person=person, facts=facts, by=by),
        FORMS[listed](posted(request), instance=_person(request, listed, number)),
        template="roster/edit_listed_person.html",
        facts={"person": person, "listed": listed, "back": PAGE_OF[listed]},
        message=_("Changes saved."),
        then=redirect(PAGE_OF[listed]),
    )


@require_POST
@only_who_may(transitions.EDIT_LISTED_PERSON)
def set_listed_person(request: MemberRequest, listed: str, number: int) -> HttpResponse:
    """One click: `votes` or `is_active` becomes yes or no."""
    person = _person(request, listed, number)
    facts = {name: request.POST[name] == "yes" for name in ("votes", "is_active") if name in request.POST}
    listed_actions.edit_listed_person(person=person, facts=facts, by=request.membership)
    return redirect(PAGE_OF[listed])


def _person(request: MemberRequest, listed: str, number: int) -> ListedPerson:
    if listed not in LISTS:
        raise Http404
    return get_object_or_404(LISTS[listed], pk=number, congress=request.membership.congress)


# -- Views in which the office confirms whether entries on two lists are the same person.


@require_safe
@only_who_may(transitions.RESOLVE_SAME_PERSON)
def same_person(request: MemberRequest) -> HttpResponse:
    return render(request, "roster/same_person.html", {"pairs": pairs_of(request.membership.congress)})


@require_POST
@only_who_may(transitions.RESOLVE_SAME_PERSON)
def resolve_same_person(request: MemberRequest, listed: str, person: int, deputy: int) -> HttpResponse:
    by = request.membership
    if listed not in LISTS:
        raise Http404
    listed_actions.resolve_same_person(
        person=get_object_or_404(LISTS[listed], pk=person, congress=by.congress),
        deputy=get_object_or_404(deputies_visible_to(by), pk=deputy),
        same=request.POST.get("same") == "yes",
        by=by,
    )
    return redirect("same_person")
