"""The form for an office's rules: deadlines, reply categories and their sources."""

import re
from datetime import date
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField
from documents.forms.limits import LongTextField
from evaluation.base.cases.rule_forms import PeriodsForm
from evaluation.base.core.recording import event_day_error
from evaluation.work.suggestion.rules import PERIODS, AnswerClass, Rules
from evaluation.work.suggestion.wording import PERIOD_WORDS

WITH_DATE = "（写明期限）"
LETTER = re.compile(r"([A-Za-z甲乙丙丁])[\s、.．:：]+(.+)")
ROOM = 100
BETWEEN = re.compile(r"[\s,，、;；]+")
A_FIELD = 20
SWITCHES = ("lead_decides", "delegation_motions")


class RulesForm(PeriodsForm):
    name = forms.CharField(label=_("Rule set name"), max_length=60)
    fields_named = forms.CharField(
        label=_("Policy areas for suggestion statistics"),
        max_length=200,
        required=False,
        help_text=_("Separate them with “、”."),
    )
    delegation_motions = forms.BooleanField(
        label=_("Delegations can also raise motions"),
        required=False,
        help_text=_("The law only provides for motions co-signed by deputies."),
    )
    lead_decides = forms.BooleanField(
        label=_("The lead deputy's rating closes a joint suggestion"),
        required=False,
        help_text=_("Otherwise the others are awaited until the time for rating is over."),
    )
    since = DayField(
        label=_("In force since"),
        required=False,
        help_text=_("Leave blank for today. Enter an earlier day if they apply to suggestions that you enter late."),
    )
    classes = LongTextField(
        label=_("Reply categories"),
        required=False,
        widget=forms.Textarea(attrs={"rows": 5}),
        help_text=_(
            "One per line, starting with its letter if it has one. Add “（写明期限）” at the end to require a deadline."
        ),
    )

    def __init__(self, *args: Any, rules: Rules, **options: Any) -> None:
        lines = (f"{one}{WITH_DATE if one.needs_date else ''}" for one in rules.classes)
        options["initial"] = {"name": rules.name, "classes": "\n".join(lines)}
        options["initial"] |= {"delegation_motions": rules.delegation_motions, "fields_named": "、".join(rules.fields)}
        options["initial"]["lead_decides"] = rules.lead_decides
        super().__init__(*args, rules=rules, **options)
        self.add_periods(PERIOD_WORDS, most=60, required=["reply_months"])
        self.order_fields(["name", *PERIODS, *SWITCHES, "classes", "fields_named", "basis", "since"])

    def clean_since(self) -> date | None:
        day: date | None = self.cleaned_data["since"]
        if error := event_day_error(day):
            raise forms.ValidationError(error)
        return day

    def clean_classes(self) -> list[AnswerClass]:
        """Parse one reply category per line. Unchanged categories keep their keys."""
        known = {(one.letter, one.words): one.key for one in self.rules.classes}
        found = []
        for number, line in enumerate(filter(str.strip, self.cleaned_data["classes"].splitlines()), 1):
            words = line.strip().removesuffix(WITH_DATE)
            lettered = LETTER.fullmatch(words)
            letter, words = lettered.groups() if lettered else ("", words)
            if len(words) > ROOM:
                raise forms.ValidationError(_("Line %(number)s is too long."), params={"number": number})
            key = known.get((letter, words), f"class{number}")
            found.append(AnswerClass(key, words, letter, needs_date=line.strip().endswith(WITH_DATE)))
        return found

    def clean_fields_named(self) -> tuple[str, ...]:
        found = tuple(dict.fromkeys(filter(None, BETWEEN.split(self.cleaned_data["fields_named"]))))
        if any(len(name) > A_FIELD for name in found):
            raise forms.ValidationError(
                _("Policy area names must be %(room)s characters or fewer."), params={"room": A_FIELD}
            )
        return found or self.rules.fields

    def clean(self) -> dict[str, Any]:
        """Return the edited `rules`, with the new source set on each changed value."""
        given = super().clean() or {}
        if self.errors:
            return given
        values: dict[str, Any] = {name: given[name] for name in (*PERIODS, *SWITCHES)} | {
            "classes": tuple(given["classes"])
        }
        rules = Rules("own", given["name"], fields=given["fields_named"], basis=self.basis_with(values), **values)
        return {"rules": rules, "since": given["since"]}
