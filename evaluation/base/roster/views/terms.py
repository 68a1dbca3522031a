"""Views of the congress itself: its terms, and the congresses below it."""

from functools import partial
from itertools import pairwise

from django.forms import Form
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from documents.forms.answering import posted
from evaluation.base.core.pages.action_page import ActionPage
from evaluation.base.core.tables import render_list
from evaluation.base.core.undoing.reversals import fixed_page
from evaluation.base.core.views import answer, check_form, only_who_may
from evaluation.base.roster import transitions
from evaluation.base.roster.accounts.credentials import initial_password
from evaluation.base.roster.actions import congress
from evaluation.base.roster.actions.setting_up import set_up_subordinate
from evaluation.base.roster.forms.office import CloseTermForm, CongressForm, CorrectTermForm, OpenTermForm
from evaluation.base.roster.importing.read_for import read_uploaded
from evaluation.base.roster.lower_offices import level_below
from evaluation.base.roster.models import RosterImport, TableImport, Term, User
from evaluation.base.roster.office import deputies_level
from evaluation.base.roster.queries.other_terms import latest_other_terms
from evaluation.base.roster.queries.visible import congresses_visible_to
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.seats.terms import term_before
from evaluation.base.roster.states import Role
from evaluation.base.roster.tables import CongressesTable, TermsTable


@require_safe
@only_who_may(transitions.OPEN_TERM)
def terms(request: MemberRequest) -> HttpResponse:
    found = Term.objects.filter(congress=request.membership.congress).order_by("-number")
    table, newest_first = TermsTable(found.annotate(is_last=transitions.IS_LAST.holds)), list(found)
    after_gap = [
        term
        for term, previous in pairwise(newest_first)
        if previous.ended_on and (term.started_on - previous.ended_on).days > 1 and term.number == previous.number + 1
    ]
    context = {"running": any(term.ended_on is None for term in newest_first), "after_gap": after_gap}
    others = {"other_terms": latest_other_terms(request.membership.congress)}
    return render_list(request, table, "roster/terms.html", context | others)


def waiting_table(request: MemberRequest) -> TableImport | None:
    """Return the person's uploaded roster that `?table=` names."""
    by, number = request.membership, request.GET.get("table", "")
    tables = TableImport.objects.filter(by=by, kind=RosterImport.KIND, saved_at=None).only("pk")
    return next((table for table in tables if str(table.pk) == number), None) if number else None


def _term(request: MemberRequest, number: int) -> Term:
    """Return the congress's term (届) with this number, or raise Http404."""
    return get_object_or_404(Term, congress=request.membership.congress, number=number)


def _list_asked(request: MemberRequest) -> str:
    """The page from which a term is being put right."""
    is_guided = request.GET.get("from") == "term_change" and request.membership.role == Role.ORGANISER
    return "term_change" if is_guided else "terms"


@require_http_methods(["GET", "POST"])
@only_who_may(transitions.OPEN_TERM)
def open_term(request: MemberRequest) -> HttpResponse:
    """`?table=`, `?for=deputy`: asked on the way to that import or form, to which it leads back.

    `?for=year`: the first step of setting up a year, which leads on to the second.
    """
    table = waiting_table(request)
    named = read_uploaded(table).terms.get(deputies_level(request.membership.congress)) if table else None
    back = reverse("table_import", args=[table.pk]) if table else ""
    back = reverse("add_deputy") if request.GET.get("for") == "deputy" else back
    onward = reverse("import_roster", query={"for": "year"}) if request.GET.get("for") == "year" else "terms"
    return answer(
        request,
        partial(congress.open_term, congress=request.membership.congress),
        OpenTermForm(posted(request), initial={"number": named.number if named else None}),
        template="roster/open_term.html",
        facts={"table": table, "is_asked": bool(back)},
        message="" if back else _("Term started. Now import the new roster."),
        then=redirect(back or onward),
        edits=False,
    )


@require_http_methods(["GET", "POST"])
@only_who_may(transitions.CORRECT_TERM)
def correct_term(request: MemberRequest, number: int) -> HttpResponse:
    """The first day of a term was taken down wrongly."""
    term = _term(request, number)
    return answer(
        request,
        partial(congress.correct_term, term=term),
        CorrectTermForm(posted(request), ending=term_before(term), initial={"started_on": term.started_on}),
        template="roster/correct_term.html",
        facts={"term": term, "previous": term_before(term), "back": _list_asked(request)},
        message=_("Start date corrected. Both dates stay on record."),
        then=redirect(_list_asked(request)),
    )


reopen_term = ActionPage(
    congress.reopen_term,
    row=_term,
    guard=only_who_may(transitions.REOPEN_TERM),
    title=lambda term: _("Reopen term %(number)s") % {"number": term.in_words},
    explanation=[gettext_lazy("The term runs again, and so do the mandates that ended with it.")],
    button=gettext_lazy("Reopen this term"),
    back=fixed_page("terms"),
    message=gettext_lazy("The term runs again."),
)


@require_http_methods(["GET", "POST"])
@only_who_may(transitions.TAKE_BACK_TERM)
def take_back_term(request: MemberRequest, number: int) -> HttpResponse:
    term, back = _term(request, number), _list_asked(request)
    check_form(request, transitions.TAKE_BACK_TERM, term)
    return answer(
        request,
        partial(congress.take_back_term, term=term),
        Form(posted(request)),
        template="roster/take_back_term.html",
        facts={"term": term, "previous": term_before(term), "mandates": term.mandates.count(), "back": back},
        message=_("Term taken back."),
        then=redirect(back),
    )


@require_http_methods(["GET", "POST"])
@only_who_may(transitions.CLOSE_TERM)
def close_term(request: MemberRequest, number: int) -> HttpResponse:
    term = _term(request, number)
    return answer(
        request,
        partial(congress.close_term, term=term),
        CloseTermForm(posted(request), ending=term),
        template="roster/close_term.html",
        facts={"term": term, "running": term.mandates.filter(ended_on=None).count()},
        message=_("Term closed. All its mandates have ended."),
        then=redirect("terms"),
    )


@require_safe
@only_who_may(transitions.CREATE_CONGRESS)
def congresses(request: MemberRequest) -> HttpResponse:
    found = congresses_visible_to(request.membership).select_related("parent")
    return render_list(request, CongressesTable(found), "roster/congresses.html")


@never_cache
@require_http_methods(["GET", "POST"])
@only_who_may(transitions.CREATE_CONGRESS)
def create_congress(request: MemberRequest) -> HttpResponse:
    password = initial_password()

    def show_password(administrator: tuple[User, bool]) -> HttpResponse:
        user, is_new = administrator
        return render(request, "roster/initial_password.html", {"person": user, "password": password if is_new else ""})

    do, form = partial(set_up_subordinate, password=password), CongressForm(posted(request))
    form.fields["level"].initial = level_below(request.membership.congress)
    return answer(request, do, form, template="roster/create_congress.html", then=show_password)
