"""The screen on which opinions are read, grouped and released, and the office's list of topics."""

from collections.abc import Callable, Mapping
from functools import partial
from itertools import accumulate

from django.contrib import messages
from django.db.models import Exists, OuterRef, QuerySet
from django.http import HttpResponse, QueryDict
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST
from django_htmx.http import HttpResponseClientRedirect

from documents.errors import Refusal
from documents.forms.answering import posted
from documents.forms.stale_pages import remember, saving
from evaluation.base.core.transitions import allowed
from evaluation.base.core.views import answer, only_who_may
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.opinion import actions
from evaluation.cycle.opinion.collation.decisions import Collation, JointCollation
from evaluation.cycle.opinion.collation.form import CollationForm, numbers_in
from evaluation.cycle.opinion.collation.page import REASONS, CollationPage, StoredTexts
from evaluation.cycle.opinion.collation.saving import Collating
from evaluation.cycle.opinion.forms import OwnTopicForm
from evaluation.cycle.opinion.models import OwnTopic
from evaluation.cycle.opinion.queries import next_after, released, topics_of_office, waiting_for, with_heard
from evaluation.cycle.opinion.topics.proposing import topic_list
from evaluation.cycle.opinion.transitions import ADD_WORDS, RELEASE
from evaluation.cycle.opinion.views.opinions import reviewed_assessment, reviewed_plan
from evaluation.cycle.plan.models import Assessment

_MOST_ON_SCREEN = 400  # opinions; the deputies after that follow once these are done
_Shown = tuple[Collation, Mapping[str, object]]  # and further facts for the template


@require_http_methods(["GET", "POST"])
def collate_opinions(request: MemberRequest, code: str) -> HttpResponse:
    """After each step the focus, and with it the view, returns to where the user was: `?at=`."""
    assessment = reviewed_assessment(request, code)
    facts = {"following": next_after(request.membership, assessment)}
    return _collate(request, lambda: (Collation(assessment, by=request.membership), facts))


@require_http_methods(["GET", "POST"])
def collate_plan_opinions(request: MemberRequest, code: str) -> HttpResponse:
    """The same screen for all deputies with waiting opinions or groups. When none is left, it returns to the year."""
    by, plan = request.membership, reviewed_plan(request, code)
    has_unread = Exists(waiting_for(by).filter(assessment=OuterRef("pk")))
    deputies = with_heard(RELEASE.open_to(by).filter(plan=plan))
    unread = list(deputies.filter(has_unread)) or _with_proposed_groups(deputies, by)
    if not unread:
        if not messages.get_messages(request):
            messages.info(request, _("No opinion is waiting."))
        year = reverse("year_of", args=[code])
        return HttpResponseClientRedirect(year) if "HX-Request" in request.headers else redirect(year)
    sizes = accumulate((vars(about)["heard"] + vars(about)["unread"] for about in unread), initial=0)
    chosen = [about for about, before in zip(unread, sizes, strict=False) if before < _MOST_ON_SCREEN]
    return _collate(request, lambda: (JointCollation(chosen, by), {"further": len(unread) - len(chosen)}))


def _with_proposed_groups(deputies: QuerySet[Assessment], by: Membership) -> list[Assessment]:
    ungrouped = released().filter(assessment=OuterRef("pk"), topic=None, stands_alone=False)
    candidates = list(deputies.filter(Exists(ungrouped)))
    parts = JointCollation(candidates, by).parts if candidates else []
    return [part.assessment for part in parts if any(group.awaits_acceptance for group in part.groups)]


def _collate(request: MemberRequest, read: Callable[[], _Shown]) -> HttpResponse:
    before = read()
    if request.method != "POST":
        return _screen(request, before, QueryDict(), next(iter(numbers_in(request.GET.get("at", ""))), None))
    form = CollationForm(request.POST)
    collating = Collating(before[0], form, request.membership)
    try:
        with saving(request):
            told = collating.run()
    except Refusal as refusal:
        return _screen(request, before, request.POST, None, refusal=refusal)
    place = collating.place
    if form.step != "edit":
        messages.success(request, told)
    if (unused := _unused(request.POST, collating)) or form.step == "edit":
        return _screen(request, read(), unused, place, editing=place if form.step == "edit" else None)
    return redirect(f"{request.path}?at={place}" if place else request.path)


def _unused(sent: QueryDict, collating: Collating) -> QueryDict:
    """The ticks and the notes that this step had no use for."""
    unused = QueryDict(mutable=True)
    if not collating.uses_ticks and "ticked" in sent:
        unused.setlist("ticked", sent.getlist("ticked"))
    used = collating.note if collating.form.step in {"refer", "set_aside", "new"} else ""
    for name in sent:
        if name.startswith("note") and name != used and sent[name] not in {"", *map(str, REASONS.values())}:
            unused[name] = str(sent[name])
    return unused


def _screen(
    request: MemberRequest,
    shown: _Shown,
    typed: QueryDict,
    place: int | None,
    *,
    editing: int | None = None,
    refusal: Refusal | None = None,
) -> HttpResponse:
    collation, facts = shown
    stored = remember(request, StoredTexts(collation), address=request.path)
    page = CollationPage(collation, typed, place, editing)
    context = {
        **facts,
        "address": request.path,
        "stored": stored,
        "page": page,
        "may_collate": allowed(request.membership, RELEASE, collation.assessment),
        "may_add_words": ADD_WORDS.role_may(request.membership),
        "is_swapped": "HX-Request" in request.headers,
        "refusal": refusal,
    }
    template = "opinion/collate_sealed.html" if page.late else "opinion/collate.html"
    return render(request, template, context, status=refusal.status if refusal else 200)


@require_http_methods(["GET", "POST"])
@only_who_may(ADD_WORDS)
def opinion_topics(request: MemberRequest) -> HttpResponse:
    """`?title=` fills the form with the office's words for that topic, to be changed."""
    congress, title = request.membership.congress, request.GET.get("title", "")
    own = list(OwnTopic.objects.filter(congress=congress))
    changed = next((topic for topic in own if topic.title == title), None)
    return answer(
        request,
        partial(actions.add_topic_words, congress=congress, replaces=changed.title if changed else ""),
        OwnTopicForm(posted(request), initial={"title": title, "words": changed.words if changed else ""}),
        template="opinion/topics.html",
        facts={"own": own, "usual": topic_list().topics, "all": topics_of_office(congress.pk).topics},
        message=_("Saved."),
        then=redirect("opinion_topics"),
    )


@require_POST
@only_who_may(ADD_WORDS)
def remove_topic_words(request: MemberRequest) -> HttpResponse:
    by = request.membership
    actions.remove_topic_words(congress=by.congress, title=request.POST.get("title", "").replace("\0", ""), by=by)
    messages.success(request, _("The words were removed. Groups that were saved stay as they are."))
    return redirect("opinion_topics")
