"""A year's days as the page lists them."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date

from django.utils.formats import date_format
from django.utils.translation import get_language, pgettext
from django.utils.translation import gettext as _

from evaluation.administration.holiday.notice import periods
from evaluation.base.core.calendar import Arrangement, statutory_days
from evaluation.base.core.wording import join_words


@dataclass(frozen=True, slots=True)
class YearOfHolidays:
    arrangement: Arrangement

    @property
    def rows(self) -> list[tuple[str, str]]:
        """Name and dates of each holiday, then the worked weekends."""
        days_off = self.arrangement.days_off | set(statutory_days(self.arrangement.year))
        rows = [(self._names(self._within(*period)) or _("Days off"), _period(*period)) for period in periods(days_off)]
        if worked := self.arrangement.worked:
            rows.append((_("Worked weekends"), join_words(map(_day, sorted(worked)))))
        return rows

    @property
    def left_out(self) -> str:
        """The statutory holidays that the arrangement does not mention."""
        return self._names(day for day in statutory_days(self.arrangement.year) if day not in self.arrangement.days_off)

    def _within(self, first: date, last: date) -> list[date]:
        return [day for day in statutory_days(self.arrangement.year) if first <= day <= last]

    def _names(self, days: Iterable[date]) -> str:
        statutory, in_chinese = statutory_days(self.arrangement.year), (get_language() or "").startswith("zh")
        holidays = dict.fromkeys(statutory[day] for day in days)
        return join_words(holiday.chinese if in_chinese else holiday.english for holiday in holidays)


def _day(day: date) -> str:
    return date_format(day, pgettext("date format", "D j M"))


def _period(first: date, last: date) -> str:
    return _day(first) if first == last else f"{_day(first)} – {_day(last)}"
