"""The ways back on the pages of a points table and a quarter."""

from django.utils.translation import gettext_lazy as _

from evaluation.base.core.signals import event_logged
from evaluation.base.core.undoing.reversals import Reversal, fixed_page, page_by_code, register
from evaluation.outcomes.points import actions
from evaluation.outcomes.points.presenters.quarters import title_of

event_logged.connect(actions.count_without_deleted)
event_logged.connect(actions.count_without_withdrawn)
event_logged.connect(actions.ask_about_arrivals)
register(
    Reversal(
        actions.take_back_adoption,
        _("Take back the adoption"),
        _(
            "The table becomes a draft again, and points are counted by the table before it. Published quarters and "
            "finalised appraisals stay as they are."
        ),
        page=page_by_code("points_table"),
    ),
    Reversal(
        actions.withdraw_quarter,
        _("Withdraw this quarter"),
        _("The deputies are told your reason and need not check it. You can ask them again later."),
        page=page_by_code("quarter"),
        then=fixed_page("quarters"),
        about=title_of,
    ),
    Reversal(
        actions.take_back_publication,
        _("Withdraw published points"),
        _("The list is no longer shown, and the deputies are told your reason. Correct it, then publish it again."),
        page=page_by_code("quarter"),
        about=title_of,
    ),
)
