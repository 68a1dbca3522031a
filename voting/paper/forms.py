"""Forms of the tellers' desk."""

import unicodedata
from itertools import cycle
from typing import TYPE_CHECKING, Any

from django import forms
from django.utils.translation import gettext_lazy as _

from voting.count.kinds import PLAIN_BALLOT, BallotSpec
from voting.count.marks import BLANK, SCORE_WIDTH, SPOILT, is_number, mark_width, score_marks
from voting.line_words import line_titles, marked_titles
from voting.paper.entries import PaperTotals
from voting.paper.marks import mark_keys

if TYPE_CHECKING:
    from voting.models import Poll

LONGEST_SCORE = SCORE_WIDTH + 1  # digits: a score that is far too high is typed as it stands, too
MAX_COUNT = 99_999


class MarksField(forms.CharField):
    """One key a row, such as "1203", or scores with spaces between them. The cleaned value contains the marks."""

    def __init__(
        self, *, questions: int, grades: tuple[str, ...], ballot: BallotSpec = PLAIN_BALLOT, **kwargs: Any
    ) -> None:
        super().__init__(**kwargs)
        self.questions, self.is_scored = questions, ballot.is_scored
        self.marks = {key.key: key.mark for key in mark_keys(grades, ballot)}
        self.marks |= {mark: mark * mark_width(ballot) for mark in (SPOILT, BLANK)}

    def clean(self, value: Any) -> str:
        words = unicodedata.normalize("NFKC", str(super().clean(value))).lower().split()
        marks = [self._mark(key) for key in (words if self.is_scored else "".join(words))]
        if not marks and not self.required:
            return ""
        if len(marks) == self.questions and all(marks):
            return "".join(marks)
        if self.is_scored:
            reason = _("Type a whole number, - or / for each row (%(count)s in total), with spaces between them.")
        else:
            reason = _("Press one key per row (%(count)s in total).")
        raise forms.ValidationError(reason % {"count": self.questions})

    def _mark(self, key: str) -> str:
        is_score = self.is_scored and is_number(key) and len(key) <= LONGEST_SCORE
        return score_marks([int(key)]) if is_score else self.marks.get(key, "")


def _whole_ballot(poll: Poll) -> dict[str, Any]:
    """The arguments of a `MarksField` for all rows, which may stay empty."""
    rules = poll.vote_rules
    options = {"questions": len(marked_titles(poll)), "grades": rules.grades, "ballot": rules.ballot, "required": False}
    return options | ({"widget": forms.Textarea(attrs={"rows": 4})} if rules.ballot.criteria else {})


