"""Views of the deputies: the list, one person, changes by hand."""

from copy import copy
from datetime import date
from functools import partial

from django.contrib import messages
from django.db.models import Count, F, Q, QuerySet
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.formats import localize
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import posted
from evaluation.base.core.actions import atomic_action
from evaluation.base.core.lists.name_order import NameOrder, name_key
from evaluation.base.core.pages.action_page import ActionPage, own_congress
from evaluation.base.core.tables import render_list, statistics_as_excel, wants_excel
from evaluation.base.core.undoing.reversals import fixed_page
from evaluation.base.core.views import answer, only_for, only_who_may
from evaluation.base.roster import transitions
from evaluation.base.roster.accounts.audiences import READ_DUTY_FILES
from evaluation.base.roster.actions import mandates as mandates_actions
from evaluation.base.roster.forms.deputies import AddDeputyForm, DeputyForm, EndMandateForm, LeaveForm, MoveForm
from evaluation.base.roster.models import Congress, Deputy, Mandate, Membership, Term
from evaluation.base.roster.office import deputies_level
from evaluation.base.roster.presenters.composition import parts_of
from evaluation.base.roster.queries.composition import composition_of
from evaluation.base.roster.queries.lists import by_person, empty_columns, levels_by_person, listed_mandates
from evaluation.base.roster.queries.visible import (
    SEES_WHOLE_CONGRESS,
    deputies_visible_to,
    groups_visible_to,
    mandates_visible_to,
    reads_personal_data,
)
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.seats.holding import (
    BACKWARDS,
    TERM_ENDED,
    has_ended,
    in_open_term,
    is_over,
    not_ended,
    running,
    runs_on,
    with_correctable_end,
)
from evaluation.base.roster.seats.levels import OWN_LEVEL_FIRST
from evaluation.base.roster.seats.own_terms import OwnTerms, is_own_level
from evaluation.base.roster.seats.re_election import with_re_election
from evaluation.base.roster.seats.reported import reported_years
from evaluation.base.roster.seats.terms import term_on, terms_of
from evaluation.base.roster.states import Role
from evaluation.base.roster.tables import DeputiesTable


@require_safe
def deputies(request: MemberRequest) -> HttpResponse:
    """The deputies of today's term, or of `?term=`, by group. For a running term the file has those who serve."""
    by = request.membership
    terms, term = terms_of(by.congress_id), _term_asked(request)
    group = request.GET.get("group", "")
    mandates = listed_mandates(by, term, group=group)
    is_running = term and not is_over(term)
    if wants_excel(request):  # a row for each mandate, as an import reads it
        rows = with_re_election(mandates.filter(not_ended()) if is_running else mandates)
    else:
        rows = by_person(mandates).annotate(runs_on=running(), is_held=not_ended())
    if by.congress.name_order == NameOrder.STROKES:
        rows = rows.order_by("group__order", name_key("deputy__"), "pk")
    table = DeputiesTable(rows)
    table.years = reported_years(mandates)
    table.further = {} if wants_excel(request) else levels_by_person(mandates)
    if not table.years:
        table.columns.hide("reported")
    for column in empty_columns(mandates):
        table.columns.hide(column)
    if not reads_personal_data(by):
        table.columns.hide("remark")  # the reasons for leave and for the end of a mandate
    has_ended_first = Q(ended_on__lt=term.ended_on) if term and term.ended_on else ~not_ended()
    left_early = has_ended_first & ~Q(end_reason__in=TERM_ENDED)
    is_own = Q(deputy__in=mandates.filter(level=deputies_level(by.congress)).values("deputy"))
    is_of_former_term = has_ended_first & Q(end_reason__in=TERM_ENDED)  # of another congress
    counted = {
        "left": left_early,
        "own": is_own,
        "of_other_levels": ~is_own & ~is_of_former_term,
        "former": is_of_former_term,
    }
    counts = {name: Count("pk", filter=which) for name, which in counted.items()}
    other_level = _only_other_level(mandates, by.congress)
    facts = {
        "term": term,
        "terms": terms,
        "own_term": OwnTerms(by.congress).of_level(term, other_level) if term and other_level else None,
        "is_running": is_running,
        **({} if request.GET.get("q") else by_person(mandates).aggregate(**counts)),
        "groups": groups_visible_to(by),
        "group": group,
        "may_change": transitions.IMPORT.role_may(by),
        "sees_all": by.role in SEES_WHOLE_CONGRESS,
        "backwards": Mandate.objects.filter(BACKWARDS, term__congress=by.congress_id).select_related("deputy", "term"),
    }
    return render_list(request, table, "roster/deputies.html", facts, excel=transitions.IMPORT.role_may(by))


