"""The forms of meetings whose rules a year or a review has set."""

from collections.abc import Sequence
from copy import deepcopy
from dataclasses import replace
from datetime import date
from typing import Any

from django import forms
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from documents.forms.limits import LongTextField
from documents.spelling import comparable
from evaluation.base.core.forms.doubts import question
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import DeputyGroup
from evaluation.cycle.meeting.attendees.departures import meetings_to_come
from evaluation.cycle.meeting.attendees.guests import as_typed, guests_in, invited_by_plan
from evaluation.cycle.meeting.attendees.invitees import Invitee, on_the_roster
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import group_holding, slips_printed
from evaluation.cycle.meeting.recorded import title_for
from evaluation.cycle.plan.actions.bare_names import LONGEST_POST
from evaluation.cycle.plan.actions.choosing import LONGEST_NAME
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import reviewers, rules_of, schedule_of
from evaluation.cycle.plan.selection.proposal import eligible
from evaluation.cycle.plan.states import MAY_RETURN, Stage
from evaluation.cycle.single.corrections import correction_doubts
from evaluation.cycle.single.doubts import new_doubts, organisers_namesakes
from evaluation.cycle.single.forms import DetailsForm, OutlineForm
from evaluation.cycle.single.outline import outline_of, outline_under
from evaluation.cycle.single.year_list import as_known, misspelling_doubts, speakers_in

ALONE = "none"


def year_field(years: Sequence[Plan]) -> forms.ChoiceField:
    """The page insists on an answer. A form that is sent without one holds a single meeting."""
    belongs = gettext("Yes: it counts in “%s”, and takes its grades and rules")
    choices = [*((year.code, belongs % year.title) for year in years), (ALONE, gettext("No: it is a single meeting"))]
    widget = forms.RadioSelect(attrs={"required": True})
    label = gettext("Does this meeting belong to the running year?")
    return forms.ChoiceField(label=label, choices=choices, widget=widget, required=False)


class UnderPlanForm(DetailsForm):
    """Its cleaned data are `outline`. `meeting`: the one that is being changed; a further rating keeps its subjects.

    `group`: whose meeting is proposed.
    """

    def __init__(
        self, *args: Any, plan: Plan, meeting: Meeting | None = None, group: DeputyGroup | None = None, **kwargs: Any
    ) -> None:
        super().__init__(*args, **kwargs)
        self.plan, self.meeting, self.before = plan, meeting, outline_of(meeting) if meeting else None
        self._know_names(plan.congress_id, self.before)
        self.ask_leader_under(rules_of(plan))
        if plan.rates_again:
            del self.fields["reporting"]
            self.fields["minutes_limit"] = deepcopy(OutlineForm.base_fields["minutes_limit"])
        if meeting is None:
            self._offer_roster(Meeting(pk=0, plan=plan, group=group, starts_at=timezone.now()))
        if rules_of(plan).invited:
            self._offer_guests()

    def _offer_guests(self) -> None:
        self.fields["invited"] = LongTextField(
            label=_("Guests without a vote"),
            help_text=_("As the plan names them, one a line. For a person, enter the name and then the post."),
            required=False,
            widget=forms.Textarea(attrs={"rows": 4}),
        )
        shown = as_typed(self.meeting) if self.meeting else invited_by_plan(rules_of(self.plan))
        self.initial = {**self.initial, "invited": shown}

    def clean_invited(self) -> list[Invitee]:
        return guests_in(self.cleaned_data["invited"])

    def _offer_roster(self, proposed: Meeting) -> None:
        field, names = self.fields["voters"], [person.name for person in on_the_roster(proposed) if person.votes]
        fewest = rules_of(self.plan).smallest_group
        if len(names) >= fewest:
            words = gettext("Leave it blank for the %(count)s voters on the roster. Or enter a number, or names.")
            field.required, field.help_text = False, words % {"count": len(names)}
            field.widget.attrs["placeholder"] = join_words(names)
        elif proposed.group:  # the names may be changed to those of a group that has voters
            field.required = len(on_the_roster(Meeting(pk=0, plan=self.plan, starts_at=proposed.starts_at))) < fewest

    @property
    def subject_kind(self) -> str:
        return self.plan.subjects

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if self.errors:
            return data
        before = self.before
        reporting = before.reporting if before and self.plan.rates_again else data["reporting"]
        outline = outline_under(self.plan, reporting=reporting, **self.outline_fields(data["voters"]))
        guests = (*data.get("invited", ()), *outline.guests)
        outline = replace(outline, guests=guests, has_all_guests="invited" in data and "invited" in self.data)
        if "minutes_limit" in data:
            outline = replace(outline, minutes_limit=data["minutes_limit"] or 0)
        speakers = speakers_in(self.plan, outline.reporting, self.meeting) if not self.plan.is_single_meeting else []
        if speakers:
            known = tuple(speaker.typed for speaker in speakers)
            renamed = {typed.name: listed.name for typed, listed in zip(outline.reporting, known, strict=True)}
            written = outline.written and frozenset(renamed[name] for name in outline.written)
            voters = as_known(outline.voters, renamed.values())
            outline = replace(outline, reporting=known, written=written, voters=voters)
        if not self.meeting and outline.title == self.initial.get("title"):  # left as proposed, it follows the names
            heard = [each.assessment for each in speakers if each.assessment]
            outline = replace(outline, title=title_for(self.plan, group_holding(self.plan, heard), heard))
        first, last = schedule_of(self.plan).get(Stage.MEETING, (date.max, date.min))
        is_planned = not self.plan.is_single_meeting and first <= data["day"] <= last
        printed = bool(self.meeting and slips_printed(self.meeting))
        doubts = new_doubts(outline, before, printed=printed, is_planned=is_planned)
        doubts += [*self.post_doubts(), *correction_doubts(self.meeting, outline.reporting)]
        doubts += organisers_namesakes(self.plan.congress_id, outline, before)
        for speaker in speakers:
            if speaker.error:
                self.add_error("reporting", speaker.error)
        if names := join_words(speaker.typed.name for speaker in speakers if speaker.mandate):
            doubts.append(gettext("Add to the year's list: %s.") % names)
        if names := join_words(each.typed.name for each in speakers if not (each.assessment or each.mandate)):
            doubts.append(
                gettext("Add to the year's list by name, although the roster does not have them: %s.") % names
            )
        if not self.errors:
            question(self, [*doubts, *misspelling_doubts(self.plan, speakers)])
        return {"outline": outline}


