"""Views of the personal cards."""

from collections.abc import Iterator
from datetime import datetime
from functools import partial

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db.models import Q, QuerySet
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import posted
from evaluation.base.core.tables import render_list
from evaluation.base.core.views import answer, only_who_may
from evaluation.base.core.wording import join_words
from evaluation.base.roster import transitions
from evaluation.base.roster.actions import accounts
from evaluation.base.roster.actions import enrol as enrol_actions
from evaluation.base.roster.actions.enrol import office_namesakes
from evaluation.base.roster.forms.office import CardsForm
from evaluation.base.roster.models import DeputyGroup, Mandate, Membership, PersonalLink, User
from evaluation.base.roster.presenters.cards import card_of
from evaluation.base.roster.queries.people import names_of_users, never_by_link, roles_by_user, valid_links
from evaluation.base.roster.queries.visible import groups_visible_to
from evaluation.base.roster.requests import MemberRequest, printed_address
from evaluation.base.roster.seats.holding import not_ended
from evaluation.base.roster.states import Role
from evaluation.base.roster.tables import PersonalLinksTable

ASK_FOR_CARDS = "roster/make_personal_links.html"
OF_DEPUTIES = (Role.DEPUTY, Role.GROUP_LEADER)
A_SHEET = 200  # maximum cards per request; print more group by group


@never_cache
@require_safe
@only_who_may(transitions.MAKE_LINK)
def personal_links(request: MemberRequest) -> HttpResponse:
    """The cards that are valid now."""
    here = valid_links().filter(congress=request.membership.congress).select_related("user")
    table = PersonalLinksTable(here.order_by("pk"), names_of_users(request.membership.congress))
    return render_list(request, table, "roster/personal_links.html")


@never_cache
@require_http_methods(["GET", "POST"])
@only_who_may(transitions.MAKE_LINK)
def make_personal_links(request: MemberRequest) -> HttpResponse:
    """Create a sheet of cards. Their secrets appear only in this response."""
    form = CardsForm(posted(request), by=request.membership)
    return answer(
        request, partial(_make_cards, request, form), form, template=ASK_FOR_CARDS, then=lambda page: page, edits=False
    )


def _make_cards(
    request: MemberRequest,
    form: CardsForm,
    *,
    role: str,
    group: DeputyGroup | None,
    until: datetime,
    anew: bool,
    enrol: bool,
    by: Membership,
) -> HttpResponse:
    """The sheet, or first the question whether cards that are still valid are to end."""
    if enrol and role in OF_DEPUTIES:
        enrol_actions.enrol_deputies(congress=by.congress, group=group, by=by)
        _name_those_left_out(request)
    people = _people(by, role, group)
    valid = {
        link.user_id: link for link in valid_links().filter(congress=by.congress).select_related("user", "congress")
    }
    holders = [valid[user.pk] for user in people if user.pk in valid]
    wanted = people if anew else [user for user in people if user.pk not in valid]
    if not wanted:
        raise ValidationError(_nobody(holders, by, role, group))
    asked = ",".join(str(link.pk) for link in holders)  # whose cards were named: another choice is asked about again
    if anew and request.POST.get("sure", "") != asked:
        return render(request, ASK_FOR_CARDS, {"form": form, "ending": _names(holders), "asked": asked})
    left_out = [*_left_out(by, role, group, people), *_beyond_the_sheet(wanted)]
    return _sheet(request, wanted[:A_SHEET], until, holders, anew=anew, left_out=left_out)


def _left_out(by: Membership, role: str, group: DeputyGroup | None, people: list[User]) -> Iterator[str]:
    """Who was meant and gets no card, and why."""
    if barred := _roles(by, role, group).exclude(user__in=people).select_related("user"):
        names = join_words(dict.fromkeys(member.user.name for member in barred))
        yield _("They sign in with a password, because of another role: %(names)s") % {"names": names}
    if role == Role.DEPUTY:
        seats = Mandate.objects.filter(not_ended(), deputy__congress=by.congress, **({"group": group} if group else {}))
        if lacking := seats.exclude(deputy__in=_roles(by, role, None).exclude(deputy=None).values("deputy")):
            names = join_words(dict.fromkeys(seat.deputy.distinct_name for seat in lacking.select_related("deputy")))
            yield _("They have no account that can sign in: %(names)s") % {"names": names}


