import re

from django import forms
from django.utils.translation import gettext_lazy as _

from documents.forms.limits import LongTextField
from evaluation.roster.actions import Contact

BETWEEN_CELLS = re.compile(r"[\s,，、;；]+")


class DepartmentsForm(forms.Form):
    lines = LongTextField(
        label=_("Add handling units"),
        widget=forms.Textarea(attrs={"rows": 4}),
        help_text=_("Enter one per line: unit, contact, phone number. You can paste from a spreadsheet."),
    )

    def clean_lines(self) -> list[Contact]:
        """Parse one contact per line. The error for a missing name gives the line number."""
        lines = [BETWEEN_CELLS.split(line.strip()) for line in self.cleaned_data["lines"].splitlines() if line.strip()]
        for number, cells in enumerate(lines, 1):
            if not cells[0] or any(len(cell) > room for cell, room in zip(cells, (60, 60, 30), strict=False)):
                error = _(
                    "Line %(number)s could not be read. Write the unit, then its contact and phone number, if any."
                )
                raise forms.ValidationError(error, params={"number": number})
        return [Contact(*cells[:3]) for cells in lines]