def _only_other_level(mandates: QuerySet[Mandate], congress: Congress) -> str:
    """Return the level of these seats if all of them are of one other congress."""
    levels = list(mandates.order_by().values_list("level", flat=True).distinct())
    return levels[0] if len(levels) == 1 and not is_own_level(levels[0], congress) else ""


@require_safe
def deputy(request: MemberRequest, number: int) -> HttpResponse:
    person = _person(request, number)
    mandates = (
        mandates_visible_to(request.membership)
        .filter(deputy=person)
        .order_by(F("ended_on").asc(nulls_first=True), "-term__number", OWN_LEVEL_FIRST, "pk")
    )
    known = person.labelled_details
    held = list(with_re_election(mandates).select_related("deputy__congress", "term", "group", "constituency"))
    years, own_terms = reported_years(held), OwnTerms(person.congress)
    facts = {
        "person": person,
        "personal": reads_personal_data(request.membership),
        "known": [(what, value) for what, value in known if value],
        "missing": [what for what, value in known if not value],
        "mandates": held,
        "running": [mandate for mandate in held if runs_on(mandate)],
        "ended": [mandate for mandate in held if has_ended(mandate)],
        "in_open_term": mandates.filter(in_open_term()),
        "reported": [(mandate, own_terms.of_seat(mandate), sorted(years[mandate.pk])) for mandate in held],
        "may_change": transitions.EDIT_DEPUTY.role_may(request.membership),
        "may_note": transitions.GRANT_LEAVE.role_may(request.membership),
        "reads_file": request.membership.role in READ_DUTY_FILES,
    }
    return render(request, "roster/deputy.html", facts)


def _person(request: MemberRequest, number: int) -> Deputy:
    return get_object_or_404(deputies_visible_to(request.membership), pk=number)


def _mandate(request: MemberRequest, number: int) -> Mandate:
    visible = mandates_visible_to(request.membership).select_related("deputy", "term")
    return get_object_or_404(visible, pk=number)


def _deputy_form(request: MemberRequest, deputy: Deputy) -> DeputyForm:
    seats = deputy.mandates.select_related("term").annotate(is_end_correctable=with_correctable_end())
    mandates = list(seats.order_by("-term__number", "pk"))
    return DeputyForm(posted(request), instance=copy(deputy), mandates=mandates)


@atomic_action
def _save_deputy(
    *,
    deputy: Deputy,
    by: Membership,
    lock_version: int,
    first_days: dict[Mandate, date] | None = None,
    spans: dict[Mandate, tuple[date, date | None]] | None = None,
    **details: str,
) -> None:
    mandates_actions.edit_deputy(deputy=deputy, lock_version=lock_version, facts=details, by=by)
    for mandate, day in (first_days or {}).items():
        mandates_actions.correct_first_day(mandate=mandate, started_on=day, by=by)
    for mandate, (first, end) in (spans or {}).items():
        mandates_actions.correct_days_in_office(mandate=mandate, started_on=first, ended_on=end, by=by)


edit_deputy = ActionPage(
    _save_deputy,
    _deputy_form,
    row=_person,
    transition=transitions.EDIT_DEPUTY,
    guard=only_who_may(transitions.EDIT_DEPUTY),
    title=lambda deputy: _("%(name)s: edit details") % {"name": deputy.distinct_name},
    button=gettext_lazy("Save changes"),
    back=lambda deputy: reverse("deputy", args=[deputy.pk]),
    message=gettext_lazy("Changes saved."),
)


def _added(request: MemberRequest, mandate: Mandate) -> HttpResponse:
    text = _("%(name)s added to the roster of term %(number)s.")
    messages.success(request, text % {"name": mandate.deputy.name, "number": mandate.term.in_words})
    return redirect("edit_deputy", number=mandate.deputy_id)


