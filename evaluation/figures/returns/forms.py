"""The forms by which returns come in."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from django import forms
from django.http import QueryDict
from django.utils import timezone
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField, NumberField
from documents.forms.limits import MAX_REQUEST
from documents.forms.seen import key_row
from evaluation.core.forms.doubts import question
from evaluation.core.forms.fields import FilesField
from evaluation.core.recording import event_day_error
from evaluation.figures.returns import checks
from evaluation.figures.returns.contents import Contents, LevelFigures, Scale, UnnamedTotal
from evaluation.figures.returns.dropping import PreviewRow
from evaluation.figures.returns.models import OfficeReturn, ReturnWay
from evaluation.figures.returns.own_deputies import Match
from evaluation.figures.returns.queries import current_returns, lower_offices
from evaluation.roster.models import Congress, Mandate
from evaluation.roster.states import Level

_LARGEST_FIGURE = 9_999_999
_NOT_OURS = "none"
_OF_OFFICE = {
    "meetings": _("Evaluation meetings held"),
    "voters": _("Voters who attended"),
    "problems_raised": _("Problems that were raised"),
    "problems_solved": _("Of these, solved"),
}
_OF_LEVEL = {
    "deputies": _("Deputies in all"),
    "reported": _("Deputies who reported this year"),
    "orally": _("Of these, orally"),
    "in_writing": _("Of these, in writing"),
    "reported_in_term": _("Deputies who reported this term"),
}


class DropForm(forms.Form):
    returns = FilesField(
        label=_("Returns of the lower-level offices"),
        help_text=_("Choose all files at once, or a zip. Offices may use the blank or a table of their own."),
        largest=MAX_REQUEST,
    )


class ReceivedForm(forms.Form):
    """The day on which each return of a preview came. Its cleaned data are office → day."""

    def __init__(self, data: QueryDict | None, *, rows: Sequence[PreviewRow]) -> None:
        super().__init__(data)
        self._rows = {f"received/{row.contents.office}": row for row in rows}
        for name, row in self._rows.items():
            self.fields[name] = DayField(required=False, initial=row.received_on, validators=[_check_day])
            self.fields[name].widget.attrs["aria-label"] = f"{row.contents.office} {gettext('Day received')}"

    @property
    def rows(self) -> list[tuple[PreviewRow, forms.BoundField]]:
        return [(row, self[name]) for name, row in self._rows.items()]

    def clean(self) -> dict[str, Any]:
        return {self._rows[name].contents.office: day for name, day in self.cleaned_data.items() if day}


def _check_day(day: date) -> None:
    if error := event_day_error(day):
        raise forms.ValidationError(error)


class TypedForm(forms.Form):
    """Totals without names. The votes are those of all who reported.

    `typed`: the return of `sender` that is being corrected. Its results stay unless they are one total of votes.
    """

    def __init__(
        self,
        data: QueryDict | None,
        *,
        congress: Congress,
        year: int,
        scale: Scale,
        typed: OfficeReturn | None,
        sender: Congress | None = None,
    ) -> None:
        super().__init__(data, initial=_initial(typed) if typed else {})
        self._congress, self._year = congress, year
        offices = lower_offices(congress)
        self._before = before = typed.contents if typed else Contents("", year)
        stated = [row.level for row in before.levels]
        self._levels = list(dict.fromkeys([congress.level, *(office.level for office in offices), Level.TOWN, *stated]))
        self._is_open = typed is not None
        self.keeps_results = bool(before.named or before.unnamed[1:] or any(not row.votes for row in before.unnamed))
        self._scale = (typed and next(iter(typed.contents.scales), None)) or scale
        self.fields["sender"] = forms.ModelChoiceField(
            offices.filter(pk=sender.pk) if sender else offices, to_field_name="code", label=_("Office that reports"),
            initial=lambda: sender and sender.code,
        )  # fmt: skip
        self.fields["received_on"] = DayField(
            label=_("Day of the call"), initial=timezone.localdate, validators=[_check_day]
        )
        labels = _OF_OFFICE | {f"{level}_{key}": label for level in self._levels for key, label in _OF_LEVEL.items()}
        votes: dict[str, Any] = {f"votes_{place}": grade for place, grade in enumerate(self._scale)}
        for name, label in (labels if self.keeps_results else labels | votes | {"abstained": "弃权"}).items():
            self.fields[name] = NumberField(label=label, required=False, min_value=0, max_value=_LARGEST_FIGURE)

    @property
    def groups(self) -> Iterator[tuple[object, list[forms.BoundField]]]:
        yield _("Meetings and problems"), [self[name] for name in _OF_OFFICE]
        for level in self._levels:
            legend = gettext("Deputy (%(level)s)") % {"level": Level(level).label} if level else _("Level not stated")
            yield legend, [self[f"{level}_{key}"] for key in _OF_LEVEL]
        if not self.keeps_results:
            yield (
                _("Votes for all who reported"),
                [field for field in self if field.name.startswith(("votes_", "abst"))],
            )

    def clean(self) -> dict[str, Any]:
        if self.errors:
            return self.cleaned_data
        sender, contents = self.cleaned_data["sender"], self._contents()
        if contents == Contents(sender.name, self._year):
            raise forms.ValidationError(gettext("Enter at least one figure."))
        for total in () if self.keeps_results else contents.unnamed:
            most = contents.voters * total.deputies if contents.voters is not None and total.deputies else None
            if reason := checks.too_many_votes(sum(dict(total.votes).values()) + (total.abstained or 0), most):
                raise forms.ValidationError(reason)
        doubts = [reason for _level, _field, reason in checks.doubts_about(contents)]
        if not self._is_open and current_returns(self._congress, self._year).filter(sender=sender).exists():
            doubts.append(gettext("These figures replace the whole return that %s has sent.") % sender)
        cleaned = {"sender": sender, "contents": contents, "received_on": self.cleaned_data["received_on"]}
        question(self, doubts)
        return cleaned

    def _contents(self) -> Contents:
        typed, office = self.cleaned_data, self.cleaned_data["sender"].name
        levels = [LevelFigures(level, *(typed[f"{level}_{key}"] for key in _OF_LEVEL)) for level in self._levels]
        levels = [row for row in levels if row != LevelFigures(row.level)]
        figures = {key: typed[key] for key in _OF_OFFICE}
        contents = replace(self._before, office=office, levels=tuple(levels), **figures)
        return contents if self.keeps_results else replace(contents, unnamed=self._totals(office, levels))

    def _totals(self, office: str, levels: Sequence[LevelFigures]) -> tuple[UnnamedTotal, ...]:
        typed = self.cleaned_data
        counts = [typed[f"votes_{place}"] for place in range(len(self._scale))]
        reporting = [row for row in levels if row.reported]
        total = UnnamedTotal(
            office,
            level=reporting[0].level if len(reporting) == 1 else "",
            deputies=sum(row.reported or 0 for row in reporting) or None,
            votes=tuple((grade, count or 0) for grade, count in zip(self._scale, counts, strict=True)),
            abstained=typed["abstained"],
        )
        for before in self._before.unnamed:
            reported = sum(row.reported or 0 for row in self._before.levels) or None
            is_of_all = before.deputies == reported  # else it says itself whose votes it holds
            kept = replace(before, votes=total.votes, abstained=total.abstained)
            total = replace(total, grades=before.grades) if is_of_all else kept
        return (total,) * any(count is not None for count in counts)


def _initial(typed: OfficeReturn) -> dict[str, object]:
    contents = typed.contents
    initial: dict[str, object] = {"received_on": typed.received_on} if typed.way == ReturnWay.TYPED else {}
    initial |= {key: getattr(contents, key) for key in _OF_OFFICE}
    initial |= {f"{row.level}_{key}": getattr(row, key) for row in contents.levels for key in _OF_LEVEL}
    for total in contents.unnamed:
        initial |= {f"votes_{place}": count for place, (_grade, count) in enumerate(total.votes)}
        initial["abstained"] = total.abstained
    return initial


class MatchesForm(forms.Form):
    """A choice for each row. What is proposed counts only once the form is saved."""

    def __init__(self, data: QueryDict | None, *, matches: Sequence[Match]) -> None:
        super().__init__(data)
        self._matches = {
            f"row_{match.office_return.pk}_{match.position}": match for match in matches if match.candidates
        }
        self.unknown = [f"{match.result.name}（{match.result.office}）" for match in matches if not match.candidates]
        for name, match in self._matches.items():
            result, answer = match.result, match.answer
            key_row(self, name, f"{result.office} {result.name} {result.constituency}")
            seats = [(str(seat.pk), _seat_in_words(seat)) for seat in match.candidates]
            choices = [("", _("Not decided")), *seats, (_NOT_OURS, _("None of our deputies"))]
            proposed = str(match.proposed.pk) if match.proposed else ""
            self.fields[name] = forms.ChoiceField(
                label=" · ".join(filter(None, (result.name, result.office, result.constituency))),
                choices=choices,
                required=False,
                initial=str(answer.mandate_id or _NOT_OURS) if answer else lambda value=proposed: value,
            )

    @property
    def open(self) -> list[forms.BoundField]:
        return [self[name] for name, match in self._matches.items() if not match.answer]

    @property
    def answered(self) -> list[forms.BoundField]:
        return [self[name] for name, match in self._matches.items() if match.answer]

    def clean(self) -> dict[str, Any]:
        """A row that the page did not show stays as it is."""
        chosen = {
            (match.office_return.pk, match.position): self.cleaned_data.get(name, "")
            for name, match in self._matches.items()
            if name in self.data
        }
        return {
            "answers": {row: None if key == _NOT_OURS else int(key) for row, key in chosen.items() if key},
            "undecided": [row for row, key in chosen.items() if not key],
        }


def _seat_in_words(seat: Mandate) -> str:
    deputy = seat.deputy
    details = (deputy.township or seat.group, seat.constituency, deputy.title_beside_name)
    return " · ".join(str(each) for each in (deputy.distinct_name, *details) if each)
