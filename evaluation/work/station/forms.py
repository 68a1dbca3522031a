"""Forms for stations and concerns."""

from datetime import date
from typing import Any

from django import forms
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField, NumberField, TimeOfDayField
from documents.forms.limits import LongTextField
from documents.forms.sent_once import SentOnceForm
from evaluation.base.cases.rule_forms import PeriodsForm
from evaluation.base.core.forms.photos import PhotosField
from evaluation.base.core.free_text.submissions import LONGEST
from evaluation.base.core.lists.name_order import name_key
from evaluation.base.core.lists.natural_order import Natural
from evaluation.base.roster.forms.named_deputies import mandates_named
from evaluation.base.roster.models import Department, DeputyGroup, Mandate, Membership
from evaluation.base.roster.public_names import public_name, public_name_of
from evaluation.base.roster.seats.holding import not_ended, seated
from evaluation.base.roster.states import Role
from evaluation.work.station.actions.rota import Interval
from evaluation.work.station.models import Concern, Station
from evaluation.work.station.ratings.stars import scheme
from evaluation.work.station.rules import LIMITS, Rules
from evaluation.work.station.states import Channel
from evaluation.work.station.wording import LIMIT_WORDS


class StationForm(forms.Form):
    """Deputies can be added by name or as a whole group."""

    name = forms.CharField(label=_("Station name"), max_length=60)
    address = forms.CharField(label=_("Address"), max_length=120)
    phone = forms.CharField(label=_("Phone"), max_length=40, required=False)
    hours = forms.CharField(label=_("Opening hours"), max_length=80, required=False)
    keeper = forms.ModelChoiceField(
        Membership.objects.none(),
        label=_("Liaison officer"),
        required=False,
        help_text=_("Choose someone with the “Station liaison officer” role. If left blank, the office does the work."),
    )
    names = LongTextField(
        label=_("Deputies"),
        required=False,
        widget=forms.Textarea(attrs={"rows": 3}),
        help_text=_("Enter names as they appear on the roster, separated by spaces or 、."),
    )
    group = forms.ModelChoiceField(
        DeputyGroup.objects.none(), label=_("Also add everyone in this group"), required=False
    )

    def __init__(self, *args: Any, by: Membership, station: Station | None = None, **options: Any) -> None:
        if station:
            names = [one.deputy.distinct_name for one in station.deputies.filter(not_ended()).select_related("deputy")]
            fields = ("name", "address", "phone", "hours", "keeper")
            options["initial"] = {name: getattr(station, name) for name in fields} | {"names": "、".join(names)}
        super().__init__(*args, **options)
        self.by = by
        keepers = Membership.objects.filter(congress=by.congress_id, role=Role.KEEPER, ended_at=None)
        self.fields["keeper"].queryset = keepers.select_related("user", "congress")  # type: ignore[attr-defined]
        self.fields["keeper"].label_from_instance = lambda one: one.user.name  # type: ignore[attr-defined]
        self.fields["group"].queryset = DeputyGroup.objects.filter(congress=by.congress_id)  # type: ignore[attr-defined]

    def clean_names(self) -> list[Mandate]:
        return mandates_named(self.cleaned_data["names"], _running(self.by))

    def clean(self) -> dict[str, Any]:
        data = super().clean() or {}
        group = data.pop("group", None)
        chosen = {one.deputy_id: one for one in _running(self.by).filter(group=group)} if group else {}
        chosen |= {one.deputy_id: one for one in data.pop("names", ())}
        return data | {"deputies": list(chosen.values())}


def _running(by: Membership) -> Any:
    return Mandate.objects.filter(not_ended(), deputy__congress=by.congress_id).select_related("deputy")


class _HoursForm(forms.Form):
    begins = TimeOfDayField(label=_("From"), initial="09:00")
    ends = TimeOfDayField(label=_("To"), initial="11:00")

    def clean(self) -> dict[str, Any]:
        data = super().clean() or {}
        if data.get("begins") and data.get("ends") and data["ends"] <= data["begins"]:
            self.add_error("ends", _("The end time is before the start time."))
        return data


class PastReceptionForm(_HoursForm):
    day = DayField(label=_("Date"))
    deputies = forms.ModelMultipleChoiceField(
        Mandate.objects.none(), label=_("Deputies who came"), widget=forms.CheckboxSelectMultiple
    )
    announced_on = DayField(label=_("Day it was announced to voters"), required=False)
    field_order = ("day", "deputies")

    def __init__(self, *args: Any, station: Station, **options: Any) -> None:
        super().__init__(*args, **options)
        last_year = date(timezone.localdate().year - 1, 1, 1)
        served = station.deputies.filter(not_ended(last_year)).select_related("deputy", "term")
        field: Any = self.fields["deputies"]
        field.queryset = served.order_by(name_key("deputy__"), "pk")
        has_two_terms = len({mandate.term_id for mandate in field.queryset}) > 1
        field.label_from_instance = lambda mandate: (
            f"{mandate.deputy}" + f"（第{mandate.term.in_words}届）" * has_two_terms
        )

    def clean(self) -> dict[str, Any]:
        data = super().clean()
        if data.get("day") and data.get("announced_on") and data["announced_on"] > data["day"]:
            self.add_error("announced_on", _("This is after the reception."))
        return data


