"""Forms for exit cases, by-elections and the change of term."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from django import forms
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.functional import Promise
from django.utils.html import format_html
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from documents.characters import printable
from documents.forms.fields import DayField, NumberField, TermNumberField
from documents.forms.limits import LongTextField
from evaluation.base.core.forms.scans import ScansField
from evaluation.base.core.wording import join_words
from evaluation.base.roster.forms.deputies import clean_name
from evaluation.base.roster.forms.named_deputies import mandates_named
from evaluation.base.roster.forms.office import EndsTermForm
from evaluation.base.roster.models import Deputy, Mandate, Membership, Term
from evaluation.base.roster.seats.holding import start_of
from evaluation.base.table_reader.cells import LONGEST_NAME
from evaluation.outcomes.succession.actions.exits import LONGEST, REQUIRED
from evaluation.outcomes.succession.grounds import Grounds
from evaluation.outcomes.succession.models import ExitStep
from evaluation.outcomes.succession.staffing import Team
from evaluation.outcomes.succession.states import ExitState

ANOTHER = "another"
LABELS: dict[str, dict[str, Promise]] = {
    ExitState.TALKED: {"people": _("Who held the talk"), "place": _("Place"), "text": _("Minutes of the talk")},
    ExitState.DECIDED: {"people": _("Who decided"), "text": _("Reason")},
    ExitState.ADVISED: {"people": _("Who gave the advice"), "text": _("What the deputy said")},
    ExitState.RESIGNED: {"text": _("Reason that the deputy gives")},
    ExitState.ACCEPTED: {"people": _("Body and meeting that accepted it"), "text": _("Result of the vote on it")},
    ExitState.CLOSED: {"people": _("Who decided"), "text": _("Outcome and reason")},
    ExitState.ENDED: {
        "people": _("Meeting that received the credentials committee's report"),
        "text": _("Circumstances"),
    },
}


def _in_chinese(words: str) -> str:
    """Grounds are printed on papers, so they are Chinese on English pages too."""
    return format_html('<span lang="zh-Hans">{}</span>', words)


class GroundsForm(forms.Form):
    used = forms.MultipleChoiceField(
        label=_("Grounds in use"),
        widget=forms.CheckboxSelectMultiple,
        required=False,
        help_text=_("The number of poor years in a row is set in the rules of the annual appraisal."),
    )
    text = forms.CharField(label=_("Add a ground of your own"), max_length=100, required=False)
    source = forms.CharField(
        label=_("Its source"), max_length=150, required=False, help_text=_("The name and article of your rules.")
    )

    def __init__(self, *args: Any, grounds: Grounds) -> None:
        super().__init__(*args)
        self.initial = {"used": list(grounds.used), "poor_years": grounds.own_years}
        self.followed_years, label = grounds.appraisal_years, _("Poor years in a row that raise a flag")
        if not grounds.has_appraisal:
            self.fields["used"].help_text = ""
            self.fields["poor_years"] = NumberField(label=label, min_value=1, max_value=5, required=False)
            self.initial["poor_years"] = grounds.poor_years
        elif grounds.own_years and grounds.own_years != grounds.appraisal_years:
            years = [
                (str(grounds.own_years), gettext("As set earlier in this list: %d") % grounds.own_years),
                ("", gettext("As in the rules of the annual appraisal: %d") % grounds.appraisal_years),
            ]
            self.fields["poor_years"] = forms.TypedChoiceField(
                label=label, choices=years, coerce=int, empty_value=None, required=False, widget=forms.RadioSelect
            )
        self.order_fields(["used", "poor_years"])
        choices = [(ground.key, _in_chinese(f"{ground.text}。依据：{ground.source}")) for ground in grounds.all]
        self.fields["used"].choices = choices  # type: ignore[attr-defined]

    def clean_poor_years(self) -> int | None:
        years: int | None = self.cleaned_data["poor_years"]
        return None if years == self.followed_years else years

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if bool(data.get("text")) != bool(data.get("source")):
            self.add_error("source" if data.get("text") else "text", _("Enter both the ground and its source."))
        return data


class OpenCaseForm(forms.Form):
    grounds = forms.MultipleChoiceField(label=_("Grounds for the case"), widget=forms.CheckboxSelectMultiple)
    details = LongTextField(
        label=_("Circumstances"), longest=500, required=False, widget=forms.Textarea(attrs={"rows": 3})
    )

    def __init__(self, *args: Any, listed: Grounds, **options: Any) -> None:
        super().__init__(*args, **options)
        self.fields["grounds"].choices = [(key, _in_chinese(ground.text)) for key, ground in listed.used.items()]  # type: ignore[attr-defined]


class StepForm(forms.Form):
    """The fields of one kind of step."""

    def __init__(self, *args: Any, kind: str, ends_by_law: bool = False, **options: Any) -> None:
        super().__init__(*args, **options)
        if ends_by_law and kind == ExitState.CLOSED:
            self.fields["untrue"] = forms.BooleanField(label=_("The ground that ends the mandate has proved untrue"))
        for name, label in LABELS[kind].items():
            rows = forms.Textarea(attrs={"rows": 8 if kind == ExitState.TALKED else 3})
            self.fields[name] = LongTextField(
                label=str(label),
                required=name in REQUIRED[kind],
                longest=LONGEST if name == "text" else 120,
                widget=rows if name == "text" else None,
            )


class CorrectStepForm(StepForm):
    def __init__(self, *args: Any, step: ExitStep) -> None:
        super().__init__(*args, kind=step.kind, initial=vars(step))
        fixed = _("The mandate ended on this day. To change it, take the step back.") if step.ended_mandate else ""
        self.fields["day"] = DayField(label=_("Day on which it happened"), disabled=step.ended_mandate, help_text=fixed)
        self.fields["scans"] = ScansField()


class ByElectionForm(forms.Form):
    """If the name is on the roster, the form comes back and asks who is meant.

    If that deputy holds a seat already, it also asks before their first day in office is moved.
    """

    name = forms.CharField(label=_("Name of the successor"), max_length=60)
    elected_on = DayField(
        label=_("Elected on"),
        initial=timezone.localdate,
        help_text=_("Record it once the credentials committee has examined the election (Election Law, article 57)."),
    )

    def __init__(self, *args: Any, by: Membership, vacancy: Mandate) -> None:
        super().__init__(*args)
        self.vacancy = vacancy
        typed = printable(self.data.get("name", "")[:LONGEST_NAME])
        namesakes = Deputy.objects.filter(congress=by.congress_id, name__matches=typed)
        self.known = {str(deputy.pk): deputy for deputy in namesakes}
        if self.known:
            people = [(key, f"{deputy.distinct_name} {deputy.title_beside_name}") for key, deputy in self.known.items()]
            self.fields["person"] = forms.ChoiceField(
                label=_("Who is meant"),
                choices=[*people, (ANOTHER, _("Different person with the same name"))],
                widget=forms.RadioSelect,
                error_messages={"required": _("This name is on the roster. Choose who is meant.")},
            )

    def clean_name(self) -> str:
        return clean_name(self.cleaned_data["name"])

    def clean(self) -> dict[str, Any]:
        person = self.cleaned_data.pop("person", "")
        deputy, elected_on = self.known.get(person), self.cleaned_data.get("elected_on")
        if deputy and elected_on:
            self._ask_before_moving(deputy, elected_on)
        return self.cleaned_data | {"deputy": deputy, "namesake": person == ANOTHER}

    def _ask_before_moving(self, deputy: Deputy, elected_on: date) -> None:
        """The answer holds for this deputy and this day alone."""
        seats = deputy.mandates.filter(term=self.vacancy.term_id, level=self.vacancy.level, ended_on=None)
        seat = seats.select_related("term").first()
        answer = f"moves_{deputy.pk}_{elected_on:%Y%m%d}"
        if seat is None or start_of(seat) == elected_on or self.data.get(answer):
            return
        days = {"name": deputy.distinct_name, "former": date_format(start_of(seat)), "day": date_format(elected_on)}
        self.fields[answer] = forms.BooleanField(label=_("Move the first day in office to %(day)s") % days)
        words = _(
            "%(name)s has been in office since %(former)s. This by-election moves that day to %(day)s, and "
            "anything earlier no longer counts for this term."
        )
        self.add_error(answer, words % days)


class ChangeTermForm(EndsTermForm):
    number = TermNumberField(label=_("Number of the new term"), min_value=1, max_value=99)
    started_on = DayField(
        label=_("First day of the new term"),
        help_text=_("The day on which its first session opens. The old term is closed on the day before."),
    )
    keeping = forms.BooleanField(
        label=_("Deputies of other levels stay in office"),
        help_text=_("They keep their reports. Untick this if they were elected anew too."),
        required=False,
        initial=True,
    )

    def __init__(self, *args: Any, ending: Term | None = None, **kwargs: Any) -> None:
        super().__init__(*args, ending=ending, **kwargs)
        levels = set(ending.mandates.filter(ended_on=None).values_list("level", flat=True)) if ending else set()
        if not ending or not levels > {ending.congress.level}:
            del self.fields["keeping"]


class TeamsForm(forms.Form):
    """A field of names for each station."""

    def __init__(self, *args: Any, teams: Sequence[Team], by: Membership) -> None:
        super().__init__(*args)
        self.running = Mandate.objects.filter(term__congress=by.congress_id, ended_on=None)
        for team in teams:
            proposed = join_words(mandate.deputy.distinct_name for mandate in team.proposed)
            self.fields[f"station_{team.station.pk}"] = LongTextField(
                label=team.station.name,
                required=False,
                longest=LONGEST,
                widget=forms.Textarea(attrs={"rows": 2}),
                initial="、".join(mandate.deputy.distinct_name for mandate in (*team.serving, *team.proposed)),
                help_text=gettext("Proposed: %(names)s") % {"names": proposed} if proposed else "",
            )

    def clean(self) -> dict[str, Any]:
        teams = {}
        for field, names in list(self.cleaned_data.items()):
            try:
                teams[int(field.removeprefix("station_"))] = mandates_named(names, self.running)
            except forms.ValidationError as error:
                self.add_error(field, error)
        return {"teams": teams}


class PeriodForm(forms.Form):
    first = DayField(
        label=_("Changes since"), help_text=_("Change it only to leave out what was announced outside this system.")
    )
    last = DayField(label=_("Date of the notice"))
