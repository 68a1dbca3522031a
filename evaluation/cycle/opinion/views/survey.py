"""The page that gives the questionnaire."""

from django.http import HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from documents.speaking import speak_of
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.opinion.queries import collectable
from evaluation.cycle.opinion.survey.questionnaire import TOOLS, questionnaire
from evaluation.cycle.opinion.views.opinions import reviewed_plan


@require_safe
def opinion_survey(request: MemberRequest, code: str) -> HttpResponse:
    """Show the questionnaire for each tool. It will be public, so it names people as a poster does."""
    plan = reviewed_plan(request, code)
    speak_of(plan.subjects)
    names = [about.subject.public_name for about in collectable(request.membership).filter(plan=plan)]
    title = f"{plan.congress.name}{plan.year}年{'代表述职' * plan.is_about_deputies}评议征求意见"
    texts = {tool.name: questionnaire(tool, title, names, about_deputies=plan.is_about_deputies) for tool in TOOLS}
    return render(request, "opinion/survey.html", {"plan": plan, "texts": texts if names else {}})
