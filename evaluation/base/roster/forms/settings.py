"""The settings of an office: what its papers call it, and the areas that it uses."""

import re
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.pages.site_map import optional_areas
from evaluation.base.roster.models import Congress
from evaluation.base.roster.queries.areas import holding_data, is_switched_on
from evaluation.base.roster.states import EXPLAINED_LEVELS, Level

OF_A_CITY = (Level.CITY, Level.COUNTY)


class OfficeForm(forms.ModelForm):  # type: ignore[type-arg]  # Django's class takes no argument when it runs
    class Meta:
        model = Congress
        fields = (
            "name",
            "contact",
            "phone",
            "staff_office",
            "signed_by",
            "seal_name",
            "short_name",
            "higher_body",
            "copied_to",
            "fonds_number",
        )
        labels = {"name": _("Full name")}
        help_texts = {
            "name": _("For example, “青禾镇人民代表大会”. If you change it, check the names below too."),
            "contact": _("Printed on notices and shown at the bottom of every page."),
            "staff_office": _("Receives drafts and forms, for example “青禾镇人大办公室”."),
            "signed_by": _(
                "If left blank, the presidium signs for a town and the standing committee signs at higher levels."
            ),
            "seal_name": _("Appears above the date on letters, for example “青禾镇人民代表大会主席团”."),
            "short_name": _("For example, “青禾镇人大主席团”."),
            "higher_body": _("The addressee of reports to the higher level, for example “云岭县人大常委会”."),
            "copied_to": _("Separate recipients with “、”."),
            "fonds_number": _("Issued by the archives bureau. Reference codes in the archive index start with it."),
        }

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        """A city's name does not tell its level, so a wrong choice can be put right."""
        super().__init__(*args, **kwargs)
        if self.instance.level in OF_A_CITY and re.search("市(?:人大|人民代表大会|$)", self.instance.name):
            self.fields["level"] = forms.ChoiceField(
                label=_("Level"),
                choices=[choice for choice in EXPLAINED_LEVELS if choice[0] in OF_A_CITY],
                initial=self.instance.level,
                help_text=_("If the roster holds deputies of one level only, their level changes with it."),
            )


class AreasForm(forms.Form):
    """A box for each optional area. Its cleaned data are the arguments of `set_office`."""

    def __init__(self, *args: Any, congress: Congress, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        areas = optional_areas()
        in_use = holding_data(areas, congress)
        for area in areas:
            about = _("Holds data, so it stays in the menu.") if area in in_use else area.about
            self.fields[area.name] = forms.BooleanField(
                label=_("%(what)s: %(message)s") % {"what": area.label, "message": about},
                initial=area in in_use or is_switched_on(area, congress),
                disabled=area in in_use,
                required=False,
            )

    def clean(self) -> dict[str, Any]:
        return {"areas": [name for name, is_on in self.cleaned_data.items() if is_on]}
