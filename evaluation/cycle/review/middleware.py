"""A page about one plan speaks of that plan's subjects."""

from collections.abc import Callable
from typing import Any

from django.db.models import Exists, OuterRef, Q
from django.http import HttpRequest, HttpResponse

from documents.speaking import speak_of, speaking_of
from documents.vocabulary import DEPUTY, MIXED
from evaluation.base.roster.hooks import READ_WITH_ROLES
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.opinion.models import OpinionPoster
from evaluation.cycle.plan.models import Assessment, OwnStep, Plan
from evaluation.cycle.plan.papers.facts import vocabulary_of
from evaluation.cycle.rectification.models import Item

ACROSS_PLANS = frozenset(
    {
        "list_plans",
        "meetings",
        "create_meeting",
        "list_reports",
        "list_opinions",
        "list_results",
        "list_items",
        "list_archives",
    }
)
_near = Q(congress=OuterRef("congress")) | Q(congress__parent=OuterRef("congress"))
READ_WITH_ROLES["has_other_subjects"] = Exists(Plan.objects.filter(_near).exclude(subjects=DEPUTY))


class SubjectWords:
    """Chooses the vocabulary by the code in the address. An office that evaluates deputies alone pays no query.

    Pages without a sign-in call `speak_of` themselves.
    """

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        with speaking_of(DEPUTY):  # and the language that was active comes back afterwards
            return self.get_response(request)

    def process_view(self, request: HttpRequest, _view: object, _args: object, _kwargs: object) -> None:
        member: Any = getattr(request, "membership", None)
        if not getattr(member, "has_other_subjects", False):
            return
        if code := code_in(request):
            speak_of(subjects_behind(code))
        elif request.resolver_match and request.resolver_match.url_name in ACROSS_PLANS and member.role != Role.DEPUTY:
            speak_of(MIXED)


def code_in(request: HttpRequest) -> str:
    """Return the code of the row that the page is about, from its address or from `?plan=`. It may be empty."""
    in_path = request.resolver_match.kwargs.get("code") if request.resolver_match else ""
    code = in_path or request.GET.get("plan", "")
    return code if code.isalnum() else ""


def is_behind(code: str) -> Q:
    """Select the plan that has this code, or to which the row with this code belongs."""
    plans = (
        Assessment.objects.filter(code=code).values("plan"),
        Meeting.with_practice.filter(code=code).values("plan"),
        OpinionPoster.objects.filter(code=code).values("plan"),
        OwnStep.objects.filter(code=code).values("plan"),
        Item.objects.filter(code=code).values("assessment__plan"),
    )
    return Q(Q(code=code), *(Q(pk__in=plan) for plan in plans), _connector=Q.OR)


def subjects_behind(code: str) -> str:
    """Return the vocabulary of the plan behind this code."""
    plan = Plan.objects.filter(is_behind(code)).first()
    return vocabulary_of(plan) if plan else DEPUTY
