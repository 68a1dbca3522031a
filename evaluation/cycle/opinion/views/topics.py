"""The page on which an office adds its own topics and keywords to the list by which opinions are grouped."""

from functools import partial

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST

from documents.forms.answering import posted
from evaluation.base.core.views import answer, only_who_may
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.opinion.actions import arranging
from evaluation.cycle.opinion.forms import OwnTopicForm
from evaluation.cycle.opinion.models import OwnTopic
from evaluation.cycle.opinion.queries import topics_of_office
from evaluation.cycle.opinion.states import Nature
from evaluation.cycle.opinion.topics.proposing import topic_list
from evaluation.cycle.opinion.transitions import ADD_WORDS


@require_http_methods(["GET", "POST"])
@only_who_may(ADD_WORDS)
def opinion_topics(request: MemberRequest) -> HttpResponse:
    """List the topics, and add keywords to one. `?title=` fills the form with the office's keywords for that topic."""
    congress, title = request.membership.congress, request.GET.get("title", "")
    own = list(OwnTopic.objects.filter(congress=congress))
    listed = {topic.title: topic for topic in topics_of_office(congress.pk).topics}
    usual = [listed[topic.title] for topic in topic_list().topics]
    changed = next((topic for topic in own if topic.title == title), None)
    return answer(
        request,
        partial(arranging.add_topic_words, congress=congress, replaces=changed.title if changed else ""),
        OwnTopicForm(posted(request), initial={"title": title, **(_initial_values(changed) if changed else {})}),
        template="opinion/topics.html",
        facts={"own": [(topic, listed[topic.title]) for topic in own], "usual": usual, "all": listed.values()},
        message=_("Saved."),
        then=redirect("opinion_topics"),
    )


def _initial_values(topic: OwnTopic) -> dict[str, str]:
    nature = "" if topic.is_public is None else Nature.PUBLIC if topic.is_public else Nature.PROBLEM
    return {"words": topic.words, "is_public": nature}


@require_POST
@only_who_may(ADD_WORDS)
def remove_topic_words(request: MemberRequest) -> HttpResponse:
    by = request.membership
    arranging.remove_topic_words(congress=by.congress, title=request.POST.get("title", "").replace("\0", ""), by=by)
    messages.success(request, _("The words were removed. Groups that were saved stay as they are."))
    return redirect("opinion_topics")
