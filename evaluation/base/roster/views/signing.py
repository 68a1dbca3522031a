"""Views of signing in and out."""

from datetime import timedelta
from typing import Any, cast

from axes.helpers import get_cool_off
from django.conf import settings
from django.contrib.auth import login, logout, update_session_auth_hash
from django.contrib.auth.decorators import login_not_required
from django.contrib.auth.forms import AuthenticationForm
from django.contrib.auth.views import LoginView
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import redirect, render
from django.utils.decorators import method_decorator
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods, require_POST

from documents.forms.answering import answer_form, posted
from evaluation.base.core.views import answer
from evaluation.base.roster.accounts.demo_accounts import PASSWORD, DemoAccount, demo_accounts
from evaluation.base.roster.actions import accounts
from evaluation.base.roster.backend import BACKEND
from evaluation.base.roster.forms.signing import ChangePasswordForm, CodeForm, SignInForm
from evaluation.base.roster.middleware import BY_LINK, CHOSEN, must_change_password
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.queries.people import link_behind, memberships_of, usual_role
from evaluation.base.roster.requests import MemberRequest, name_office, safe_path
from evaluation.base.roster.views.return_page import forget_page, remember_page, remembered_page
from evaluation.base.roster.views.set_up import sits_at_this_computer

OFFICE = "office"  # cookie, for the sign-in page only: the congress of whoever signed in last on this device


@method_decorator(login_not_required, name="dispatch")
class SignIn(LoginView):
    """Sign in by username and password. LoginView validates the redirect URL."""

    template_name = "roster/sign_in.html"
    authentication_form = SignInForm
    next_page = "/"
    redirect_authenticated_user = True

    def get(self, request: HttpRequest, *args: object, **kwargs: object) -> HttpResponse:
        if not Congress.objects.exists():
            return redirect("set_up")
        return remember_page(request, super().get(request, *args, **kwargs))

    def get_form_kwargs(self) -> dict[str, Any]:
        """The button of a made-up account stands for its username and the public password."""
        arguments = super().get_form_kwargs()
        if username := self.request.POST.get("demo_account"):
            if username not in {account.user.username for account in self._demo_accounts()}:
                raise PermissionDenied
            arguments["data"] = {"username": username, "password": PASSWORD}
        return arguments

    def _demo_accounts(self) -> list[DemoAccount]:
        return demo_accounts() if sits_at_this_computer(self.request) else []

    def form_valid(self, form: AuthenticationForm) -> HttpResponse:
        response = super().form_valid(form)
        if role := usual_role(memberships_of(form.get_user())):
            response.set_signed_cookie(
                OFFICE,
                str(role.congress_id),
                max_age=timedelta(days=180),
                path=self.request.path,
                httponly=True,
                samesite="Lax",
                secure=self.request.is_secure(),
            )
        return response

    def get_context_data(self, **facts: object) -> dict[str, object]:
        if office := Congress.objects.filter(pk=self.request.get_signed_cookie(OFFICE, None) or 0).first():
            name_office(self.request, office)
        facts |= {"directory": settings.OIDC_RP_CLIENT_ID}
        facts["demo_accounts"] = self._demo_accounts()
        facts["directory_failure"] = self.request.GET.get("directory", "")
        facts["unknown_there"] = facts["directory_failure"] not in {"", "unreachable", "refused"}
        return super().get_context_data(**facts)


def locked(request: HttpRequest, *_args: object, **_kwargs: object) -> HttpResponse:
    """What a person sees whose account is locked after too many failures (AXES_LOCKOUT_CALLABLE)."""
    cool_off = cast("timedelta", get_cool_off())  # AXES_COOLOFF_TIME is always set
    return render(request, "roster/locked.html", {"minutes": cool_off // timedelta(minutes=1)}, status=429)


@require_POST
def sign_out(request: MemberRequest) -> HttpResponse:
    logout(request)
    return redirect("sign_in")


@sensitive_post_parameters()
@never_cache
@require_http_methods(["GET", "POST"])
def change_password(request: MemberRequest) -> HttpResponse:
    def change(*, new: str, by: Membership, **_others: str) -> None:
        accounts.change_password(user=request.user, password=new, by=by)
        update_session_auth_hash(request, request.user)

    return answer(
        request,
        change,
        ChangePasswordForm(posted(request), request=request),
        template="roster/change_password.html",
        facts={"forced": must_change_password(request, request.user)},
        message=_("Password changed."),
        then=redirect("/"),
        edits=False,
    )


@require_POST
def switch_membership(request: MemberRequest) -> HttpResponse:
    """Go on in another of one's own roles, on the page that belongs to it if one is named."""
    wanted = request.POST.get("membership", "")
    if wanted not in {str(mine.pk) for mine in request.memberships}:
        raise Http404
    request.session[CHOSEN] = int(wanted)
    return HttpResponseRedirect(safe_path(request, request.POST.get("next", "")))


def no_role(request: MemberRequest) -> HttpResponse:
    return render(request, "roster/no_role.html", status=403)


@login_not_required
@sensitive_post_parameters()
@never_cache
@require_http_methods(["GET", "POST"])
def enter(request: HttpRequest) -> HttpResponse:
    """Sign in by personal link. GET has no side effects; only POST signs in.

    The secret stands behind the # of the address, which no browser sends and no server writes into its log.
    """

    def sign_in(*, code: str) -> None:
        link, mine = link_behind(code)
        accounts.enter_by_link(link=link, by=mine)
        login(request, link.user, backend=BACKEND)
        request.session.update({BY_LINK: link.pk, CHOSEN: mine.pk})

    onward = forget_page(HttpResponseRedirect(remembered_page(request)))
    page = answer_form(request, sign_in, CodeForm(posted(request)), template="roster/enter.html", then=onward)
    return remember_page(request, page) if request.method == "GET" else page
