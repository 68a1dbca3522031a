"""Choosing a ballot: the same fields on a plan's page and on that of a single meeting."""

import json
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from functools import partial
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import NumberField
from documents.forms.limits import LongTextField
from evaluation.cycle.plan.ballots.known_ballots import KNOWN_BALLOTS
from evaluation.cycle.plan.ballots.words import KIND_NAMES, is_decision
from evaluation.cycle.plan.forms import ballot_lines as lines
from evaluation.cycle.plan.forms.parameter_fields import ShareField, shown_share
from evaluation.cycle.plan.forms.rules import VersionForm
from evaluation.cycle.plan.kinds import BASES, VoterGroup
from evaluation.cycle.plan.parameters import PARAMETERS, Rules, with_defaults
from evaluation.cycle.plan.states import Source, Stage
from evaluation.cycle.plan.validation import group_errors
from voting.count.kinds import (
    CHOSEN_OR_NOT,
    FOR_AGAINST,
    KINDS,
    MAX_CRITERION_NAME,
    MAX_SUBJECTS,
    PLAIN_BALLOT,
    BallotSpec,
    Veto,
)
from voting.count.rules import Threshold
from voting.count.scoring import BallotRuleError
from voting.spec_errors import in_words

USUAL_SCALE = ("满意", "基本满意", "不满意")
GRADED, ELECTIONS = ("grade", "criteria"), ("for_against", "choose")
# the kinds of ballot for which each field is asked; what stands in the others is ignored
ASKED_FOR: dict[str, tuple[str, ...]] = {
    "criteria": ("criteria", "score"),
    "bands": (*GRADED, "score"),
    "points": GRADED,
    "trim": ("score",),
    "seats": KINDS,
    "last": (*GRADED, "score"),
    "choices": ELECTIONS,
    "majority": ELECTIONS,
    "overall": ("criteria",),
    "veto": ("criteria",),
    "veto_share": ("criteria",),
    "ranked": GRADED,
    "averaged": ("score",),
    "void_all_full": ("score",),
    "void_all_same": ("score",),
    "voter_groups": KINDS,
}
OVER_HALF = Threshold(">", Fraction(1, 2), "returned")
_FIELD_OF_ERROR = {
    "criteria": "criteria", "maximum": "criteria", "no_seats": "seats", "places": "seats", "points": "points",
    "gap": "bands", "overlap": "bands", "empty_band": "bands", "lone_subject": "void_all_same",
    "veto_criterion": "veto", "veto_grade": "veto",
}  # fmt: skip


@dataclass(frozen=True, slots=True)
class ChosenBallot:
    spec: BallotSpec = PLAIN_BALLOT
    groups: tuple[VoterGroup, ...] = ()

    @property
    def has_own_grades(self) -> bool:
        """Whether the scale and the grading rule follow from the ballot."""
        return self.spec.kind not in GRADED

    def scale(self, usual: Sequence[str]) -> tuple[str, ...]:
        """`usual`: the grades that were chosen for a ballot of grades."""
        if self.spec.is_election:
            return CHOSEN_OR_NOT if self.spec.kind == "choose" else FOR_AGAINST
        if self.spec.is_scored and len(grades := dict.fromkeys(band.grade for band in self.spec.bands)) > 1:
            return tuple(grades)
        return USUAL_SCALE if tuple(usual) in (CHOSEN_OR_NOT, FOR_AGAINST) else tuple(usual)

    @property
    def stored(self) -> dict[str, Any]:
        groups = [{"name": group.name, "weight": str(group.weight)} for group in self.groups]
        return {"ballot": {} if self.spec.is_plain else self.spec.as_json(), "voter_groups": groups}

    @property
    def typed(self) -> dict[str, Any]:
        """The initial values of the fields."""
        spec = self.spec
        return {
            **{name: getattr(spec, name) or None for name in ASKED_FOR if name not in ("voter_groups", "veto_share")},
            "veto": spec.veto.criterion if spec.veto else "",
            "veto_share": shown_share(str(spec.veto.threshold.share))
            if spec.veto and spec.veto.threshold != OVER_HALF
            else "",
            "ballot_kind": spec.kind,
            "criteria": lines.typed_pairs((each.name, each.maximum) for each in spec.criteria),
            "points": "、".join(map(str, spec.points)),
            "bands": "\n".join(map(lines.typed_band, spec.bands)),
            "majority": spec.majority.base if spec.majority else "",
            "voter_groups": lines.typed_pairs((group.name, group.weight) for group in self.groups),
        }


