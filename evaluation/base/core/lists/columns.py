"""Lets an office choose, rename and order the columns of a list's Excel file.

`?format=xlsx&columns=choose` shows the form, and `columns=chosen` returns the file. The list's view decides which
columns this user may export: a stored column that the view does not offer is left out.
"""

from dataclasses import asdict, dataclass, replace
from operator import itemgetter
from typing import TYPE_CHECKING, Any, NamedTuple
from zlib import crc32

from django import forms
from django.core import signing
from django.http import Http404
from django.shortcuts import render
from django.utils.translation import gettext as _

from documents.forms.fields import DecimalNumberField
from evaluation.base.core.models import ListColumns

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from django.http import HttpRequest, HttpResponse

CHOOSER = "organiser"
TEMPLATE = "ui/choose_columns.html"
SPARE_EMPTY = 3  # how many extra blank columns the form offers
LONGEST_HEADING = 60
LAST_PLACE = 999


class FileColumn(NamedTuple):
    name: str  # "" for a blank column
    heading: str


@dataclass(frozen=True, slots=True)
class Offer:
    """The columns that a list can export. `usual` names the default columns."""

    list_key: str
    title: str
    headings: dict[str, str]
    usual: list[str]
    address: str = ""  # the list's URL, with its filters and sort order

    @classmethod
    def of_headings(cls, list_key: str, title: str, heading: Sequence[str]) -> Offer:
        """Build an offer from plain headings.

        Columns are named by a hash of the heading, since positions can change.
        """
        texts = [str(word) for word in heading]
        names = [f"c{crc32(word.encode()):x}_{texts[:place].count(word)}" for place, word in enumerate(texts)]
        return cls(list_key, title, dict(zip(names, texts, strict=True)), names)

    def signed(self) -> str:
        return signing.dumps(asdict(self), salt=TEMPLATE, compress=True)

    @classmethod
    def of(cls, signed: str) -> Offer:
        """Load an offer from its signed form. Raise Http404 if the signature is wrong."""
        try:
            return cls(**signing.loads(signed, salt=TEMPLATE))
        except signing.BadSignature:
            raise Http404 from None

    @property
    def usual_columns(self) -> list[FileColumn]:
        return [FileColumn(name, self.headings[name]) for name in self.usual]

    def chosen_by(self, congress_id: int) -> list[FileColumn]:
        stored = ListColumns.objects.filter(congress=congress_id, list_key=self.list_key).first()
        chosen = [FileColumn(*column) for column in stored.columns] if stored else []
        chosen = [column for column in chosen if not column.name or column.name in self.headings]
        return chosen if any(column.name for column in chosen) else self.usual_columns


def _requesting_congress(request: HttpRequest, word: str) -> int | None:
    """Return the congress's ID if an organiser requests `?columns=<word>`; otherwise None."""
    by = getattr(request, "membership", None)
    return by.congress_id if by and by.role == CHOOSER and request.GET.get("columns") == word else None


def columns_asked(request: HttpRequest, offer: Offer) -> list[FileColumn]:
    congress_id = _requesting_congress(request, "chosen")
    return offer.chosen_by(congress_id) if congress_id else offer.usual_columns


def is_choosing(request: HttpRequest) -> bool:
    return _requesting_congress(request, "choose") is not None


def is_for_another_platform(request: HttpRequest) -> bool:
    """Return whether the request asks for the file with the chosen columns, or for the page that leads to it."""
    return is_choosing(request) or _requesting_congress(request, "chosen") is not None


def choice_page(request: HttpRequest, offer: Offer) -> HttpResponse | None:
    """Return the page for choosing columns if the request asks for it; otherwise None."""
    congress_id = _requesting_congress(request, "choose")
    if congress_id is None:
        return None
    query = request.GET.copy()
    for key in ("format", "columns"):
        query.pop(key, None)
    offer = replace(offer, address=f"{request.path}?{query.urlencode()}".removesuffix("?"))
    return render(request, TEMPLATE, {"form": ColumnsForm(offer=offer, congress_id=congress_id), "offer": offer})


def save_columns(congress_id: int, list_key: str, columns: Sequence[FileColumn]) -> None:
    ListColumns.objects.update_or_create(congress_id=congress_id, list_key=list_key, defaults={"columns": columns})


class ColumnsForm(forms.Form):
    """A form with one row for each column, the chosen columns first.

    Field names end in the column's name, or in a number for a blank column.
    """

    def __init__(self, *args: Any, offer: Offer, congress_id: int, **options: Any) -> None:
        super().__init__(*args, **options)
        self.offer = offer
        chosen = offer.chosen_by(congress_id)
        taken = {column.name for column in chosen}
        others = [FileColumn(name, heading) for name, heading in offer.headings.items() if name not in taken]
        self.names: dict[str, str] = {}
        empty = 0
        for place, column in enumerate([*chosen, *others, *[FileColumn("", "")] * SPARE_EMPTY], 1):
            empty += not column.name
            self._add_row(column.name or str(empty), column, place if place <= len(chosen) else None)

    def _add_row(self, key: str, column: FileColumn, place: int | None) -> None:
        self.names[key] = column.name
        label = self.offer.headings.get(column.name) or _("Empty column %(number)s") % {"number": key}
        about = {"column": label}
        self.fields[f"take-{key}"] = forms.BooleanField(label=label, required=False, initial=place is not None)
        self.fields[f"heading-{key}"] = forms.CharField(
            label=_("Heading of “%(column)s”") % about,
            required=False,
            max_length=LONGEST_HEADING,
            initial=column.heading,
        )
        self.fields[f"place-{key}"] = DecimalNumberField(
            label=_("Position of “%(column)s”") % about,
            required=False,
            min_value=0,
            max_value=LAST_PLACE,
            initial=place,
        )

    def rows(self) -> Iterator[list[forms.BoundField]]:
        for key in self.names:
            yield [self[f"{part}-{key}"] for part in ("take", "heading", "place")]

    def clean(self) -> dict[str, Any]:
        """Return the ticked columns in order.

        If two have the same position, the one that was moved there comes first.
        """
        typed, placed = self.cleaned_data, []
        if self.errors:
            return typed
        for key, name in self.names.items():
            if typed[f"take-{key}"]:
                place = LAST_PLACE + 1 if typed[f"place-{key}"] is None else typed[f"place-{key}"]
                heading = typed[f"heading-{key}"] or self.offer.headings.get(name, "")
                placed.append(((place, place == self[f"place-{key}"].initial), FileColumn(name, heading)))
        columns = [column for _place, column in sorted(placed, key=itemgetter(0))]
        if not any(column.name for column in columns):
            raise forms.ValidationError(_("The file would be empty. Tick at least one column of the list."))
        return {"columns": columns}
