"""The forms by which returns come in."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from django import forms
from django.http import QueryDict
from django.utils import timezone
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField, NumberField, ReasonField
from documents.forms.limits import MAX_REQUEST, LongTextField
from documents.forms.seen import key_row
from evaluation.base.core.forms.doubts import question
from evaluation.base.core.forms.fields import FilesField
from evaluation.base.core.recording import event_day_error
from evaluation.base.roster.models import Congress, Mandate
from evaluation.base.roster.states import Level
from evaluation.base.table_reader.names import names_in, person_in
from evaluation.outcomes.figures.returns import checks
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult, Scale, UnnamedTotal
from evaluation.outcomes.figures.returns.dropping import PreviewRow
from evaluation.outcomes.figures.returns.models import OfficeReturn, ReturnWay
from evaluation.outcomes.figures.returns.own_deputies import Match
from evaluation.outcomes.figures.returns.queries import current_returns, lower_offices
from evaluation.outcomes.figures.returns.reading.absent import words_of_absence

_LARGEST_FIGURE = 9_999_999
_NOT_OURS = "none"
REASON_HELP = _("If this is right, give the reason, such as a resignation. The sum shows it.")
_NAMES_STAY = _("Names already reported with results stay. Put a misspelt one right under “Confirm your own deputies”.")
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


def ask_for_reasons(form: forms.BaseForm, contents: Contents, earlier: Mapping[str, str]) -> list[forms.BoundField]:
    """Give the form a field for each conflict in these contents, and return them. Call it last in `clean`.

    The form is invalid until each has a reason, which the cleaned data then hold under `reasons`.
    `earlier`: the reasons of the return that is replaced. They still hold for the same figures.
    """
    names, reasons = [], {}
    for conflict in checks.conflicts_in(contents):
        name = f"reason_{conflict.key}"
        field = form.fields[name] = ReasonField(label=conflict.sentence, help_text=REASON_HELP, required=False)
        names.append(name)
        try:
            typed = field.clean(form.data.get(form.add_prefix(name)))
        except forms.ValidationError as error:
            form.add_error(name, error)
            continue
        reasons[conflict.key] = typed or earlier.get(conflict.key, "")
        if not reasons[conflict.key]:
            form.add_error(name, gettext("Correct the figures, or give the reason why they are right."))
    form.cleaned_data["reasons"] = reasons
    return [form[name] for name in names]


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
            proposed = row.received_on if row.is_dated else None
            self.fields[name] = DayField(required=False, initial=proposed, validators=[_check_day])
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
    """Totals, and the names of those who reported. The votes are those of all who reported.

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
        stated = [*(row.level for row in before.levels), *(row.level for row in _bare_names(before))]
        self._levels = list(dict.fromkeys([congress.level, *(office.level for office in offices), Level.TOWN, *stated]))
        self._is_open = typed is not None
        self._reasons: Mapping[str, str] = typed.reasons if typed else {}
        self.reason_fields: list[forms.BoundField] = []
        has_named_results = len(before.named) > len(_bare_names(before))
        self.keeps_results = (
            has_named_results or len(before.unnamed) > 1 or not all(row.votes for row in before.unnamed)
        )
        self._scale = (typed and next(iter(typed.contents.scales), None)) or scale
        self.fields["sender"] = forms.ModelChoiceField(
            offices.filter(pk=sender.pk) if sender else offices,
            to_field_name="code",
            label=_("Office that reports"),
            initial=lambda: sender and sender.code,
        )
        self.fields["received_on"] = DayField(
            label=_("Day of the call"), initial=timezone.localdate, validators=[_check_day]
        )
        labels = _OF_OFFICE | {f"{level}_{key}": label for level in self._levels for key, label in _OF_LEVEL.items()}
        votes: dict[str, Any] = {f"votes_{place}": grade for place, grade in enumerate(self._scale)}
        for name, label in (labels if self.keeps_results else labels | votes | {"abstained": "弃权"}).items():
            self.fields[name] = NumberField(label=label, required=False, min_value=0, max_value=_LARGEST_FIGURE)
        for level in self._levels:
            self.fields[f"{level}_names"] = LongTextField(
                label=_("Names of those who reported"), required=False, widget=forms.Textarea(attrs={"rows": 2})
            )
            if any(row.level == level and (row.votes or row.grade) for row in before.named):
                self.fields[f"{level}_names"].help_text = _NAMES_STAY

    @property
    def groups(self) -> Iterator[tuple[object, list[forms.BoundField]]]:
        yield _("Meetings and problems"), [self[name] for name in _OF_OFFICE]
        for level in self._levels:
            legend = gettext("Deputy (%(level)s)") % {"level": Level(level).label} if level else _("Level not stated")
            yield legend, [self[f"{level}_{key}"] for key in (*_OF_LEVEL, "names")]
        if not self.keeps_results:
            yield (
                _("Votes for all who reported"),
                [field for field in self if field.name.startswith(("votes_", "abst"))],
            )

    def clean(self) -> dict[str, Any]:
        names = [result for level in self._levels for result in self._names_of(level)]
        if self.errors:
            return self.cleaned_data
        sender, contents = self.cleaned_data["sender"], self._contents(names)
        if contents == Contents(sender.name, self._year):
            raise forms.ValidationError(gettext("Enter at least one figure."))
        for total in () if self.keeps_results else contents.unnamed:
            most = contents.voters * total.deputies if contents.voters is not None and total.deputies else None
            if reason := checks.too_many_votes(sum(dict(total.votes).values()) + (total.abstained or 0), most):
                raise forms.ValidationError(reason)
        if not self._is_open and current_returns(self._congress, self._year).filter(sender=sender).exists():
            question(self, [gettext("These figures replace the whole return that %s has sent.") % sender])
        self.reason_fields = ask_for_reasons(self, contents, self._reasons)
        return {"contents": contents} | {key: self.cleaned_data[key] for key in ("sender", "received_on", "reasons")}

    def _names_of(self, level: str) -> list[NamedResult]:
        """A name that the return had keeps its row, with the constituency and the day."""
        field, results = f"{level}_names", list[NamedResult]()
        earlier = [result for result in _bare_names(self._before) if result.level == level]
        rated = {result.name for result in self._before.named if result.level == level and result not in earlier}
        for text in names_in(self.cleaned_data.get(field, "")):
            if (person := person_in(text)) is None:
                self.add_error(
                    field, gettext("“%s” is not a name. Enter only names, with 、 between them.") % text[:40]
                )
            elif words_of_absence([""], [text]):
                self.add_error(field, gettext("Leave out “%s”: only those who reported are named here.") % text[:40])
            elif kept := next((result for result in earlier if result.name == person[0]), None):
                earlier.remove(kept)
                results.append(kept)
            elif person[0] in {*rated, *(result.name for result in results)}:
                words = gettext("%s is named twice. Tell namesakes apart in brackets: 王伟（石桥村）.")
                self.add_error(field, words % person[0])
            else:
                results.append(NamedResult("", person[0], level))
        return results

    def _contents(self, names: Sequence[NamedResult]) -> Contents:
        """Where the office gave names and no number, the names are counted."""
        typed, office = self.cleaned_data, self.cleaned_data["sender"].name
        removed = {*_bare_names(self._before)} - {*names}
        named = [result for result in self._before.named if result not in removed]
        added = [replace(result, office=office) for result in names if not result.office]
        levels = [LevelFigures(level, *(typed[f"{level}_{key}"] for key in _OF_LEVEL)) for level in self._levels]
        for place, row in enumerate(levels):
            was, now = (sum(each.level == row.level for each in rows) for rows in (self._before.named, named + added))
            followed_names = now and row.reported == was == self.initial.get(f"{row.level}_reported")
            if followed_names or (row.reported is None and any(result.level == row.level for result in added)):
                levels[place] = replace(row, reported=now)
        levels = [row for row in levels if row != LevelFigures(row.level)]
        figures = {key: typed[key] for key in _OF_OFFICE}
        contents = replace(self._before, office=office, levels=tuple(levels), named=(*named, *added), **figures)
        if not {(row.level, row.reported) for row in levels} >= {
            (row.level, row.reported) for row in self._before.levels
        }:
            contents = replace(contents, is_undivided=False)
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


def _bare_names(contents: Contents) -> list[NamedResult]:
    """The named rows that have no result."""
    return [result for result in contents.named if not (result.votes or result.grade)]


def _initial(typed: OfficeReturn) -> dict[str, object]:
    contents = typed.contents
    initial: dict[str, object] = {"received_on": typed.received_on} if typed.way == ReturnWay.TYPED else {}
    initial |= {key: getattr(contents, key) for key in _OF_OFFICE}
    initial |= {f"{row.level}_{key}": getattr(row, key) for row in contents.levels for key in _OF_LEVEL}
    bare = _bare_names(contents)
    for level in {result.level for result in bare}:
        initial[f"{level}_names"] = "、".join(result.name for result in bare if result.level == level)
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
            doubt = gettext("counted as the town's deputy so far") * (result.level == Level.TOWN and not answer)
            self.fields[name] = forms.ChoiceField(
                label=" · ".join(filter(None, (result.name, result.office, result.constituency, doubt))),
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