def _beyond_the_sheet(wanted: list[User]) -> Iterator[str]:
    if len(wanted) > A_SHEET:
        yield _("This sheet is full. People who still need a card: %(count)s") % {"count": len(wanted) - A_SHEET}


def _nobody(holders: list[PersonalLink], by: Membership, role: str, group: DeputyGroup | None) -> str:
    """Why no card is made."""
    if holders:
        return _("They all already have a valid card: %(names)s. One card covers all its holder's roles.") % {
            "names": _names(holders)
        }
    if _roles(by, role, group).exists():
        return _("These people also hold a role that needs a password, so they get no card.")
    if group is not None and _roles(by, role, None).exists():
        return _("No one in %(group)s has this role. Choose another group, or all groups.") % {"group": group.name}
    return _("No one has this role yet.")


def _names(links: list[PersonalLink]) -> str:
    names = names_of_users(links[0].congress) if links else {}
    return join_words(names[link.user_id] for link in links)


def _sheet(
    request: MemberRequest,
    people: list[User],
    until: datetime,
    holders: list[PersonalLink],
    *,
    anew: bool,
    left_out: list[str],
) -> HttpResponse:
    """Make the cards and show them; whose earlier card ended with it, or goes on, is named."""
    by = request.membership
    entrance = printed_address(request, reverse("enter"))
    made = [accounts.make_personal_link(user=user, congress=by.congress, expires_at=until, by=by) for user in people]
    roles = roles_by_user(by.congress, people)
    names = names_of_users(by.congress)
    cards = [card_of(names[link.user_id], roles[link.user_id], secret, entrance) for link, secret in made]
    message = (
        {"replaced": _names([link for link in holders if link.user in people])}
        if anew
        else {"unchanged": _names(holders)}
    )
    return render(
        request,
        "roster/cards.html",
        {"cards": cards, "until": until, "entrance": entrance, "left_out": left_out, **message},
    )


@require_POST
@only_who_may(transitions.REVOKE_LINK)
def revoke_personal_link(request: MemberRequest, number: int) -> HttpResponse:
    link = get_object_or_404(PersonalLink, pk=number, congress=request.membership.congress)
    accounts.revoke_personal_link(link=link, by=request.membership)
    messages.success(request, _("%(name)s's card has been revoked.") % {"name": link.user.name})
    return redirect("personal_links")


@require_POST
@only_who_may(transitions.ENROL_DEPUTIES)
def enrol_deputies(request: MemberRequest) -> HttpResponse:
    new = enrol_actions.enrol_deputies(congress=request.membership.congress, by=request.membership)
    messages.success(request, _("Roles granted to deputies and group leaders: %(count)s.") % {"count": len(new)})
    _name_those_left_out(request)
    return redirect("make_personal_links")


def _name_those_left_out(request: MemberRequest) -> None:
    words = _(
        "No account was made for %(name)s: an account of the office has this name. Give that account the deputy's "
        "role, or, if these are two people, add an account for the deputy."
    )
    for deputy, account in office_namesakes(request.membership.congress):
        if account is None:
            messages.warning(request, words % {"name": deputy.distinct_name})


@require_POST
@only_who_may(transitions.ENROL_VOTERS)
def enrol_voters(request: MemberRequest) -> HttpResponse:
    """The voter representatives of every group that the current user sees."""
    by = request.membership
    groups = groups_visible_to(by)
    count = sum(len(enrol_actions.enrol_voters(group=group, by=by)) for group in groups)
    messages.success(request, _("Voter representatives who can now enter opinions: %(count)s.") % {"count": count})
    return redirect("voter_reps")


def _roles(by: Membership, role: str, group: DeputyGroup | None) -> QuerySet[Membership]:
    roles = Membership.objects.filter(congress=by.congress, role=role, ended_at=None, user__is_active=True)
    if group is not None:
        seats = Mandate.objects.filter(not_ended(), group=group)  # a deputy's group is that of the mandate
        roles = roles.filter(Q(deputy__in=seats.values("deputy")) if role == Role.DEPUTY else Q(group=group))
    return roles


def _people(by: Membership, role: str, group: DeputyGroup | None) -> list[User]:
    """Those with the role who may come by a card, each once."""
    allowed = _roles(by, role, group).exclude(user__memberships__in=never_by_link()).select_related("user")
    return list({role.user_id: role.user for role in allowed.order_by("group__order", "pk")}.values())