def _text(label: Any, help_text: Any) -> forms.CharField:
    box = forms.Textarea(attrs={"rows": 5})
    return LongTextField(label=label, help_text=help_text, required=False, longest=1000, widget=box)


def _count(label: Any, help_text: Any = "") -> forms.IntegerField:
    return NumberField(label=label, help_text=help_text, required=False, min_value=0, max_value=MAX_SUBJECTS)


class BallotFields(forms.Form):
    """A form that has them calls `chosen_ballot` in its `clean`, and shows them with plan/ballot_fields.html."""

    ballot_kind = forms.ChoiceField(
        label=_("Kind of ballot"), choices=list(KIND_NAMES.items()), widget=forms.RadioSelect, required=False
    )
    criteria = _text(_("Criteria"), _("One a line. For scores add the maximum, such as “依法履职 25”."))
    overall = forms.BooleanField(label=_("Voters also give an overall grade"), required=False)
    veto = forms.CharField(
        label=_("Criterion that vetoes"),
        help_text=_("If its worst grade gets more than half of the ballots returned, the result is the worst grade."),
        required=False,
        max_length=MAX_CRITERION_NAME,
    )
    veto_share = ShareField(
        label=_("Share from which it vetoes"),
        help_text=_("Only if your rules set another, such as 1/3 or 30%. Exactly that share is enough."),
        required=False,
        max_length=12,
    )
    averaged = forms.BooleanField(label=_("Average the criteria instead of adding them"), required=False)
    trim = _count(_("Highest and lowest scores to drop"), _("5 drops the five highest and the five lowest."))
    void_all_full = forms.BooleanField(label=_("A ballot that gives everyone full marks is invalid"), required=False)
    void_all_same = forms.BooleanField(
        label=_("A ballot that gives everyone the same total is invalid"), required=False
    )
    points = forms.CharField(
        label=_("Points for each grade"), help_text=_("Best first, such as 100, 80, 60."), required=False, max_length=60
    )
    bands = _text(_("Grades by score"), _("One a line, such as “优秀 90以上”, “称职 60-90”, “不称职 60以下”."))
    ranked = forms.BooleanField(label=_("Show ranks"), required=False)
    seats = _count(_("How many are chosen, or named as the best"))
    last = _count(_("How many are named as the last"))
    choices = _count(_("Most votes in favour on one ballot"), _("Only if the rules set a limit of their own."))
    majority = forms.ChoiceField(
        label=_("Votes in favour must be more than half of"),
        choices=[("", _("No majority is needed")), *((base, BASES[base]) for base in ("due", "present", "returned"))],
        required=False,
    )
    voter_groups = _text(PARAMETERS["voter_groups"].label, PARAMETERS["voter_groups"].help)

    @property
    def ballot_rows(self) -> list[tuple[forms.BoundField, str]]:
        return [(self[name], " ".join(kinds)) for name, kinds in ASKED_FOR.items()]

    @property
    def known_ballots(self) -> Iterator[tuple[object, str, str]]:
        """Title, source, and the fields as JSON."""
        return ((known.title, known.source, json.dumps(known.typed)) for known in KNOWN_BALLOTS.values())

    @property
    def has_other_ballot(self) -> bool:
        is_plain = self["ballot_kind"].value() in (None, "", "grade")
        return not is_plain or any(self[name].value() for name in ASKED_FOR if "grade" in ASKED_FOR[name])

    def chosen_ballot(self, scale: Sequence[str], subjects: int | None = None) -> ChosenBallot:
        """What is wrong is said at its field."""
        kind = self.cleaned_data.get("ballot_kind") or "grade"
        readers: dict[str, Callable[[Any], Any]] = {
            "criteria": partial(lines.criteria_in, scored=kind == "score"),
            "points": lines.points_in,
            "bands": lines.bands_in,
            "majority": partial(Threshold, ">", Fraction(1, 2)),
            "voter_groups": lines.groups_in,
        }
        read: dict[str, Any] = {}
        for name in (name for name, kinds in ASKED_FOR.items() if kind in kinds and self.cleaned_data.get(name)):
            try:
                read[name] = readers.get(name, lambda typed: typed)(self.cleaned_data[name])
            except forms.ValidationError as error:
                self.add_error(name, error)
        self._read_veto(read)
        groups = read.pop("voter_groups", ())
        chosen = ChosenBallot(replace(PLAIN_BALLOT, kind=kind, **read), groups)  # type: ignore[arg-type]  # a choice
        if not self.errors.keys() & ASKED_FOR.keys():
            self._check(chosen, len(chosen.scale(scale)), subjects)
        return chosen

    def _read_veto(self, read: dict[str, Any]) -> None:
        share = read.pop("veto_share", "")
        if share == "0":
            self.add_error("veto_share", _("Enter a share above 0, such as 60% or 2/3."))
        elif "veto" in read:
            read["veto"] = Veto(read["veto"], Threshold(">=", Fraction(share), "returned") if share else OVER_HALF)
        elif share:
            self.add_error("veto", _("Enter the criterion that vetoes, or clear the share."))

    def _check(self, chosen: ChosenBallot, grades: int, subjects: int | None) -> None:
        for words in group_errors(chosen.spec, chosen.groups):
            self.add_error("voter_groups", words)
        if chosen.spec.bands and not chosen.spec.has_score:
            self.add_error("bands", _("Grades by score need a score. Enter points for each grade, or clear this."))
            return
        try:
            chosen.spec.check(grades, subjects)
        except BallotRuleError as error:
            self.add_error(_FIELD_OF_ERROR.get(error.code, "ballot_kind"), in_words(error))


