"""For each bare name: which deputy of the roster it is."""

from collections.abc import Sequence
from typing import Any

from django import forms
from django.utils.translation import gettext as _

from evaluation.base.roster.models import Mandate
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.selection.matching import Matching


class TiesForm(forms.Form):
    """A sure match is preselected. Namesakes are offered and none is chosen."""

    def __init__(self, data: Any = None, *, names: Sequence[Assessment], matching: Matching) -> None:
        super().__init__(data)
        self.names = names
        self.mandates = {str(mandate.pk): mandate for mandate in (*matching.mandates, *matching.waiting)}
        for assessment in names:
            self.fields[assessment.code] = _field(assessment, matching)

    def clean(self) -> dict[str, Any]:
        chosen = ((assessment, self.cleaned_data.get(assessment.code)) for assessment in self.names)
        ties = {assessment: self.mandates[key] for assessment, key in chosen if key}
        if not ties and not self.errors:
            raise forms.ValidationError(_("Choose a deputy for at least one name."))
        return {"ties": ties}


def _field(assessment: Assessment, matching: Matching) -> forms.ChoiceField:
    subject = assessment.subject
    namesakes, proposed = matching.namesakes(subject.name), matching.proposed(subject.name)
    if proposed:
        hint = _("The roster has one deputy of this name.")
    elif namesakes:
        hint = _("The name alone does not say who this is. Choose the right one.")
    else:
        hint = _("Nobody on the roster has this name. If it is spelt differently there, choose the deputy.")
    offered = [(str(mandate.pk), _described(mandate)) for mandate in namesakes or matching.mandates]
    if assessment.pk in matching.placed and not namesakes:
        note = _("on the plan's list; the two entries become one")
        offered[:0] = [(str(mandate.pk), f"{_described(mandate)} · {note}") for mandate in matching.waiting]
    nobody = ("", _("Do not link for now"))
    return forms.ChoiceField(
        label=f"{subject.name} {subject.post_beside_name}".strip(),
        label_suffix="",
        help_text=hint,
        choices=[*offered, nobody] if namesakes else [nobody, *offered],
        widget=forms.RadioSelect if namesakes else forms.Select,
        initial=str(proposed.pk) if proposed else "",
        required=False,
    )


def _described(mandate: Mandate) -> str:
    deputy = mandate.deputy
    place = mandate.constituency.name if mandate.constituency and mandate.constituency.name != deputy.mark else ""
    parts = deputy.distinct_name, mandate.get_level_display(), place, deputy.title_beside_name, mandate.group
    return " · ".join(str(part) for part in parts if part)