class JoinForm(forms.Form):
    year = forms.ModelChoiceField(
        label=_("Plan"), queryset=Plan.objects.none(), to_field_name="code", widget=forms.RadioSelect
    )

    def __init__(self, data: Any, *, years: Sequence[Plan]) -> None:
        super().__init__(data, initial={"year": years[-1].code if years else ""})
        year: Any = self.fields["year"]
        year.queryset = Plan.objects.filter(pk__in=[plan.pk for plan in years])


class NewcomerForm(forms.Form):
    """Its cleaned data are the arguments of `add_to_year`."""

    mandate: forms.ModelChoiceField[Any] = forms.ModelChoiceField(label=_("Deputy"), queryset=None, required=False)
    name = forms.CharField(label=_("Or a name that is not on the roster"), max_length=LONGEST_NAME, required=False)
    post = forms.CharField(label=_("Post"), max_length=LONGEST_POST, required=False)
    reviewer: forms.ModelChoiceField[Any] = forms.ModelChoiceField(label=_("Handled by"), queryset=None)
    meeting: forms.ModelChoiceField[Any] = forms.ModelChoiceField(
        label=_("Also put on the agenda of"),
        help_text=_("Possible until the ballots are printed, also during the meeting."),
        queryset=None,
        to_field_name="code",
        required=False,
    )

    def __init__(self, data: Any, *, plan: Plan, meeting: str = "") -> None:
        super().__init__(data, initial={"meeting": meeting})
        self.plan = plan
        fields: dict[str, Any] = self.fields
        listed = plan.assessments.exclude(mandate=None).exclude(participation__in=MAY_RETURN)
        fields["mandate"].queryset = eligible(plan).exclude(deputy__in=listed.values("mandate__deputy"))
        fields["reviewer"].queryset = reviewers(plan.congress)
        fields["meeting"].queryset = meetings_to_come().filter(plan=plan, adds_to=None).select_related("group")
        fields["meeting"].label_from_instance = lambda held: " · ".join(
            map(str, filter(None, [held.title, held.group, date_format(timezone.localdate(held.starts_at))]))
        )
        if not plan.is_about_deputies:
            del fields["mandate"]
            fields["name"].label, fields["name"].required = _("Who or what is evaluated"), True
        if rules_of(plan).reviewed_by != "person":
            del fields["reviewer"]
        if not meeting and not (data and data.get("meeting")) and not fields["meeting"].queryset.exists():
            del fields["meeting"]

    def clean(self) -> dict[str, Any]:
        data, name = self.cleaned_data, self.cleaned_data.get("name")
        seated = (comparable(spelling) for mandate in eligible(self.plan) for spelling in mandate.deputy.names)
        if not self.errors and bool(data.get("mandate")) == bool(data["name"]):
            self.add_error("name", _("Choose a deputy or enter a name, but not both."))
        elif name and "mandate" in data and comparable(name) in seated:
            self.add_error("name", _("The roster has this name. Choose the deputy above, unless already on the list."))
        return data
