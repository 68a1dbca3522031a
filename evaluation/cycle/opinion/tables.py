"""Lists of opinions."""

from collections.abc import Sequence
from itertools import chain
from typing import TYPE_CHECKING, Any, cast

from django.db.models import Q
from django.urls import reverse
from django.utils.html import format_html, format_html_join
from django.utils.text import Truncator
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.tables import Column, NumberColumn, Table
from evaluation.base.core.wording import join_words
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import in_raw_words
from evaluation.cycle.opinion.states import Nature
from evaluation.cycle.plan.presenters.subject_column import SubjectColumn
from evaluation.cycle.plan.subjects import subject_columns, subject_search

if TYPE_CHECKING:
    from evaluation.base.roster.requests import MemberRequest


def _page_of_subject(record: Opinion) -> str | None:
    """It says what became of the opinion. The view notes whether the reader may open it."""
    about = record.assessment
    return reverse("moderate_opinions", args=[about.code]) if about and getattr(record, "is_reviewed", None) else None


class OpinionsTable(Table):
    """Nobody is named but the deputy."""

    list_key = "opinion.opinions"
    looks = "cards brief"
    reads = (
        "channel",
        "heard_on",
        "place",
        "text",
        "tags",
        "state",
        "later_state",
        "state_reason",
        "assessment__code",
        *subject_columns("assessment__"),
    )
    title = _("Opinions collected")
    search = "text__icontains", *subject_search("assessment__", spelt=False)
    name = SubjectColumn(_("About"), "assessment__", linkify=_page_of_subject, empty_values=())
    channel = Column(_("Collection channel"), order_by="channel")
    heard_on = Column(_("Date"), order_by="heard_on")
    place = Column(_("Place"), visible=False)
    text = Column(_("Opinion"))
    tags = Column(_("Topics"), visible=False)
    state = Column(_("Status"), order_by="state")

    def search_filter(self, typed: str) -> Q:
        return super().search_filter(typed) | in_raw_words(cast("MemberRequest", self.request).membership, typed)

    def render_name(self, record: Opinion) -> str:
        return record.subject_name

    def render_text(self, value: str) -> str:
        return Truncator(value).chars(80)

    def value_text(self, value: str) -> str:
        return value

    def render_state(self, record: Opinion) -> str:
        return str(record.outcome.label)

    def value_tags(self, record: Opinion) -> str:
        return join_words(record.tags)


def _with_wordings(words: str, wordings: Sequence[str] = (), is_public: bool = False) -> str:  # noqa: FBT001, FBT002 - the rest of a row
    """Return the cell of a line's words. A public matter is marked, because it is not the deputy's to mend."""
    mark = format_html(' <span class="state">{}</span>', Nature.PUBLIC.label) if is_public else ""
    if not wordings:
        return format_html("<span>{}{}</span>", words, mark) if mark else words
    items = format_html_join("", "<li>{}</li>", ([wording] for wording in wordings))
    return format_html("<div><b>{}</b>{}<ul>{}</ul></div>", words, mark, items)


class SummaryTable(Table):
    """What was said of one deputy (征求意见汇总表); a row is a `SummaryLine`, or its words and times."""

    list_key = "opinion.summary"
    words = Column(_("Opinion text"), accessor="0")
    times = NumberColumn(_("How often"), accessor="1")

    def render_words(self, record: tuple[Any, ...]) -> str:
        return _with_wordings(record[0], *record[2:])

    def value_words(self, record: tuple[Any, ...]) -> str:
        return "\n".join(chain([record[0]], *record[2:3]))


class MyOpinionsTable(Table):
    """What a deputy reads of it; rows are (year, words, times), and perhaps the rest of a `SummaryLine`."""

    list_key = "opinion.my_opinions"
    title = _("What people said")
    words = Column(_("Opinion text"), accessor="1")
    year = Column(_("Year"), accessor="0")
    times = NumberColumn(_("How often"), accessor="2")

    def render_words(self, record: tuple[Any, ...]) -> str:
        return _with_wordings(record[1], *record[3:])

    def value_words(self, record: tuple[Any, ...]) -> str:
        return "\n".join(chain([record[1]], *record[3:4]))