_add_deputy = ActionPage(
    mandates_actions.add_deputy,
    lambda request, congress: AddDeputyForm(
        posted(request), initial={"level": deputies_level(congress)}, congress=congress
    ),
    row=own_congress,
    title=gettext_lazy("Add a deputy"),
    button=gettext_lazy("Add this deputy"),
    back=fixed_page("deputies"),
    then=_added,
)


@only_who_may(transitions.ADD_DEPUTY)
def add_deputy(request: MemberRequest) -> HttpResponse:
    """Ask for the term first if none is running."""
    running = Term.objects.filter(congress=request.membership.congress_id, ended_on=None)
    if request.method == "GET" and not running.exists():
        return redirect(reverse("open_term", query={"for": "deputy"}))
    return _add_deputy(request)


def _page_of_holder(mandate: Mandate) -> str:
    return reverse("deputy", args=[mandate.deputy_id])


grant_leave = ActionPage(
    mandates_actions.grant_leave,
    lambda request, mandate: LeaveForm(
        posted(request), initial={"reason": mandate.leave_reason, "until": mandate.leave_until}
    ),
    row=_mandate,
    guard=only_who_may(transitions.GRANT_LEAVE),
    title=lambda mandate: _("%(name)s: leave") % {"name": mandate.deputy.distinct_name},
    button=gettext_lazy("Record leave"),
    back=_page_of_holder,
    message=gettext_lazy("Leave recorded. The next proposed list will take it into account."),
)


def _move_form(request: MemberRequest, mandate: Mandate) -> MoveForm:
    stored = {"group": mandate.group_id, "group_role": mandate.group_role, "constituency": mandate.constituency_id}
    return MoveForm(posted(request), congress=request.membership.congress, initial=stored)


move_mandate = ActionPage(
    mandates_actions.move_mandate,
    _move_form,
    row=_mandate,
    guard=only_who_may(transitions.MOVE_MANDATE),
    title=lambda mandate: _("%(name)s: group and constituency") % {"name": mandate.deputy.distinct_name},
    lead=gettext_lazy(
        "An evaluation in progress stays with its original group. The change applies from the next plan."
    ),
    button=gettext_lazy("Save change"),
    back=_page_of_holder,
    message=gettext_lazy("Changes saved."),
)


@require_POST
@only_who_may(transitions.RESUME_MANDATE)
def resume_mandate(request: MemberRequest, number: int) -> HttpResponse:
    mandate = _mandate(request, number)
    mandates_actions.resume_mandate(mandate=mandate, by=request.membership)
    messages.success(request, _("Mandate restored. Both changes stay on record."))
    return redirect("deputy", number=mandate.deputy_id)


@require_http_methods(["GET", "POST"])
@only_who_may(transitions.END_MANDATE)
def end_mandate(request: MemberRequest, number: int) -> HttpResponse:
    mandate = _mandate(request, number)

    def ended(changed: Mandate) -> HttpResponse:
        text = _("%(name)s's mandate has ended.") if has_ended(changed) else _("%(name)s's mandate ends on %(day)s.")
        messages.success(request, text % {"name": changed.deputy.name, "day": localize(changed.ended_on)})
        return redirect("deputy", number=changed.deputy_id)

    return answer(
        request,
        partial(mandates_actions.end_mandate, mandate=mandate),
        EndMandateForm(posted(request)),
        template="roster/end_mandate.html",
        facts={"mandate": mandate},
        then=ended,
        edits=False,
    )


@require_safe
@only_for(Role.ADMINISTRATOR, Role.ORGANISER, Role.PRESIDIUM)
def composition(request: MemberRequest) -> HttpResponse:
    """Of whom the deputies are made up: published figures, as tables and charts, or as one Excel table."""
    term = _term_asked(request)
    made_of = composition_of(term) if term else None
    parts = parts_of(made_of) if made_of else []
    if wants_excel(request):
        return statistics_as_excel(_("Composition"), parts)
    return render(request, "roster/composition.html", {"term": term, "made_of": made_of, "parts": parts})


def _term_asked(request: MemberRequest) -> Term | None:
    """Return the term that `?term=` names, or else today's."""
    congress_id = request.membership.congress_id
    asked = (term for term in terms_of(congress_id) if str(term.number) == request.GET.get("term"))
    return next(asked, None) or term_on(congress_id, timezone.localdate())
