"""The poster with its QR codes, and the form that voters reach by it."""

from collections.abc import Sequence

from django.contrib.auth.decorators import login_not_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import answer_form, posted
from documents.pictures.poster import Poster, draw_poster
from documents.speaking import speak_of
from documents.vocabulary import reword
from evaluation.base.core.drawings import as_picture, qr
from evaluation.base.core.transitions import allowed
from evaluation.base.roster.office import organiser_of
from evaluation.base.roster.queries.people import system_membership
from evaluation.base.roster.requests import MemberRequest, name_office, printed_address
from evaluation.cycle.opinion.actions import posters as poster_actions
from evaluation.cycle.opinion.forms import PostForm
from evaluation.cycle.opinion.models import OpinionPoster
from evaluation.cycle.opinion.queries import (
    open_about,
    open_poster,
    other_posters,
    with_public_report,
)
from evaluation.cycle.opinion.states import Channel
from evaluation.cycle.opinion.transitions import SHOW_REPORTS
from evaluation.cycle.opinion.views.opinions import reviewed_assessment, reviewed_plan
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import due_on, rules_of, schedule_of, taking_part
from evaluation.cycle.plan.states import Stage

_NAMES_ON_POSTER = 3


@require_POST
def make_poster(request: MemberRequest, code: str) -> HttpResponse:
    assessment = reviewed_assessment(request, code)
    poster = assessment.posters.filter(closed_at=None).first() or poster_actions.make_poster(
        plan=assessment.plan, assessment=assessment, by=request.membership
    )
    return redirect("poster", poster.code)


@require_POST
def make_plan_poster(request: MemberRequest, code: str) -> HttpResponse:
    """One poster for all deputies. The voter chooses among them on the form."""
    plan = reviewed_plan(request, code)
    hanging = plan.posters.filter(assessment=None, constituency=None, closed_at=None).first()
    return redirect("poster", (hanging or poster_actions.make_poster(plan=plan, by=request.membership)).code)


def _own_poster(request: MemberRequest, code: str) -> OpinionPoster:
    """A poster about somebody whom the current user reviews, or 404."""
    posters = OpinionPoster.objects.select_related("plan__congress", "assessment__mandate__deputy")
    hanging = get_object_or_404(posters, code=code)
    if hanging.assessment:
        reviewed_assessment(request, hanging.assessment.code)
    else:
        reviewed_plan(request, hanging.plan.code)
    return hanging


@require_POST
def show_reports(request: MemberRequest, code: str) -> HttpResponse:
    shown = request.POST.get("shown") == "yes"
    poster_actions.show_reports(poster=_own_poster(request, code), shown=shown, by=request.membership)
    return redirect("poster", code)


def _names(plan: Plan, about: list[Assessment]) -> str:
    """What stands before 代表 on the poster."""
    names = "、".join(assessment.subject.public_name for assessment in about[:_NAMES_ON_POSTER])
    if len(about) <= _NAMES_ON_POSTER:
        return names
    return f"{names}等{len(about)}名" if plan.is_about_deputies else f"{names}等"


@require_safe
def poster(request: MemberRequest, code: str) -> HttpResponse:
    """The sheet to pin up, as it comes out of the printer."""
    hanging, takes = _own_poster(request, code), open_poster(code)
    facts = {
        "poster": hanging,
        "assessment": hanging.assessment,
        "may_show_reports": allowed(request.membership, SHOW_REPORTS, hanging),
        "code": code,
        "last_day": due_on(hanging.plan, Stage.OPINIONS),
        "is_over": takes is None or not open_about(takes),
    }
    return render(request, "opinion/poster.html", facts)


@require_safe
def poster_picture(request: MemberRequest, code: str, kind: str) -> HttpResponse:
    hanging, takes = _own_poster(request, code), open_poster(code)
    plan, about = hanging.plan, open_about(takes) if takes else []
    named = [hanging.assessment] if hanging.assessment else about or list(taking_part(plan))
    congress, days = plan.congress, schedule_of(plan).get(Stage.OPINIONS)
    drawn = Poster(
        office=organiser_of(congress),
        about=reword("{name}代表今年述职，请您说句话", plan.subjects).format(name=_names(plan, named)),
        opinion_url=printed_address(request, reverse("post_opinion", args=[code])),
        look_up=printed_address(request, reverse("look_up")),
        until=f"{days[1].month}月{days[1].day}日" if days else "",
        phone=congress.phone if Channel.TELEPHONE in rules_of(plan).channels else "",
        subjects=plan.subjects,
        over=not about,
    )
    return as_picture(draw_poster(drawn), kind)


@login_not_required
@never_cache
@require_http_methods(["GET", "POST"])
def post_opinion(request: HttpRequest, code: str) -> HttpResponse:
    poster = open_poster(code)
    about = open_about(poster) if poster else []
    form = PostForm(posted(request), about=about, plan=poster.plan if poster else None)
    # also once the collection is closed
    if form.is_bound and (earlier := poster_actions.posted_before(form.sending_key)):
        return _receipt(request, earlier, _posters_to_go_on(poster, about))
    if poster is None or not about:  # the words of somebody who was still writing are shown once more, to be copied
        return render(request, "opinion/poster_closed.html", {"text": request.POST.get("text", "")}, status=410)
    name_office(request, poster.plan.congress)
    speak_of(poster.plan.subjects)
    last_day = due_on(poster.plan, Stage.OPINIONS)
    return answer_form(
        request,
        lambda **typed: poster_actions.post_opinion(poster=poster, by=system_membership(poster.plan.congress), **typed),
        form,
        template="opinion/post_opinion.html",
        facts=lambda: {
            "poster": poster,
            "about": about,
            "passed_day": last_day if last_day and last_day < timezone.localdate() else None,
            "reporting": with_public_report(poster).select_related("mandate__deputy"),
            "others": other_posters(poster),
        },
        then=lambda sent: _receipt(request, sent, _posters_to_go_on(poster, about)),
    )


def _posters_to_go_on(poster: OpinionPoster | None, about: list[Assessment]) -> Sequence[OpinionPoster]:
    """Return the forms on which the voter can write about somebody else."""
    if poster is None:
        return []
    return [poster] if len(about) > 1 else other_posters(poster)


def _receipt(request: HttpRequest, sent: poster_actions.Posted, others: Sequence[OpinionPoster]) -> HttpResponse:
    """The code travels in a form or behind the # of an address, so it reaches no log."""
    code, plan = sent.private_code, sent.opinion.plan
    name_office(request, plan.congress)
    speak_of(plan.subjects)
    facts = {
        "private_code": _spaced(code),
        "square": qr(f"{printed_address(request, reverse('look_up'))}#{code}"),
        "others": others,
    }
    return render(request, "opinion/posted.html", facts)


def _spaced(code: str) -> str:
    """Groups of four, as people copy and read aloud."""
    return " ".join(code[start : start + 4] for start in range(0, len(code), 4))
