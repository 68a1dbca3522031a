import re
from typing import Any

from django import forms
from django.contrib.auth.password_validation import validate_password
from django.utils.translation import gettext_lazy as _

from documents.facts.parties import is_working_committee
from evaluation.base.roster.forms.office import CongressForm
from evaluation.base.roster.forms.signing import PASSWORD_RULES
from evaluation.base.roster.models import User
from evaluation.base.roster.pinyin import initials_of
from evaluation.base.roster.states import EXPLAINED_LEVELS, Level

# a 市 may be of either level, so its name does not tell
LEVEL_BY_NAME = {"乡": Level.TOWN, "镇": Level.TOWN, "县": Level.COUNTY, "区": Level.DISTRICT, "省": Level.PROVINCE}
_PLACE = re.compile(r"(?<!自治)区(?=人[大民]|$)|[乡镇县省](?=人[大民]|$)")


class SetUpForm(CongressForm):
    """Creates the first congress. The administrator fills in this form and chooses their own password."""

    code = None  # type: ignore[assignment]  # Django's way to drop an inherited field
    field_order = ["name", "level", "term", "since", "user_name", "username", "password"]
    password = forms.CharField(
        label=_("Password"),
        strip=False,
        widget=forms.PasswordInput(attrs={"autocomplete": "new-password"}),
        help_text=PASSWORD_RULES,
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["name"].help_text = _("As it appears on your letters, for example 青禾镇人民代表大会.")
        self.fields["user_name"].label = _("Your name")
        self.fields["username"].label = _("Your username")
        self.fields["username"].help_text = _("Used to sign in. Letters and numbers work best, for example heqing.")
        for name in ("level", "term", "since"):
            self.fields[name].required = False
        level: Any = self.fields["level"]
        level.choices, level.initial = [("", _("As the name says")), *EXPLAINED_LEVELS], ""

    def clean(self) -> dict[str, Any]:
        facts = self.cleaned_data
        if facts.get("level") == "" and "街道" in facts.get("name", "") and is_working_committee(facts["name"]):
            facts["level"] = Level.TOWN
        elif "name" in facts and facts.get("level") == "":
            place = _PLACE.search(facts["name"])
            facts["level"] = LEVEL_BY_NAME[place[0]] if place else ""
            if not place:
                self.add_error("level", _("The name does not tell the level. Choose it."))
        for name, other in (("term", "since"), ("since", "term")):
            if facts.get(other) and not facts.get(name) and name not in self.errors:
                self.add_error(name, _("Enter both the term's number and its start date, or neither."))
        if "password" in facts:
            person = User(username=facts.get("username", ""), name=facts.get("user_name", ""))
            try:
                validate_password(facts["password"], person)
            except forms.ValidationError as errors:
                self.add_error("password", errors)
        return facts

    def facts(self) -> dict[str, Any]:
        """Arguments of `set_up_congress`; the short code in addresses comes from the name."""
        facts = self.cleaned_data
        return {**facts, "code": initials_of(facts["name"]) or "office", "level": Level(facts["level"])}
