"""Errors in an uploaded template, each with its place."""

from dataclasses import dataclass
from enum import Enum

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from documents.errors import Refusal


class ErrorKind(Enum):
    UNFINISHED = "unfinished"
    UNKNOWN = "unknown"
    NOT_A_LIST = "not_a_list"
    NOT_A_VALUE = "not_a_value"
    NEVER_CLOSED = "never_closed"
    NEVER_OPENED = "never_opened"
    CROSSED = "crossed"
    TRACKED = "tracked"
    COLUMNS = "columns"
    ONE_BRACE = "one_brace"
    MISSING = "missing"

    def sentence(self, placeholder: str) -> str:
        sentences = {
            ErrorKind.UNFINISHED: _("The braces in “%(mark)s” do not match. Write placeholders as {{name}}."),
            ErrorKind.UNKNOWN: _("This document has no field called “%(mark)s”."),
            ErrorKind.NOT_A_LIST: _("“%(mark)s” is not a list and cannot be repeated."),
            ErrorKind.NOT_A_VALUE: _("“%(mark)s” is a list or a yes/no field and cannot be printed directly."),
            ErrorKind.NEVER_CLOSED: _("The section starting with “%(mark)s” has no closing tag."),
            ErrorKind.NEVER_OPENED: _("“%(mark)s” closes a section that has no opening tag."),
            ErrorKind.CROSSED: _(
                "The section starting with “%(mark)s” must have both its tags in one paragraph, on lines of their "
                "own, or in rows of the same table."
            ),
            ErrorKind.TRACKED: _("The file contains tracked changes. Accept or reject them all first."),
            ErrorKind.ONE_BRACE: _("“%(mark)s” needs double braces, or it will be printed as typed."),
            ErrorKind.MISSING: _("“%(mark)s” is missing. This type of document must include it."),
            ErrorKind.COLUMNS: _(
                "“%(mark)s” repeats a column. It must start and end in one cell, and the header row must repeat it too."
            ),
        }
        return sentences[self] % {"mark": placeholder}


@dataclass(frozen=True, slots=True)
class Location:
    """A place in a template. Numbers count from 1; 0: does not apply."""

    part: str = "body"  # body, header, footer, notes
    paragraph: int = 0  # of the body, or of the cell
    table: int = 0
    row: int = 0
    cell: int = 0

    @property
    def reading_order(self) -> tuple[str, int, int, int, int]:
        """Sorts the running text before the tables, because their numbers are independent."""
        return (self.part, self.table, self.row, self.cell, self.paragraph)

    def __str__(self) -> str:
        part = {
            "body": "",
            "header": _("page header, "),
            "footer": _("page footer, "),
            "notes": _("notes, "),
        }[self.part]
        if self.table:
            facts = {"table": self.table, "row": self.row, "cell": self.cell}
            return part + _("table %(table)d, row %(row)d, cell %(cell)d") % facts
        return part + (_("paragraph %(paragraph)d") % {"paragraph": self.paragraph})


WHOLE_FILE = Location()  # an error of the file as a whole


@dataclass(frozen=True, slots=True)
class TemplateError:
    kind: ErrorKind
    placeholder: str
    location: Location

    def __str__(self) -> str:
        if self.location == WHOLE_FILE:
            return self.kind.sentence(self.placeholder)
        return _("%(place)s: %(sentence)s") % {
            "place": self.location,
            "sentence": self.kind.sentence(self.placeholder),
        }


class NotATemplate(Refusal):
    """The file is not a Word file that can be a template."""

    code = "template.not_a_template"
    what = gettext_lazy("This file cannot be used as a template.")
    now = gettext_lazy("Download the template again, edit it in Word and save it as .docx.")


class InvalidTemplate(Refusal):
    """The template has `errors`."""

    code = "template.faulty"
    what = gettext_lazy("The template was not accepted.")
    now = gettext_lazy("Fix these errors in Word and upload the file again.")

    def __init__(self, errors: list[TemplateError]) -> None:
        self.errors = sorted(errors, key=lambda error: error.location.reading_order)
        super().__init__(why="\n".join(map(str, self.errors)))
