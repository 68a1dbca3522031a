"""Actions on points tables and quarters."""

from evaluation.outcomes.points.actions.ledgers import enter_points, import_ledger
from evaluation.outcomes.points.actions.quarters import ask_to_publish, count_now, publish_quarter, show_quarter
from evaluation.outcomes.points.actions.tables import adopt_table, discard_table, draw_up_table, edit_table

__all__ = [
    "adopt_table",
    "ask_to_publish",
    "count_now",
    "discard_table",
    "draw_up_table",
    "edit_table",
    "enter_points",
    "import_ledger",
    "publish_quarter",
    "show_quarter",
]