class RotaForm(_HoursForm):
    field_order = ("first", "every", "times")
    first = DayField(label=_("Start date"))
    every = forms.ChoiceField(
        label=_("Repeats"),
        initial=Interval.MONTH,
        widget=forms.RadioSelect,
        choices=[
            (Interval.WEEK, _("every week")),
            (Interval.TWO_WEEKS, _("every two weeks")),
            (Interval.MONTH, _("every month on the same date")),
            (Interval.TWO_MONTHS, _("every two months on the same date")),
        ],
        help_text=_("Dates that fall on a public holiday move to the next working day."),
    )
    times = NumberField(label=_("Number of receptions"), min_value=1, max_value=53, initial=12)
    people = NumberField(
        label=_("Deputies per reception"), min_value=1, max_value=20, initial=2, help_text=_("They take turns.")
    )

    def clean_first(self) -> Any:
        if self.cleaned_data["first"] < timezone.localdate():
            raise forms.ValidationError(_("This day is over. Select “Record a past reception” on the station's page."))
        return self.cleaned_data["first"]


class HearForm(SentOnceForm):
    """The concern form for both the desk and the public page. Users only have to fill in the text."""

    text = LongTextField(
        label=_("What is it about?"),
        longest=LONGEST,
        widget=forms.Textarea(attrs={"rows": 5}),
        help_text=_(
            "Say what, where and since when. You do not need to give your name. Read by the station, the congress "
            "office and its leaders, and the unit that is asked to reply. It is not published."
        ),
    )
    photos = PhotosField(most=3)
    phone = forms.CharField(
        label=_("Phone number, if you want a call back"),
        max_length=40,
        required=False,
        widget=forms.TextInput(attrs={"inputmode": "tel"}),
        help_text=_("Only the station and the congress office can see this. It is not shown to the unit."),
    )
    to = forms.ModelChoiceField(
        Mandate.objects.none(),
        label=_("For a particular deputy"),
        required=False,
        empty_label=_("all deputies at the station"),
        help_text=_(
            "If you choose one, the other deputies cannot read it. Otherwise a deputy whom you name in full, or as "
            "in 王代表, cannot."
        ),
    )

    def __init__(self, *args: Any, station: Station, to: str = "", **options: Any) -> None:
        super().__init__(*args, **options)
        field: Any = self.fields["to"]
        field.queryset = station.deputies.filter(seated()).select_related("deputy").annotate(public_name=public_name())
        field.label_from_instance = public_name_of
        field.initial = to


class DeskForm(HearForm):
    channel = forms.ChoiceField(
        label=_("How it was raised"),
        required=False,
        initial=Channel.DESK,
        widget=forms.RadioSelect,
        choices=[(channel.value, channel.label) for channel in Channel if channel != Channel.WEB],
    )

    def clean_channel(self) -> str:
        return str(self.cleaned_data["channel"] or Channel.DESK)


class MoveForm(forms.Form):
    def __init__(self, *args: Any, concern: Concern, **options: Any) -> None:
        super().__init__(*args, **options)
        self.concern = concern


class WordsForm(MoveForm):
    words = LongTextField(label=_("Reply for the voter"), longest=1000, widget=forms.Textarea(attrs={"rows": 4}))


class UnresolvedForm(MoveForm):
    words = LongTextField(
        label=_("What still needs doing?"), longest=500, required=False, widget=forms.Textarea(attrs={"rows": 3})
    )


class PassOnForm(MoveForm):
    department = forms.ModelChoiceField(Department.objects.none(), label=_("Handling unit"), required=False)
    passed_to = forms.CharField(
        label=_("Or another organisation"),
        max_length=60,
        required=False,
        help_text=_("For example, a village committee or subdistrict office. You record its reply here."),
    )
    words = forms.CharField(
        label=_("Further details"),
        max_length=500,
        required=False,
        help_text=_(
            "Read by the unit, the station, the office and the presidium. The voter does not see it. The unit does "
            "not see the voter's phone number, even if you enter it here."
        ),
    )

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        here = Department.objects.filter(congress=self.concern.congress_id).order_by(Natural("name"))
        self.fields["department"].queryset = here  # type: ignore[attr-defined]

    def clean(self) -> dict[str, Any]:
        data = super().clean() or {}
        if not data.get("department") and not data.get("passed_to", "").strip():
            self.add_error("department", _("Say who will reply."))
        return data


class TakeUpForm(MoveForm):
    title = forms.CharField(label=_("Title"), max_length=100)
    situation = LongTextField(
        label=_("Background and problem"),
        longest=10_000,
        required=False,
        widget=forms.Textarea(attrs={"rows": 5}),
        help_text=_(
            "Use your own words, without the voter's name, address or circumstances. Once the suggestion is "
            "accepted, all deputies and the handling unit can read it. The voter's phone number is replaced with ×××."
        ),
    )
    proposal = LongTextField(
        label=_("What you suggest"),
        longest=10_000,
        widget=forms.Textarea(attrs={"rows": 4}),
        help_text=_("You can change anything before you submit it."),
    )


class RulesForm(PeriodsForm):
    def __init__(self, *args: Any, rules: Rules, **options: Any) -> None:
        super().__init__(*args, rules=rules, **options)
        self.add_periods(LIMIT_WORDS, most=250, required=LIMITS)
        self.order_fields([*LIMITS, "basis"])

    def clean(self) -> dict[str, Any]:
        """Return the edited `rules`, with the new source set on each changed value."""
        given = super().clean() or {}
        if self.errors:
            return given
        values = {name: given[name] for name in LIMITS}
        return {"rules": Rules(**values, basis=self.basis_with(values))}


class EquipmentForm(forms.Form):
    lines = forms.MultipleChoiceField(
        label=_("The station has"),
        required=False,
        widget=forms.CheckboxSelectMultiple,
        choices=[(line.code, line.title) for line in scheme().lines if line.declared],
    )


class ReopenForm(forms.Form):
    words = LongTextField(
        label=_("What still needs doing?"),
        longest=500,
        required=False,
        widget=forms.Textarea({"rows": 3}),
        help_text=_("Read by the station, the congress office and those who handle it. It is not published."),
    )
