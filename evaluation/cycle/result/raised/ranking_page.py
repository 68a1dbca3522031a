"""The page that says what voters raised most, and the opinions behind each topic."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping
from itertools import chain
from typing import Any

from django.http import HttpResponse
from django.utils.http import urlencode
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext, pgettext_lazy
from django.views.decorators.http import require_safe

from evaluation.base.core.tables import Column, NumberColumn, Table, render_list
from evaluation.base.core.views import only_for
from evaluation.base.core.wording import join_words
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.cycle.opinion.queries import read_by
from evaluation.cycle.opinion.states import NOBODY_IN_PARTICULAR
from evaluation.cycle.opinion.views.opinions import reviewed_plan
from evaluation.cycle.plan.subjects import subject_name
from evaluation.cycle.result.raised.gathering import (
    NO_SUBJECT,
    SOURCES,
    Raised,
    RaisedState,
    everything_raised,
    once_each,
)
from evaluation.cycle.result.raised.ranking import RankedTopic, rank_topics, with_topics_of_matters

_NO_TOPIC = _("No topic yet")


def _opinions_of(record: Mapping[str, Any]) -> str:
    return str(record["query"])


class TopicsTable(Table):
    list_key = "result.topics"
    title = _("Raised most")
    topic = Column(pgettext_lazy("opinion", "Topic"), linkify=_opinions_of)
    nature = Column(_("Kind of opinion"))
    count = NumberColumn(_("How often"))
    villages = Column(_("Place"))
    subjects = Column(_("About"))


class OpinionsOfTopicTable(Table):
    list_key = "result.opinions_of_topic"
    wording = Column(_("Opinion"))
    subjects = Column(_("About"))
    place = Column(_("Place"))
    source = Column(_("Source"))


@require_safe
@only_for(Role.ORGANISER)
def ranked_topics(request: MemberRequest, code: str) -> HttpResponse:
    """With `?topic=` and `?kind=`, it lists the opinions of that line. It names villages, so it is the office's."""
    plan = reviewed_plan(request, code)
    names = dict(read_by(request.membership).filter(plan=plan).values_list("pk", subject_name()))
    entries = list(chain.from_iterable(everything_raised(list(names), nobody_in=[plan.pk]).values()))
    names[NO_SUBJECT] = str(NOBODY_IN_PARTICULAR)
    topics = rank_topics(with_topics_of_matters(plan.pk, entries))
    asked = request.GET.get("topic"), request.GET.get("kind")
    chosen = next((ranked for ranked in topics if (ranked.topic, ranked.nature) == asked), None)
    if chosen:
        table: Table = OpinionsOfTopicTable(list(_opinion_rows(chosen.entries, names)))
        table.title = chosen.topic or _NO_TOPIC
    else:
        table = TopicsTable([_topic_row(ranked, names) for ranked in topics])
    states = Counter(raised.state for raised in once_each(entries))
    facts = {
        "plan": plan,
        "chosen": chosen,
        "is_of_matters": chosen is not None and any(raised.matters_topic for raised in chosen.entries),
        "waiting": states[RaisedState.WAITING],
        "states": [(state.label, states[state]) for state in RaisedState if states[state]],
        "lacks_topics": any(not ranked.topic for ranked in topics),
    }
    return render_list(request, table, "result/ranked_topics.html", facts)


def _topic_row(ranked: RankedTopic, names: Mapping[int, str]) -> dict[str, object]:
    subjects = Counter(names[raised.assessment_id] for raised in ranked.entries)
    return {
        "topic": ranked.topic or str(_NO_TOPIC),
        "query": "?" + urlencode({"topic": ranked.topic, "kind": ranked.nature}),
        "nature": str(ranked.nature.label),
        "count": ranked.count,
        "villages": _with_counts(ranked.villages),
        "subjects": _with_counts(subjects.most_common()),
    }


def _with_counts(counted: Iterable[tuple[str, int]]) -> str:
    form = pgettext("opinions from a place or about a deputy", "%(name)s (%(count)s)")
    return join_words(form % {"name": name, "count": count} if count > 1 else name for name, count in counted)


def _opinion_rows(entries: Iterable[Raised], names: Mapping[int, str]) -> Iterator[dict[str, object]]:
    by_statement: dict[str, list[Raised]] = defaultdict(list)
    for raised in entries:
        by_statement[raised.statement].append(raised)
    for first, *others in by_statement.values():
        yield {
            "wording": first.wording,
            "subjects": join_words(names[raised.assessment_id] for raised in (first, *others)),
            "place": getattr(first.origin, "place", ""),
            "source": str(SOURCES[first.source]),
        }
