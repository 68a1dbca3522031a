"""The settings of an office: what its papers call it."""

from django import forms
from django.utils.translation import gettext_lazy as _

from evaluation.roster.models import Congress


class OfficeForm(forms.ModelForm):  # type: ignore[type-arg]  # Django's class takes no argument when it runs
    class Meta:
        model = Congress
        fields = (
            "contact",
            "phone",
            "staff_office",
            "signed_by",
            "seal_name",
            "short_name",
            "letter_code",
            "copied_to",
            "fonds_number",
        )
        help_texts = {
            "contact": _("Printed on notices and shown at the bottom of every page."),
            "staff_office": _("Receives drafts and forms, for example “青禾镇人大办公室”."),
            "signed_by": _(
                "If left blank, the presidium signs for a town and the standing committee signs at higher levels."
            ),
            "seal_name": _("Appears above the date on letters, for example “青禾镇人民代表大会主席团”."),
            "short_name": _("For example, “青禾镇人大主席团”."),
            "letter_code": _("The characters before the year, for example “青人发” in “青人发〔2026〕3号”."),
            "copied_to": _("Separate recipients with “、”."),
            "fonds_number": _("Issued by the archives bureau. Reference codes in the archive index start with it."),
        }
