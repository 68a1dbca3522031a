"""The way back on an article's page."""

from django.utils.translation import gettext_lazy as _

from evaluation.base.core.undoing.reversals import Reversal, fixed_page, page_by_code, register
from evaluation.outcomes.public import actions

register(
    Reversal(
        actions.delete_article,
        _("Delete news or notice"),
        _("Its text and photos are deleted. If it is public, give a reason for the log."),
        page=page_by_code("edit_article"),
        then=fixed_page("public_site"),
    ),
)
