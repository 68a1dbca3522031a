"""Made-up votes for the simulator."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from django import forms
from django.utils.functional import cached_property
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import NumberField
from evaluation.cycle.plan.ballots.simulation import Trial, Votes
from evaluation.cycle.plan.parameters import Rules

MOST = 100_000
USUAL_DUE = 31
EXAMPLE = (13, 10, 3)  # close to one half, so that the first try shows something


class SimulationForm(forms.Form):
    """The votes for one deputy and the number of expected attendees. An empty field counts as zero."""

    def __init__(self, data: Mapping[str, Any] | None = None, *, scale: Sequence[str], due: int = 0) -> None:
        super().__init__(data)
        self.scale = scale
        example = dict(enumerate(EXAMPLE))
        named: list[tuple[str, Any, int]] = [
            *((f"grade_{place}", name, example.get(place, 0)) for place, name in enumerate(scale)),
            ("blank", _("No mark"), 1),
            ("invalid", _("Invalid"), 0),
            ("due", _("People expected"), due or USUAL_DUE),
        ]
        for name, label, initial in named:
            self.fields[name] = NumberField(label=label, min_value=0, max_value=MOST, required=False, initial=initial)

    @cached_property
    def votes(self) -> Votes | None:
        """What was typed, or the example; as many are due as vote. None when a number cannot be read."""
        if self.is_bound and not self.is_valid():
            return None
        typed = self.cleaned_data if self.is_bound else {name: field.initial for name, field in self.fields.items()}
        number = {name: value or 0 for name, value in typed.items()}
        grades = {name: number[f"grade_{place}"] for place, name in enumerate(self.scale)}
        votes = Votes(grades, number["blank"], number["invalid"], number["due"])
        return replace(votes, due=max(votes.due, votes.ballots))

    def trial(self, rules: Rules | None) -> Trial | None:
        """The votes under these rules; None while either cannot be read."""
        return Trial(self.votes, rules) if self.votes and rules else None
