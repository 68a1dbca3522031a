"""The departments that answer suggestions, and their people."""

from functools import partial

from django.contrib import messages
from django.db.models import Prefetch
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from evaluation.base.core.lists.natural_order import Natural
from evaluation.base.core.tables import render_list
from evaluation.base.core.views import answer, only_who_may
from evaluation.base.roster import transitions
from evaluation.base.roster.actions.enrol import Contact, add_departments
from evaluation.base.roster.forms.departments import DepartmentsForm
from evaluation.base.roster.models import Department, Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.tables import DepartmentsTable


@require_http_methods(["GET", "POST"])
@only_who_may(transitions.ADD_DEPARTMENTS)
def departments(request: MemberRequest) -> HttpResponse:
    """The list, and a field into which a whole table can be pasted."""
    running = Membership.objects.filter(ended_at=None).select_related("user")
    found = Department.objects.filter(congress=request.membership.congress_id).order_by(Natural("name"))
    table = DepartmentsTable(found.prefetch_related(Prefetch("memberships", running, "people")))

    def add(*, lines: list[Contact], by: Membership) -> None:
        new = add_departments(congress=by.congress, contacts=lines, by=by)
        added = ngettext("%d person was added.", "%d people were added.", len(new)) % len(new)
        messages.success(request, added if new else _("Saved."))

    page = partial(render_list, request, table, "roster/departments.html", excel=request.method == "GET")
    return answer(request, add, DepartmentsForm(posted(request)), template=page, then=redirect("departments"))
