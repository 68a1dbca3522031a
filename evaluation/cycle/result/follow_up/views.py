"""The pages of a deputy's talks, and of publishing a year's results."""

from collections.abc import Sequence
from datetime import date
from functools import partial
from typing import Any

from django.contrib import messages
from django.db.models import Prefetch
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods, require_POST

from documents.forms.answering import posted
from evaluation.base.core.forms.scans import ScannedFile
from evaluation.base.core.pages.action_page import ActionPage
from evaluation.base.core.recording import recording
from evaluation.base.core.transitions import allowed
from evaluation.base.core.views import answer, check_form
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan.presenters.corrections import warn_of_what_stays
from evaluation.cycle.plan.queries import plans, rules_of
from evaluation.cycle.result.follow_up import actions
from evaluation.cycle.result.follow_up.forms import PublishForm, TalkForm
from evaluation.cycle.result.follow_up.queries import (
    fingerprint,
    publications_of,
    publishable,
    talk_reader,
    talks_visible_to,
)
from evaluation.cycle.result.follow_up.transitions import PUBLISH, RECORD_TALK
from evaluation.cycle.result.grading.poor_results import is_poor_result
from evaluation.cycle.result.models import Publication, Talk
from evaluation.cycle.result.queries import results, visible_to


@require_http_methods(["GET", "HEAD", "POST"])
def talks(request: MemberRequest, code: str) -> HttpResponse:
    reader = request.membership
    result = get_object_or_404(visible_to(reader).filter(talk_reader(reader)), assessment__code=code)
    if request.method == "POST":
        RECORD_TALK.permit(reader, result)

    def record(*, scans: Sequence[ScannedFile], day: date, by: Membership, **typed: Any) -> None:
        actions.record_talk(result=result, day=day, by=recording(by, on=day, scans=scans) if scans else by, **typed)

    rules = rules_of(result.assessment.plan)
    context = {
        "result": result,
        "talks": talks_visible_to(reader).filter(result=result),
        "may_record": allowed(reader, RECORD_TALK, result),
        "follows": rules.after_poor if is_poor_result(result, rules) else None,
    }
    form = TalkForm(posted(request), request.FILES if request.method == "POST" else None)
    then = redirect("talks", code)
    return answer(
        request,
        record,
        form,
        template="result/talks.html",
        facts=context,
        message=_("Entry saved."),
        then=then,
        edits=False,
    )


def _talk(request: MemberRequest, code: str, number: int) -> Talk:
    return get_object_or_404(talks_visible_to(request.membership), result__assessment__code=code, pk=number)


def _correction_form(request: MemberRequest, talk: Talk) -> TalkForm:
    stored = {
        "held": "yes" if talk.held else "no",
        "day": talk.day,
        "talked_by": talk.talked_by,
        "summary": talk.summary,
    }
    form = TalkForm(posted(request), initial=stored)
    del form.fields["scans"]
    return form


correct_talk = ActionPage(
    actions.correct_talk,
    _correction_form,
    row=_talk,
    title=gettext_lazy("Correct words or days"),
    button=gettext_lazy("Record correction"),
    back=lambda talk: reverse("talks", args=[talk.assessment.code]),
    trail=lambda talk: _("Talks with %(name)s") % {"name": talk.assessment.subject.name},
    message=gettext_lazy("Correction recorded."),
)


@require_POST
def delete_talk(request: MemberRequest, code: str, number: int) -> HttpResponse:
    talk = _talk(request, code, number)
    actions.delete_talk(talk=talk, by=request.membership)
    messages.success(request, _("Talk record deleted."))
    warn_of_what_stays(request, talk.assessment.plan)
    return redirect("talks", code)


@require_POST
def take_back_publication(request: MemberRequest, code: str, number: int) -> HttpResponse:
    publication = get_object_or_404(
        Publication, plan__congress=request.membership.congress_id, plan__code=code, pk=number
    )
    actions.take_back_publication(publication=publication, by=request.membership)
    messages.success(request, _("Publication taken back. Its results are no longer on public pages."))
    warn_of_what_stays(request, publication.plan)
    return redirect("publish_results", code)


@require_http_methods(["GET", "HEAD", "POST"])
def publish_results(request: MemberRequest, code: str) -> HttpResponse:
    """The preview of what becomes public, with the form that publishes it."""
    plan = get_object_or_404(plans().filter(congress=request.membership.congress_id), code=code)
    check_form(request, PUBLISH, plan)
    waiting = list(publishable().filter(assessment__plan=plan).prefetch_related("grades", "objections"))
    unpublished = visible_to(request.membership).filter(assessment__plan=plan, publication=None)
    context = {
        "plan": plan,
        "rows": waiting,
        "was_disputed": any(result.objections.all() for result in waiting),
        "previewed": fingerprint(waiting),
        "held_back": unpublished.exclude(pk__in=[result.pk for result in waiting]),
        "publications": publications_of(plan).prefetch_related(Prefetch("results", results())),
    }
    return answer(
        request,
        partial(actions.publish_results, plan=plan, previewed=request.POST.get("previewed") or "unseen"),
        PublishForm(posted(request), initial={"way": plan.publications.values_list("way", flat=True).last()}),
        template="result/publish_results.html",
        facts=context,
        message=_("Publication recorded."),
        then=redirect("publish_results", code),
        edits=False,
    )
