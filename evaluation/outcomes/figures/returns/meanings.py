"""What a column of a return can be said to hold, in the preview."""

from django.utils.translation import gettext as _

from evaluation.base.table_reader.excerpts import Excerpt, FileColumn
from evaluation.outcomes.figures.returns.columns import FIGURES_LIST, NAME, NAMED_LIST
from evaluation.outcomes.figures.returns.reading.tables import VOTES


def meanings_of(excerpt: Excerpt, column: FileColumn) -> dict[str, str]:
    """Return the choices for a column: field → its usual word.

    A table with a column of names is a list of deputies, and any other holds totals. That column changes the kind.
    """
    is_list = any(each.field == "name" for each in excerpt.columns) and column.field != "name"
    layout = NAMED_LIST if is_list else FIGURES_LIST
    words = {each.field: each.words[0] for each in layout.columns[1:] if each.field != "other"}
    return {"name": NAME.words[0], VOTES: _("Votes for a grade"), **words}
