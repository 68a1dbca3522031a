from datetime import date, datetime, time, timedelta
from typing import Any

from django import forms
from django.contrib.auth.validators import UnicodeUsernameValidator
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField, TermNumberField
from evaluation.base.core.forms.doubts import question
from evaluation.base.roster.models import Deputy, DeputyGroup, Membership, Term
from evaluation.base.roster.queries.visible import deputies_visible_to, groups_visible_to
from evaluation.base.roster.relations import roles_reserved_from
from evaluation.base.roster.seats.holding import activities_after, meetings_after
from evaluation.base.roster.states import EXPLAINED_LEVELS, ROLE_SENTENCES, Level, Role


class UserForm(forms.Form):
    username = forms.CharField(
        label=_("Username"),
        max_length=150,
        validators=[UnicodeUsernameValidator()],
        help_text=_("Used to sign in. Use letters, numbers and . - _ with no spaces."),
        widget=forms.TextInput(attrs={"autocomplete": "off", "autocapitalize": "none"}),
    )
    name = forms.CharField(label=_("Name"), max_length=60)
    phone = forms.CharField(label=_("Phone"), max_length=30, required=False)


class RoleForm(forms.Form):
    """A role and the fields it requires. Each role is shown with its description."""

    role = forms.TypedChoiceField(label=_("Role"), coerce=Role, widget=forms.RadioSelect)
    group = forms.ModelChoiceField(
        DeputyGroup.objects.none(),
        label=_("Group"),
        required=False,
        help_text=_("Required for group leaders and opinion collectors."),
    )
    deputy = forms.CharField(
        label=_("Name on the roster"),
        required=False,
        max_length=60,
        help_text=_("Required for deputies and group leaders."),
    )

    def __init__(self, *args: Any, by: Membership, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.by = by
        left_out = {*roles_reserved_from(by), Role.DEPARTMENT}  # a department adds its own
        choices = [
            (role.value, _("%(role)s: %(sentence)s") % {"role": role.label, "sentence": ROLE_SENTENCES[role]})
            for role in Role
            if role not in left_out
        ]
        role_field, group_field = self.fields["role"], self.fields["group"]
        assert isinstance(role_field, forms.ChoiceField)  # noqa: S101 - tells the type checker what stands above
        assert isinstance(group_field, forms.ModelChoiceField)  # noqa: S101 - likewise
        role_field.choices = choices
        group_field.queryset = groups_visible_to(by)

    def clean_deputy(self) -> Deputy | None:
        name = self.cleaned_data["deputy"]
        if not name:
            return None
        deputy = deputies_visible_to(self.by).filter(name__matches=name).first()
        if deputy is None:
            raise forms.ValidationError(_("No one with this name is on the roster."))
        return deputy


class UserAndRoleForm(RoleForm, UserForm):
    field_order = ["username", "name", "phone", "role", "group", "deputy"]


class OpenTermForm(forms.Form):
    number = TermNumberField(label=_("Term number"), min_value=1, max_value=99)
    started_on = DayField(label=_("Start date"))


class EndsTermForm(forms.Form):
    """`ending`: the term that `ended_on`, or the day before `started_on`, ends. It asks about later events."""

    def __init__(self, *args: Any, ending: Term | None = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.ending = ending

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if self.errors or self.ending is None or data.get("started_on") == date.min:
            return data
        last_day = data.get("ended_on") or data["started_on"] - timedelta(days=1)
        doubt = _("The mandates end on %(last)s, although their deputies reported at “%(meeting)s” on %(day)s.")
        doubts = [
            doubt % {"last": date_format(last_day), "meeting": title, "day": date_format(day)}
            for title, day in meetings_after(last_day, self.ending.congress_id, self.ending.number)
        ]
        if later := activities_after(last_day, self.ending.congress_id, self.ending.number):
            doubt = _(
                "The mandates end on %(last)s, although these deputies are on the lists of later activities, first "
                "“%(title)s” on %(day)s. That attendance then does not count for this term. Activities: %(count)s."
            )
            first = {"title": later[0][0], "day": date_format(later[0][1])}
            doubts.append(doubt % {"last": date_format(last_day), "count": len(later), **first})
        question(self, doubts)
        return data


class CorrectTermForm(EndsTermForm):
    started_on = DayField(label=_("Start date"))


class CloseTermForm(EndsTermForm):
    ended_on = DayField(label=_("End date"))


CARDS_LAST = timedelta(days=150)  # at least: a round of the autumn is rectified in the spring


def usual_last_day_of_cards() -> date:
    """Return the day until which new cards are proposed to be valid."""
    return (timezone.localdate() + CARDS_LAST).replace(month=12, day=31)


class CardsForm(forms.Form):
    """For whom cards are printed, and until when they are valid."""

    role = forms.ChoiceField(
        label=_("For"),
        choices=[
            (Role.DEPUTY.value, _("Deputies")),
            (Role.GROUP_LEADER.value, _("Group leaders")),
            (Role.COLLECTOR.value, _("Opinion collectors")),
            (Role.TELLER.value, _("Tellers and scrutineers")),
            (Role.PRESIDIUM.value, _("Presidium members")),
            (Role.DEPARTMENT.value, _("Handling units")),
            (Role.KEEPER.value, _("Station liaison officers")),
        ],
    )
    group = forms.ModelChoiceField(
        DeputyGroup.objects.none(), label=_("Group"), required=False, empty_label=_("All groups")
    )
    until = DayField(
        label=_("Valid until"),
        help_text=_("The date this year's work ends, including rectification and archiving. It can be next year."),
    )

    enrol = forms.BooleanField(
        label=_("Open accounts for deputies who have none yet"),
        required=False,
        initial=True,
        help_text=_("A card needs an account. This applies to cards for deputies and group leaders."),
    )
    anew = forms.BooleanField(
        label=_("Also replace cards that are still valid"),
        required=False,
        help_text=_("This revokes their old cards. Otherwise they keep using them."),
    )

    def __init__(self, *args: Any, by: Membership, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        group_field = self.fields["group"]
        assert isinstance(group_field, forms.ModelChoiceField)  # noqa: S101 - tells the type checker what stands above
        group_field.queryset = groups_visible_to(by)
        self.fields["until"].initial = usual_last_day_of_cards()

    def clean_until(self) -> datetime:
        until = self.cleaned_data["until"]
        if until < timezone.localdate():
            raise forms.ValidationError(_("This date is in the past."))
        return timezone.make_aware(datetime.combine(until, time.max))


class CongressForm(forms.Form):
    """A congress below one's own, with its running term and its first administrator."""

    code = forms.SlugField(
        label=_("Code"), max_length=30, help_text=_("Keep it short. Use letters, numbers and hyphens.")
    )
    name = forms.CharField(label=_("Full name"), max_length=80)
    level = forms.TypedChoiceField(label=_("Level"), choices=EXPLAINED_LEVELS, coerce=Level, initial=Level.COUNTY)
    term = TermNumberField(label=_("Current term number"), min_value=1, max_value=99)
    since = DayField(label=_("Term start date"))
    username = forms.CharField(
        label=_("Administrator's username"), max_length=150, validators=[UnicodeUsernameValidator()]
    )
    user_name = forms.CharField(label=_("Administrator's name"), max_length=60)
    staff_office = forms.CharField(
        label=_("Responsible office"),
        max_length=80,
        required=False,
        help_text=_("Receives drafts and forms, for example “青禾镇人大办公室”."),
    )
    contact = forms.CharField(label=_("Contact person"), max_length=40, required=False)
    phone = forms.CharField(label=_("Office phone number"), max_length=40, required=False)
