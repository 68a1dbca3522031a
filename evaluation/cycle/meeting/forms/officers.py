"""The forms with which officers of the vote confirm a step on the run sheet."""

from typing import Any

from django import forms
from django.core.validators import MinValueValidator
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import NumberField
from evaluation.cycle.meeting.actions.vote_steps import NO_PAPER, OfficerPin, PaperCount
from voting.forms import first_pin_help, officer_choices
from voting.models import Officer


class OfficersForm(forms.Form):
    """One or two officers confirm with their PINs on the same computer.

    released  nobody does: two have confirmed before
    spares    how many slips and ballots nobody drew, where their destruction is asked about
    """

    def __init__(
        self,
        *args: Any,
        officers: list[Officer],
        two: bool,
        cards: bool = False,
        released: bool = False,
        spares: int = 0,
        **kwargs: Any,
    ) -> None:
        super().__init__(*args, **kwargs)
        self.two, self.released = two, released
        if spares:
            claim = _("The spare slips and ballots (%(count)s) have been destroyed in public") % {"count": spares}
            self.fields["destroyed"] = forms.BooleanField(label=claim, required=False)
            self.fields["spares"] = forms.IntegerField(initial=spares, required=False, widget=forms.HiddenInput)
        choices = officer_choices(officers)
        for place, (label, pin) in enumerate(self.labels, start=1):
            chosen = officers[place - 1].pk if len(officers) >= place else None
            self.fields[f"officer{place}"] = forms.TypedChoiceField(
                label=label, choices=choices, coerce=int, initial=chosen
            )
            self.fields[f"pin{place}"] = forms.CharField(
                label=pin,
                help_text=first_pin_help(officers),
                widget=forms.PasswordInput(
                    attrs={
                        "inputmode": "numeric",
                        "autocomplete": "off",
                        "maxlength": 12,
                        "autofocus": place == 1 and two,
                    }
                ),
            )

        for name, label in self.card_labels.items() if cards else ():
            self.fields[name] = forms.CharField(
                label=label, max_length=30, widget=forms.TextInput(attrs={"autocomplete": "off", "spellcheck": "false"})
            )

    card_labels = {"card1": _("First key card code"), "card2": _("Second key card code")}

    @property
    def cards(self) -> list[str]:
        """The letters of two key cards, where the box asks for them."""
        return [self.cleaned_data[name] for name in self.card_labels if name in self.fields]

    @property
    def keys(self) -> list[OfficerPin]:
        data = self.cleaned_data
        return [OfficerPin(data[f"officer{place}"], data[f"pin{place}"]) for place in range(1, len(self.labels) + 1)]

    @property
    def paper(self) -> PaperCount:
        return NO_PAPER

    @property
    def destroyed_count(self) -> int:
        """The number that stood on the page when it was ticked."""
        return (self.cleaned_data["spares"] or 0) if self.cleaned_data.get("destroyed") else 0

    @property
    def labels(self) -> list[tuple[Any, Any]]:
        """Of each officer's name and PIN: two people stand at one keyboard and must not take the other's field."""
        if self.released:
            return []
        if self.two:
            first = (_("First scrutineer"), _("First scrutineer's PIN"))
            return [first, (_("Second scrutineer"), _("Second scrutineer's PIN"))]
        return [(_("Scrutineer"), _("Scrutineer's PIN"))]


class PaperCountForm(OfficersForm):
    """Where paper was printed, its ballots are counted as pieces of paper, unread, when the vote ends.

    `moving`: paper ballots were too few, and the two officers have cast `moved` of them with slips.
    """

    issued = NumberField(label=_("Paper ballots issued"), min_value=0)
    returned = NumberField(
        label=_("Paper ballots in the box"),
        min_value=0,
        help_text=_("Count them without unfolding or reading them."),
    )
    moved = forms.IntegerField(min_value=0, initial=0, widget=forms.HiddenInput)
    cast = forms.IntegerField(min_value=0, initial=0, widget=forms.HiddenInput)

    def __init__(self, *args: Any, moving: bool = False, fewest: int = 0, **kwargs: Any) -> None:
        """`fewest`: so many people hold a ballot for whom no slip was printed."""
        super().__init__(*args, **kwargs)
        self.moving = moving
        too_few = _("More people collected a ballot than there are slips: at least %(limit_value)s took paper.")
        self.fields["issued"].validators = [
            *self.fields["issued"].validators,
            MinValueValidator(max(fewest, 0), too_few),
        ]
        if moving:
            self.fields["issued"].widget, self.fields["returned"].widget = forms.HiddenInput(), forms.HiddenInput()

    @property
    def paper(self) -> PaperCount:
        return PaperCount(*(self.cleaned_data[name] for name in ("issued", "returned", "moved", "cast")))