class BallotForm(forms.Form):
    """One paper ballot: its number in the batch, and a key or a score a row. The button `spoilt` spoils every row."""

    number = forms.IntegerField(min_value=1, max_value=20_000, widget=forms.HiddenInput)

    def __init__(self, *args: Any, poll: Poll, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        rules, titles = poll.vote_rules, marked_titles(poll)
        self.spec, self.questions = rules.ballot, poll.subjects()
        self.names = [f"q{number}" for number in range(1, len(titles) + 1)]
        if "spoilt" in self.data:
            self.data = {"number": self.data.get("number"), **dict.fromkeys(self.names, SPOILT)}
        longest = LONGEST_SCORE if self.spec.is_scored else 1
        for name, title, maximum in zip(self.names, titles, cycle(self.spec.maxima or (0,))):
            field = MarksField(questions=1, grades=rules.grades, ballot=self.spec, max_length=longest)
            if self.spec.criteria:
                field.label = title
                field.widget.attrs |= {"data-most": maximum} if self.spec.is_scored else {}
            self.fields[name] = field

    @property
    def rows(self) -> list[dict[str, Any]]:
        """A subject with its `cells`; `field` is the first."""
        size = len(self.spec.marked_names)
        cells = [[self[name] for name in self.names[start : start + size]] for start in range(0, len(self.names), size)]
        return [{"question": q, "field": own[0], "cells": own} for q, own in zip(self.questions, cells, strict=True)]

    @property
    def marks(self) -> str:
        return "".join(self.cleaned_data[name] for name in self.names)


class ResolveForm(forms.Form):
    """Resolves a difference. `take` is the pressed button; without one (the Enter key) the typed marks are taken."""

    number = forms.IntegerField(widget=forms.HiddenInput)
    take = forms.ChoiceField(choices=[(name, name) for name in ("first", "second", "typed")], required=False)
    reason = forms.CharField(label=_("Reason (for the record)"), max_length=300)

    def __init__(self, *args: Any, poll: Poll, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["marks"] = MarksField(label=_("As shown on the ballot, one key per row"), **_whole_ballot(poll))
        if poll.vote_rules.ballot.criteria:
            self.fields["marks"].label = _("As shown on the ballot: replace each ? and keep the spaces")

    def clean(self) -> dict[str, Any]:
        data: dict[str, Any] = super().clean() or self.cleaned_data
        data["take"] = data.get("take") or "typed"
        if data["take"] != "typed" and "?" in self.data.get("marks", ""):  # as it was offered, and not needed
            self.errors.pop("marks", None)
            data["marks"] = ""
        if data["take"] == "typed" and not data.get("marks") and "marks" not in self.errors:
            raise forms.ValidationError(_("Choose the correct entry, or enter what the ballot shows."))
        return data


class CorrectForm(forms.Form):
    """Corrects an entry. `was` is empty for a missed ballot, `should_be` for one that was entered too often."""

    reason = forms.CharField(label=_("Reason (for the record)"), max_length=300)

    def __init__(self, *args: Any, poll: Poll, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        options = _whole_ballot(poll)
        self.fields["was"] = MarksField(
            label=_("Original entry, one key per row"), help_text=_("Leave blank if the ballot was missed."), **options
        )
        self.fields["should_be"] = MarksField(
            label=_("Corrected entry, one key per row"),
            help_text=_("Leave blank if the entry was a duplicate."),
            **options,
        )
        if poll.vote_rules.ballot.is_scored:
            self.fields["was"].label = _("Original entry: all scores, with spaces between them")
            self.fields["should_be"].label = _("Corrected entry: all scores, with spaces between them")
        self.order_fields(["was", "should_be", "reason"])


class TotalsForm(forms.Form):
    """Totals: ballots returned and invalid, and for each question the marks by grade, blank and invalid."""

    returned = forms.IntegerField(label=_("Ballots returned"), min_value=0, max_value=MAX_COUNT)
    invalid = forms.IntegerField(
        label=_("Wholly invalid ballots"),
        min_value=0,
        max_value=MAX_COUNT,
        initial=0,
        help_text=_("Count them as invalid in every row below too."),
    )

    def __init__(self, *args: Any, poll: Poll, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.questions = list(poll.questions.order_by("number"))
        self.labels = [*poll.vote_rules.grades, _("No mark"), _("Invalid")]
        self.titles = line_titles(poll)
        for question, title in zip(self.questions, self.titles, strict=True):
            for index, label in enumerate(self.labels):
                field = forms.IntegerField(min_value=0, max_value=MAX_COUNT, initial=0, label=f"{title} · {label}")
                self.fields[f"q{question.number}.{index}"] = field

    @property
    def rows(self) -> list[dict[str, Any]]:
        columns = range(len(self.labels))
        return [
            {"question": q, "title": title, "cells": [self[f"q{q.number}.{i}"] for i in columns]}
            for q, title in zip(self.questions, self.titles, strict=True)
        ]

    @property
    def totals(self) -> PaperTotals:
        data, columns = self.cleaned_data, range(len(self.labels))
        rows = tuple(tuple(data[f"q{question.number}.{i}"] for i in columns) for question in self.questions)
        return PaperTotals(data["returned"], data["invalid"], rows)
