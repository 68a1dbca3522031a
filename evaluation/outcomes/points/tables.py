"""Lists of points."""

from typing import TYPE_CHECKING, Any

from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.tables import Column, NumberColumn, Table, by_name
from evaluation.outcomes.points.queries import duty_years
from evaluation.outcomes.points.wording import attendance_words, number
from evaluation.work.duty.models import DutyYear

if TYPE_CHECKING:
    from collections.abc import Sequence
    from decimal import Decimal

    from django.db.models import QuerySet

    from evaluation.outcomes.points.models import QuarterLine, YearScore


class ScoresTable(Table):
    """Points alongside attendance, in roster order by default."""

    list_key = "points.scores"
    title = _("Points")
    search = by_name("mandate__deputy__")
    looks = "cards brief"
    name = Column(_("Deputy"), accessor="mandate__distinct_name", order_by="mandate__deputy__pinyin")
    group = Column(_("Group"), accessor="mandate__group__name")
    attended = Column(_("Activities attended"), accessor="attended__came", exclude_from_export=True)
    invited = NumberColumn(_("Invited"), accessor="attended__invited", visible=False)
    present = NumberColumn(_("Attended"), accessor="attended__came", visible=False)
    excused = NumberColumn(_("Excused"), accessor="attended__excused", visible=False)
    points = NumberColumn(_("Points"), order_by="points")
    claimed = NumberColumn(_("Claimed"), visible=False)
    band = Column(_("Band"))
    talk = Column(_("Reminder talk"))
    uncounted = NumberColumn(_("Records without an item"))

    def __init__(self, rows: QuerySet[YearScore], year: int) -> None:
        super().__init__(rows)
        self.year = year
        if year == timezone.localdate().year or not rows.exclude(band="").exists():
            self.columns.hide("band")
        if not rows.exclude(talk="").exists():
            self.columns.hide("talk")
        if not rows.filter(uncounted__gt=0).exists():
            self.columns.hide("uncounted")

    def complete(self, rows: Sequence[Any]) -> None:
        known = duty_years(self.year, [score.mandate_id for score in rows])
        for score in rows:
            score.attended = known.get(score.mandate_id, DutyYear())

    def render_name(self, value: str, record: YearScore) -> str:
        address = reverse("points_of", args=[record.mandate_id])
        return format_html('<a href="{}?year={}">{}</a>', address, self.year, value)

    def value_name(self, value: str) -> str:
        return value

    def render_attended(self, record: Any) -> str:
        return attendance_words(record.attended)

    def render_points(self, value: Decimal) -> str:
        return number(value)

    def value_points(self, value: Decimal) -> Decimal:
        return value


class SheetTable(Table):
    """A quarter's published points."""

    list_key = "points.sheet"
    title = _("Published points")
    search = by_name("mandate__deputy__")
    looks = "cards brief named"
    per_page = 100
    name = Column(_("Deputy"), accessor="mandate__distinct_name")
    group = Column(_("Group"), accessor="mandate__group__name")
    attended = Column(_("Activities attended"), accessor="came")
    points = NumberColumn(_("Points"))
    band = Column(_("Band"))
    rank = NumberColumn(_("Rank"))

    def __init__(self, rows: QuerySet[QuarterLine]) -> None:
        super().__init__(rows)
        for name, empty in (("band", ""), ("rank", None)):
            if not rows.exclude(**{name: empty}).exists():
                self.columns.hide(name)

    def render_attended(self, record: QuarterLine) -> str:
        return attendance_words(record)

    def render_points(self, value: Decimal) -> str:
        return number(value)

    def value_points(self, value: Decimal) -> Decimal:
        return value