class BallotForm(BallotFields, VersionForm):
    """The page of a plan. Its cleaned data are the arguments of `edit_plan`."""

    basis = forms.CharField(label=_("Basis (if set by the office)"), required=False, max_length=120)

    def __init__(
        self, data: Any, *, parameters: Mapping[str, Mapping[str, Any]], lock_version: int, subjects: str = ""
    ) -> None:
        self.subjects, self.parameters = subjects, with_defaults(parameters)
        self.rules = Rules.of(parameters)
        known = {"lock_version": lock_version, "basis": parameters.get("ballot", {}).get("basis", "")}
        super().__init__(data, initial=ChosenBallot(self.rules.ballot, self.rules.voter_groups).typed | known)

    def clean(self) -> dict[str, Any]:
        chosen = self.chosen_ballot(self.rules.scale)
        if self.errors:
            return self.cleaned_data
        values, scale = chosen.stored, chosen.scale(self.rules.scale)
        if not chosen.groups and not self.rules.voter_groups:
            del values["voter_groups"]
        if scale != self.rules.scale:
            values["scale"] = list(scale)
        if chosen.has_own_grades or scale != self.rules.scale:
            values |= {key: PARAMETERS[key].default for key in ("grading", "warnings") if getattr(self.rules, key)}
        if self.rules.grading and (chosen.spec.bands or any(group.weight for group in chosen.groups)):
            values["grading"] = PARAMETERS["grading"].default
        parameters = {key: {"value": value, "basis": self.cleaned_data["basis"]} for key, value in values.items()}
        if is_decision(self.subjects, chosen.spec):
            parameters |= self._usual_for_a_decision()
        return {"lock_version": self.cleaned_data["lock_version"], "parameters": parameters}

    def _usual_for_a_decision(self) -> dict[str, dict[str, Any]]:
        """Deputies choose, and nothing is rectified or rated again. What the office has set itself stays."""
        stages = [stage for stage in self.rules.stages if stage != Stage.RECTIFICATION]
        return {
            key: {"value": value, "source": Source.DEFAULT.value, "basis": ""}
            for key, value in {"evaluators": "deputies", "stages": stages, "after_poor": []}.items()
            if self.parameters[key]["source"] != Source.LOCAL
        }
