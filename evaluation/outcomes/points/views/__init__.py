from evaluation.outcomes.points.views.entering import enter_points, import_ledger
from evaluation.outcomes.points.views.ledger import count_now, counting, points, points_of
from evaluation.outcomes.points.views.ledgers import points_of_groups, try_points
from evaluation.outcomes.points.views.quarters import publish_quarter, quarter, quarter_sheet, quarters
from evaluation.outcomes.points.views.tables import (
    adopt_points,
    discard_points,
    draw_up_table,
    edit_points,
    points_rules,
    points_table,
)

__all__ = [
    "adopt_points",
    "count_now",
    "counting",
    "discard_points",
    "draw_up_table",
    "edit_points",
    "enter_points",
    "import_ledger",
    "points",
    "points_of",
    "points_of_groups",
    "points_rules",
    "points_table",
    "publish_quarter",
    "quarter",
    "quarter_sheet",
    "quarters",
    "try_points",
]
