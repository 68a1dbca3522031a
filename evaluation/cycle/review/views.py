"""The list of reviews, one review, and one subject in it."""

from datetime import date
from functools import partial
from typing import Any

from django.db.models import Count
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import posted
from documents.forms.stale_pages import remember
from evaluation.base.core.models import Todo
from evaluation.base.core.pages.action_page import ActionPage, own_congress
from evaluation.base.core.transitions import allowed
from evaluation.base.core.undoing.reversals import fixed_page
from evaluation.base.core.views import answer, only_who_may
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import details_of
from evaluation.cycle.meeting.transitions import CREATE as CREATE_MEETING
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.plan.transitions import CREATE
from evaluation.cycle.review import actions, todos
from evaluation.cycle.review.forms import AgainForm, StartForm, StepForm
from evaluation.cycle.review.presenters import ReviewPage, SubjectPage
from evaluation.cycle.review.queries import OVERSEERS, reviews_visible_to, subjects_visible_to
from evaluation.cycle.review.states import ReviewStep
from evaluation.cycle.review.transitions import RECORD_STEP

ASKED_AS = {
    ReviewStep.OPINIONS: todos.PASS_ON,
    ReviewStep.CIRCULATION: todos.CIRCULATE,
    ReviewStep.LETTER: todos.DELIVER,
}
SUBJECT = "review/subject.html"


@require_safe
def list_reviews(request: MemberRequest) -> HttpResponse:
    """The office sees its reviews; a unit its own part in each."""
    by = request.membership
    if by.role not in {*OVERSEERS, Role.DEPARTMENT}:
        raise Http404
    own = subjects_visible_to(by).exclude(plan__state=PlanState.CANCELLED).order_by("-plan__year", "-pk")
    context = {
        "reviews": reviews_visible_to(by).annotate(count=Count("assessments")).order_by("-year", "-pk"),
        "own": own if by.role == Role.DEPARTMENT else (),
        "starts": CREATE.role_may(by),
    }
    return render(request, "review/list.html", context)


start_review = ActionPage(
    actions.start_review,
    lambda request, _congress: StartForm(posted(request), initial={"scheme": "department"}),
    row=own_congress,
    transition=CREATE,
    guard=only_who_may(CREATE),
    title=gettext_lazy("Start a review"),
    button=gettext_lazy("Draw up the plan"),
    back=fixed_page("list_reviews"),
    trail=gettext_lazy("Work reviews"),
    then=lambda _request, plan: redirect("publish_plan", plan.code),
)


def _page(request: MemberRequest, code: str) -> ReviewPage:
    return ReviewPage(get_object_or_404(reviews_visible_to(request.membership), code=code), request.membership)


@require_safe
def review(request: MemberRequest, code: str) -> HttpResponse:
    page = _page(request, code)
    if page.plan.state == PlanState.DRAFT:
        return redirect("plan", code)
    meetings = list(page.plan.meetings.all())
    creates = not meetings and allowed(request.membership, CREATE_MEETING, page.plan)
    return render(request, "review/review.html", {"page": page, "meetings": meetings, "creates_meeting": creates})


@require_http_methods(["GET", "POST"])
@only_who_may(CREATE)
def rate_again(request: MemberRequest, code: str) -> HttpResponse:
    page = _page(request, code)
    due = [ratings.first.pk for ratings in page.ratings if ratings.needs_another]
    last = page.plan.meetings.filter(adds_to=None).last()
    usual = {"place": last.place, **details_of(last)} if last else {}
    return answer(
        request,
        partial(actions.rate_again, plan=page.plan),
        AgainForm(posted(request), failed=page.failed, initial={"subjects": due, **usual}),
        template="review/rate_again.html",
        facts={"page": page},
        then=lambda meeting: redirect("single_meeting", meeting.code),
        edits=False,
    )


def _subject(request: MemberRequest, code: str) -> SubjectPage:
    about = get_object_or_404(subjects_visible_to(request.membership), code=code)
    return SubjectPage(about, request.membership)


def _others(page: SubjectPage, step: ReviewStep) -> list[Assessment]:
    """For whom the reader is asked for the same step."""
    if step not in ASKED_AS:
        return []
    asked = Todo.objects.filter(kind=ASKED_AS[step].name, subject_type="plan.assessment").values("subject_id")
    return list(RECORD_STEP.open_to(page.reader).filter(plan=page.plan, pk__in=asked).exclude(pk=page.assessment.pk))


def _context(request: MemberRequest, page: SubjectPage, **sent: StepForm) -> dict[str, object]:
    def form_of(step: ReviewStep) -> StepForm:
        recorded = page.recorded.get(step)
        typed = {"day": recorded.day, "people": recorded.people, "text": recorded.text} if recorded else {}
        form = StepForm(step=step, others=len(_others(page, step)), initial=typed or {"day": timezone.localdate})
        return remember(request, form, step.value, address=reverse("review_subject", args=[page.assessment.code]))

    return {"page": page, "forms": {step.value: form_of(step) for step in page.steps} | sent}


@require_safe
def review_subject(request: MemberRequest, code: str) -> HttpResponse:
    return render(request, SUBJECT, _context(request, _subject(request, code)))


@require_POST
def record_review_step(request: MemberRequest, code: str) -> HttpResponse:
    page = _subject(request, code)
    RECORD_STEP.permit(request.membership, page.assessment)
    if request.POST.get("step") not in ReviewStep.values:
        return redirect("review_subject", code)
    step = ReviewStep(request.POST["step"])
    others = _others(page, step)
    delivered = [page.assessment, *others] if step in {ReviewStep.OPINIONS, ReviewStep.LETTER} else []
    form = StepForm(request.POST, step=step, others=len(others), delivered=delivered)

    def record(*, by: Membership, day: date, for_all: bool = False, **words: Any) -> None:
        subjects = [page.assessment, *(others if for_all else ())]
        actions.record_steps(subjects=subjects, step=step, day=day, by=by, **words)

    return answer(
        request,
        record,
        form,
        template=SUBJECT,
        facts=lambda: _context(request, page, **{step.value: form}),
        message=_("Recorded: %(step)s.") % {"step": step.label},
        then=redirect("review_subject", code),
    )
