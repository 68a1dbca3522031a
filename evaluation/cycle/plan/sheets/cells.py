"""The fields of a sheet. Choices and days are typed as text, so that rows can be pasted and need no mouse."""

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping
from datetime import date
from typing import Any

from django import forms
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from documents.forms.limits import LongTextField
from documents.spelling import comparable
from evaluation.base.core.recording import event_day_error
from evaluation.base.table_reader.cells import squeezed
from evaluation.base.table_reader.days import as_last_day, in_year, read_date
from evaluation.cycle.plan.models import Assessment

_LONGEST = 200  # characters of a typed choice or day
DEADLINE_WORDS = ("立行立改", "长期坚持", "立行立改、长期坚持")  # what offices write in place of a day


class KnownCell(forms.Field):
    """A column that is only read. Each row fills it with `show`."""

    def __init__(self, **options: Any) -> None:
        super().__init__(required=False, disabled=True, **options)


class OwnTickCell(forms.BooleanField):
    """A tick that each row needs by itself: its column has no control that ticks all."""


class TextCell(LongTextField):
    """Grows with its text, so that all of it is in view."""

    widget = forms.Textarea({"rows": 1})


class ChoiceCell(forms.CharField):
    """One of `choices`, typed or picked from a list. The beginning of a label will do, if only one has it.

    `synonyms` gives the value of further words that an office's own table may have.
    """

    def __init__(
        self, *, choices: Iterable[tuple[Any, Any]] = (), synonyms: Mapping[str, Any] | None = None, **options: Any
    ) -> None:
        super().__init__(max_length=_LONGEST, **options)
        self.choices, self.synonyms = list(choices), synonyms or {}

    def prepare_value(self, value: Any) -> Any:
        return next((str(label) for key, label in self.choices if key == value), value)

    def to_python(self, value: Any) -> Any:
        typed = squeezed(super().to_python(value))
        if not typed:
            return ""
        super().run_validators(typed)
        meant = self._meant_by(typed)
        if len(meant) != 1:
            raise forms.ValidationError(self._fault(value.strip(), meant), code="invalid_choice")
        return meant[0]

    def has_changed(self, initial: Any, data: Any) -> bool:
        return super().has_changed(initial or "", data)

    def run_validators(self, value: Any) -> None:
        """The value is one of the choices, not a text."""

    def _meant_by(self, typed: str) -> list[Any]:
        if typed in self.synonyms and any(key == self.synonyms[typed] for key, _label in self.choices):
            return [self.synonyms[typed]]
        labels = [(key, squeezed(str(label))) for key, label in self.choices]
        return [key for key, label in labels if typed in (label, key)] or [
            key for key, label in labels if label.startswith(typed)
        ]

    def _fault(self, typed: str, _meant: list[Any]) -> str:
        offered = " / ".join(str(label) for _key, label in self.choices)
        return _("“%(typed)s” is not clear. Enter one of: %(offered)s.") % {"typed": typed, "offered": offered}


class OpenChoiceCell(ChoiceCell):
    """Any short text. Its `choices` are only offered."""

    def to_python(self, value: Any) -> str:
        typed = " ".join((forms.CharField.to_python(self, value) or "").split())
        forms.CharField.run_validators(self, typed)
        return typed


class SubjectCell(ChoiceCell):
    """The assessment of a deputy or other subject, by the whole name. A mark is needed only between namesakes here."""

    def __init__(self, **options: Any) -> None:
        super().__init__(**{"label": _("Deputy"), **options})
        self._by_name: dict[str, list[Assessment]] = {}

    def offer(self, assessments: Iterable[Assessment]) -> None:
        self.choices = [(assessment, assessment.subject.name) for assessment in assessments]
        by_name, by_plain_name = defaultdict(list), defaultdict(list)
        for about, name in self.choices:
            by_name[comparable(name)].append(about)
            by_plain_name[comparable(about.subject.plain_name)].append(about)
        self._by_name = {**by_plain_name, **by_name}

    def _meant_by(self, typed: str) -> list[Any]:
        return self._by_name.get(comparable(typed), [])

    def _fault(self, typed: str, meant: list[Any]) -> str:
        if meant:
            return _("Enter which one is meant: %(offered)s.") % {"offered": " / ".join(map(self.prepare_value, meant))}
        return _("“%(typed)s” is not among the names offered here. Choose one from the list.") % {"typed": typed}


class DayCell(forms.Field):
    """The day on which something happened, as offices write it. Without a year, the last such day."""

    default_error_messages = {"invalid": _("This is not a day. Write it like 2026-11-28.")}

    def __init__(self, **options: Any) -> None:
        super().__init__(**{"label": _("Day on which it happened"), **options})

    def prepare_value(self, value: Any) -> Any:
        return value.isoformat() if isinstance(value, date) else value

    def to_python(self, value: Any) -> date | None:
        if isinstance(value, date) or not squeezed(value or ""):
            return value if isinstance(value, date) else None
        day = (read_date(value) or self._without_year(value)) if len(value) <= _LONGEST else None
        if day is None:
            raise forms.ValidationError(self.error_messages["invalid"], code="invalid")
        return day

    def validate(self, value: date | None) -> None:
        super().validate(value)
        if fault := self._fault(value):
            raise forms.ValidationError(fault, code="invalid")

    def _fault(self, day: date | None) -> str:
        return event_day_error(day)

    def _without_year(self, typed: str) -> date | None:
        today = timezone.localdate()
        return max((day for day in days_around(typed, today) if day <= today), default=None)


class DeadlineCell(DayCell):
    """A day that may still be to come. Without a year, the first such day from `counted_from`, the row's own day.

    A month or a year is its last day. One of `DEADLINE_WORDS` is returned as text.
    """

    default_error_messages = {"invalid": _("This is not a deadline. Enter a day, a month, “立行立改” or “长期坚持”.")}
    counted_from: date | None = None

    def to_python(self, value: Any) -> Any:
        if not isinstance(value, str) or not squeezed(value):
            return super().to_python(value)
        words = re.sub(r"[,，;；]?并|[,，;；]", "、", squeezed(value)).rstrip("。")
        if words in DEADLINE_WORDS:
            return words
        return super().to_python(as_last_day(value, self.counted_from or timezone.localdate()) or value)

    def _fault(self, _day: date | None) -> str:
        return ""

    def _without_year(self, typed: str) -> date | None:
        first = self.counted_from or timezone.localdate()
        return min((day for day in days_around(typed, first) if day >= first), default=None)


def days_around(month_and_day: str, middle: date) -> list[date]:
    """Return the days of this date in the year of `middle`, the year before and the year after."""
    days = (read_date(in_year(month_and_day, middle.year + step) or "") for step in (-1, 0, 1))
    return [day for day in days if day]
