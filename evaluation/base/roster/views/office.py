"""Views of the office: what can be set, and the people who sign in."""

from copy import copy
from functools import partial

from django.contrib import messages
from django.db.models import Prefetch
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import posted
from evaluation.base.core.installation.phone_access import has_phone_access
from evaluation.base.core.pages.action_page import ActionPage, own_congress
from evaluation.base.core.tables import render_list
from evaluation.base.core.undoing.reversals import fixed_page
from evaluation.base.core.views import answer, only_for, only_who_may
from evaluation.base.roster import transitions
from evaluation.base.roster.accounts.credentials import initial_password
from evaluation.base.roster.actions import accounts
from evaluation.base.roster.actions import congress as congress_actions
from evaluation.base.roster.forms.office import RoleForm, UserAndRoleForm
from evaluation.base.roster.forms.settings import AreasForm, OfficeForm
from evaluation.base.roster.models import Congress, Membership, User
from evaluation.base.roster.office import organiser_of, signature_of
from evaluation.base.roster.queries.people import names_of_users
from evaluation.base.roster.queries.visible import users_visible_to
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import HANDED_OVER, ROLE_SENTENCES, Role
from evaluation.base.roster.tables import UsersTable
from evaluation.base.roster.views.keepers import administrator_of, backup_keeper_of


@require_safe
@only_for(Role.ADMINISTRATOR, Role.ORGANISER)
def settings(request: MemberRequest) -> HttpResponse:
    """Everything that is set once in a while, on one page."""
    by = request.membership
    facts = {"may_create_congress": transitions.CREATE_CONGRESS.role_may(by), "may_word": by.role == Role.ORGANISER}
    facts["may_back_up"] = backup_keeper_of(request) is not None
    facts["may_see_status"] = administrator_of(request) is not None
    facts["has_phone_access"] = has_phone_access()
    return render(request, "roster/settings.html", facts)


def _names_in_documents(congress: Congress) -> str:
    text = _("Documents currently refer to “%(organiser)s” and are signed “%(signature)s”.")
    return text % {"organiser": organiser_of(congress), "signature": signature_of(congress)}


set_office = ActionPage(
    congress_actions.set_office,
    lambda request, congress: OfficeForm(posted(request), instance=copy(congress)),  # validation writes into it
    row=own_congress,
    guard=only_who_may(transitions.SET_OFFICE),
    title=gettext_lazy("Your office"),
    lead=gettext_lazy("These names appear in documents. People who need help can call this phone number."),
    explanation=[_names_in_documents],
    button=gettext_lazy("Save"),
    back=fixed_page("settings"),
    trail=gettext_lazy("Settings"),
    message=gettext_lazy("Saved. New documents will use these details."),
    then=lambda _request, _congress: redirect("set_office"),
)


@require_http_methods(["GET", "POST"])
@only_who_may(transitions.SET_OFFICE)
def choose_areas(request: MemberRequest) -> HttpResponse:
    """Which areas beyond the evaluation stand in the menu."""
    congress = request.membership.congress
    return answer(
        request,
        partial(congress_actions.set_office, congress=congress),
        AreasForm(posted(request), congress=congress),
        template="roster/choose_areas.html",
        message=_("Saved. The menu has changed for everybody in your congress."),
        then=redirect("choose_areas"),
    )


@require_safe
@only_who_may(transitions.GRANT_ROLE)
def users(request: MemberRequest) -> HttpResponse:
    by = request.membership
    roles = Membership.objects.filter(congress=by.congress, ended_at=None).select_related("group")
    people = users_visible_to(by).order_by("pk").prefetch_related(Prefetch("memberships", roles, "roles_here"))
    facts = {
        "may_make": transitions.CREATE_USER.role_may(by),
        "administrators": roles.filter(role=Role.ADMINISTRATOR).select_related("user"),
        "own_administrator": next((one for one in request.memberships if one.role == Role.ADMINISTRATOR), None),
    }
    return render_list(request, UsersTable(people, names_of_users(by.congress)), "roster/users.html", facts)


@never_cache
@require_http_methods(["GET", "POST"])
@only_who_may(transitions.CREATE_USER)
def create_user(request: MemberRequest) -> HttpResponse:
    """An account with its first role; the initial password is shown once."""
    by, password = request.membership, initial_password()
    return answer(
        request,
        partial(accounts.create_member, congress=by.congress, password=password),
        UserAndRoleForm(posted(request), by=by),
        template="roster/create_user.html",
        then=lambda made: render(request, "roster/initial_password.html", {"person": made[0], "password": password}),
    )


@require_safe
@only_who_may(transitions.GRANT_ROLE)
def user(request: MemberRequest, number: int) -> HttpResponse:
    by = request.membership
    person = _person(request, number)
    roles = person.memberships.filter(congress=by.congress).select_related("group", "deputy").order_by("ended_at", "pk")
    facts = {
        "person": person,
        "name": names_of_users(by.congress)[person.pk],
        "roles": [(role, ROLE_SENTENCES[Role(role.role)]) for role in roles],
        "links": person.personal_links.filter(congress=by.congress)[:5],
        "may_make": transitions.CREATE_USER.role_may(by),
        "handed": transitions.END_ROLE.open_to(by).filter(user=person, ended_at=None, role__in=HANDED_OVER),
    }
    return render(request, "roster/user.html", facts)


@require_http_methods(["GET", "POST"])
@only_who_may(transitions.GRANT_ROLE)
def grant_role(request: MemberRequest, number: int) -> HttpResponse:
    by, person = request.membership, _person(request, number)
    return answer(
        request,
        partial(accounts.grant_role, user=person, congress=by.congress),
        RoleForm(posted(request), by=by),
        template="roster/grant_role.html",
        facts=lambda: {"person": person, "name": names_of_users(by.congress)[person.pk]},
        message=_("%(name)s now has this role.") % {"name": person.name},
        then=redirect("user", number=number),
    )


@require_POST
@only_who_may(transitions.END_ROLE)
def end_role(request: MemberRequest, number: int) -> HttpResponse:
    here = Membership.objects.filter(congress=request.membership.congress).exclude(role=Role.SYSTEM)
    role = get_object_or_404(here, pk=number)
    accounts.end_role(membership=role, by=request.membership)
    messages.success(request, _("Role ended."))
    return redirect("user", number=role.user_id)


@never_cache
@require_POST
@only_who_may(transitions.RESET_PASSWORD)
def reset_password(request: MemberRequest, number: int) -> HttpResponse:
    person = _person(request, number)
    password = initial_password()
    accounts.reset_password(user=person, password=password, by=request.membership)
    return render(request, "roster/initial_password.html", {"person": person, "password": password})


@require_POST
@only_who_may(transitions.SET_USER_ACTIVE)
def set_user_active(request: MemberRequest, number: int) -> HttpResponse:
    person = _person(request, number)
    active = request.POST.get("active") == "yes"
    accounts.set_user_active(user=person, active=active, by=request.membership)
    messages.success(request, _("Account reopened.") if active else _("The account is closed."))
    return redirect("user", number=number)


@require_POST
@only_who_may(transitions.ERASE_USER)
def erase_user(request: MemberRequest, number: int) -> HttpResponse:
    person = _person(request, number)
    accounts.erase_user(user=person, by=request.membership)
    messages.success(request, _("The account holder can no longer be identified."))
    return redirect("user", number=number)


def _person(request: MemberRequest, number: int) -> User:
    return get_object_or_404(users_visible_to(request.membership), pk=number)
