"""The form on which the office says which source counts."""

from collections.abc import Sequence
from typing import Any

from django import forms
from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.outcomes.points.ledger.questions import Sides
from evaluation.outcomes.points.states import ANSWERS, Source
from evaluation.outcomes.points.wording import months_between, with_quantity
from evaluation.work.duty.queries import Fact

COUNTS, IN_LEDGER = "counts", "in_ledger"


def source_question(sides: Sides) -> str:
    """Return the question which source counts, with the totals of both."""
    return _("%(item)s, %(period)s: which counts, %(ledger)s, %(records)s, or both added?") % {
        "item": sides.line.title,
        "period": months_between(sides.choice.first_day, sides.choice.last_day),
        "ledger": with_quantity(_("the ledger"), sides.in_ledger, sides.line),
        "records": with_quantity(_("the records"), sides.in_records, sides.line),
    }


class SourcesForm(forms.Form):
    """One question for each item, and one for each approved claim under an item for which the ledger counts.

    It cleans to the `sources` and `claims` of `choose_sources`. What is left blank stays as it is.
    """

    def __init__(self, data: Any, *, questions: Sequence[Sides], names: dict[int, str]) -> None:
        super().__init__(data)
        self._choices: dict[str, int] = {}
        self._claims: dict[str, str] = {}
        for sides in questions:
            choice, name = sides.choice, f"source_{sides.choice.pk}"
            offered = [*ANSWERS, *([Source.AS_BEFORE] if choice.source == Source.AS_BEFORE else [])]
            answers = [(source.value, source.label) for source in offered]
            self.fields[name] = _question(source_question(sides), answers, choice.source)
            self._choices[name] = choice.pk
            for claim in sides.claims if choice.source == Source.LEDGER else ():
                self._add_claim(claim, names[claim.mandate_id], choice.claims.get(claim.key))

    def _add_claim(self, claim: Fact, deputy: str, counts: bool | None) -> None:  # noqa: FBT001 - a stored answer
        label = _("%(name)s, %(day)s, “%(title)s”: does the ledger have this approved entry?")
        label %= {"name": deputy, "day": date_format(claim.day), "title": claim.title}
        offered = [(IN_LEDGER, _("Yes, do not count it again")), (COUNTS, _("No, count it as well"))]
        name = claim.key.replace(":", "_")
        self.fields[name] = _question(label, offered, {True: COUNTS, False: IN_LEDGER, None: ""}[counts])
        self._claims[name] = claim.key

    def clean(self) -> dict[str, Any]:
        given = {name: answer for name, answer in self.cleaned_data.items() if answer}
        return {
            "sources": {pk: given[name] for name, pk in self._choices.items() if name in given},
            "claims": {key: given[name] == COUNTS for name, key in self._claims.items() if name in given},
        }


def _question(label: str, offered: Sequence[tuple[str, Any]], initial: str) -> forms.ChoiceField:
    return forms.ChoiceField(label=label, choices=offered, initial=initial, required=False, widget=forms.RadioSelect)
