"""Tables of stations and concerns."""

from collections.abc import Sequence
from datetime import date

from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html
from django.utils.safestring import SafeString
from django.utils.translation import gettext_lazy as _
from django_tables2 import A

from evaluation.base.core.free_text.search import TextSearch
from evaluation.base.core.tables import Column, NumberColumn, Table
from evaluation.base.roster.models import Membership
from evaluation.work.station.models import Concern, Station
from evaluation.work.station.queries import RuleBook, due_on
from evaluation.work.station.ratings.figures import Rating, rated
from evaluation.work.station.searching import matches, texts
from evaluation.work.station.wording import MARKS

LONGEST_NUMBER = 9  # this many digits or more is treated as a phone number


class StationsTable(Table):
    """Expects a queryset from `with_sums`."""

    list_key = "station.stations"
    looks = "cards brief"
    title = _("Liaison stations")
    search = ("name__mentions", "address__contains")
    name = Column(_("Station name"), linkify=("station", [A("code")]), order_by="name")
    address = Column(_("Address"))
    keeper = Column(_("Liaison officer"), accessor="keeper__user__name")
    people = NumberColumn(_("Deputies"), order_by="people")
    heard = NumberColumn(_("Concerns received"), order_by="heard")
    waiting = NumberColumn(_("Awaiting reply"), order_by="waiting")


class ConcernsTable(Table):
    list_key = "station.concerns"
    title = _("Voter opinions")
    looks = "cards brief named"
    search = ("search_text",)
    name = Column(_("Short description"), accessor="title", linkify=("concern", [A("code")]))
    number = NumberColumn(_("Receipt number"), order_by="number")
    station = Column(_("Station"), accessor="station__name", order_by="station__name")
    with_whom = Column(_("Who will reply"), accessor="who_replies", order_by="passed_to")
    made_at = Column(_("Date"), order_by="pk")
    due = Column(_("Due"), accessor="clock_from")
    state = Column(_("Status"), order_by="state")

    def __init__(self, rows: QuerySet[Concern], by: Membership) -> None:
        super().__init__(rows)
        self.by, self.book = by, RuleBook(by.congress_id)

    def text_search(self, typed: str) -> TextSearch | None:
        is_receipt_number = typed.isdecimal() and len(typed) < LONGEST_NUMBER
        return None if is_receipt_number else texts(self.by, typed)

    def search_filter(self, typed: str) -> Q:
        """Search by text or receipt number."""
        return matches(self.by, typed) if self.text_search(typed) else Q(number=int(typed))

    def render_made_at(self, record: Concern) -> date:
        return timezone.localdate(record.made_at)

    value_made_at = render_made_at

    def render_due(self, record: Concern) -> date | None:
        return due_on(record, self.book.on(record.clock_from))

    value_due = render_due

    def render_state(self, record: Concern, value: str) -> SafeString:
        due = self.render_due(record)
        mark = "late" if due and due < timezone.localdate() else MARKS[record.state]
        return format_html('<span class="state {}">{}</span>', mark, value)

    def value_state(self, value: str) -> str:
        return value


class StarsTable(Table):
    """Star ratings, computed only for the stations on the current page."""

    list_key = "station.stars"
    title = _("Station star ratings")
    name = Column(_("Station name"))
    stars = Column(_("Stars"), accessor="pk")
    total = NumberColumn(_("Points scored"), accessor="pk")

    def __init__(self, rows: QuerySet[Station], year: int) -> None:
        super().__init__(rows)
        self.year = year
        self.ratings: dict[int, Rating] = {}

    def complete(self, rows: Sequence[Station]) -> None:
        self.ratings = {one.station.pk: one for one in rated(rows, self.year)}

    def render_name(self, record: Station) -> str:
        address = reverse("station_stars", args=[record.code], query={"year": self.year})
        return format_html('<a href="{}">{}</a>', address, record.name)

    def value_name(self, record: Station) -> str:
        return record.name

    def render_stars(self, record: Station) -> str:
        return "★" * self.ratings[record.pk].stars or "—"

    def value_stars(self, record: Station) -> int:
        return self.ratings[record.pk].stars

    def render_total(self, record: Station) -> float:
        return self.ratings[record.pk].total

    value_total = render_total
