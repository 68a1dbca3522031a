"""Views for enabling sections, writing articles and editing deputies' public profiles."""

from functools import partial

from django.contrib import messages
from django.http import FileResponse, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_safe

from documents.downloads import download
from documents.forms.answering import posted
from evaluation.base.core.views import answer, check_form, year_so_far
from evaluation.base.roster.models import Deputy
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.outcomes.public import actions
from evaluation.outcomes.public.articles import as_inline_html
from evaluation.outcomes.public.forms import ArticleForm, PartsForm, ProfileForm
from evaluation.outcomes.public.models import Article, Picture, Profile, Site
from evaluation.outcomes.public.obligations import obligations_of
from evaluation.outcomes.public.queries import awaiting_approval, columns_in
from evaluation.outcomes.public.transitions import AGREE, EDIT, SWITCH, WRITE


@require_http_methods(["GET", "POST"])
def public_site(request: MemberRequest) -> HttpResponse:
    """Show the enabled sections, publication requirements and articles."""
    by = request.membership
    SWITCH.permit_role(by)
    site = Site.objects.filter(congress=by.congress_id).first()
    years = year_so_far(request)
    return answer(
        request,
        partial(actions.switch_parts, congress=by.congress),
        PartsForm(posted(request), initial={"parts": list(site.parts) if site else []}),
        template="public/site.html",
        facts=lambda: {
            "site": site,
            **years,
            "lines": obligations_of(by.congress, years["year"], site),
            "awaiting": awaiting_approval(by.congress_id).count(),
            "articles": Article.objects.filter(congress=by.congress_id).defer("text")[:50],
        },
        message=_("Public pages updated."),
        then=redirect("public_site"),
    )


@require_http_methods(["GET", "POST"])
def write_article(request: MemberRequest) -> HttpResponse:
    by = request.membership
    check_form(request, WRITE, by.congress)
    return answer(
        request,
        partial(actions.write_article, congress=by.congress),
        ArticleForm(posted(request), request.FILES or None, congress=by.congress),
        template="public/write_article.html",
        facts=lambda: {"columns": columns_in(by.congress.articles.all())},
        then=redirect("public_site"),
    )


@require_http_methods(["GET", "POST"])
def edit_article(request: MemberRequest, code: str) -> HttpResponse:
    by = request.membership
    found = get_object_or_404(Article, congress=by.congress_id, code=code)
    check_form(request, EDIT, found)
    return answer(
        request,
        partial(actions.edit_article, article=found),
        ArticleForm(posted(request), request.FILES or None, congress=by.congress, article=found),
        template="public/write_article.html",
        facts=lambda: {"article": found, "columns": columns_in(by.congress.articles.all())},
        then=redirect("public_site"),
    )


def _own_article(request: MemberRequest, code: str) -> Article:
    article = get_object_or_404(Article, congress=request.membership.congress_id, code=code)
    EDIT.permit(request.membership, article)
    return article


@require_safe
def article_picture(request: MemberRequest, code: str, number: int) -> FileResponse:
    """A picture for the office, also of a draft."""
    picture = get_object_or_404(Picture, article=_own_article(request, code), number=number)
    return FileResponse(picture.image.open("rb"), content_type="image/jpeg")


@require_safe
def export_article(request: MemberRequest, code: str) -> HttpResponse:
    article = _own_article(request, code)
    return download(as_inline_html(article).encode(), f"{article.title}.html", "text/html; charset=utf-8")


@require_http_methods(["GET", "POST"])
def my_public_page(request: MemberRequest, number: int = 0) -> HttpResponse:
    """Edit the deputy's own profile. The office passes a deputy ID as `number` to record consent given on paper."""
    by = request.membership
    wanted = number or (by.deputy_id if by.role == Role.DEPUTY else 0)
    deputy = get_object_or_404(Deputy.objects.select_related("congress"), congress=by.congress_id, pk=wanted or 0)
    AGREE.permit(by, deputy)
    if request.POST.get("withdraw"):
        actions.withdraw_profile(deputy=deputy, by=by)
        messages.success(request, _("Only the information required by law is now shown."))
        return redirect(request.path)
    profile = Profile.objects.filter(deputy=deputy).first()
    return answer(
        request,
        partial(actions.save_profile, deputy=deputy),
        ProfileForm(posted(request), request.FILES or None, profile=profile),
        template="public/my_public_page.html",
        facts={"deputy": deputy, "profile": profile},
        message=_("Saved. It will appear once the office turns on this section."),
        then=redirect(request.path),
    )
