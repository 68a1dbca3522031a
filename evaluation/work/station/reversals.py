"""The ways back on the pages of a station and a concern."""

from django.utils.translation import gettext_lazy as _

from evaluation.base.cases.taking_back import latest_in_words
from evaluation.base.core.undoing.reversals import Reversal, fixed_page, page_by_code, register
from evaluation.work.station.actions.taking_back import (
    delete_station,
    remove_planned_days,
    take_back_announcement,
    take_back_step,
)
from evaluation.work.station.wording import STEPS

STATION = page_by_code("station")

register(
    Reversal(
        take_back_step,
        _("Take back the last step"),
        _(
            "The concern returns to where it was, with its former deadline. The voter sees your reason, but no longer "
            "the words of that step. A suggestion that the step made is deleted."
        ),
        page=page_by_code("concern"),
        last=lambda concern: latest_in_words(concern, STEPS),
    ),
    Reversal(
        take_back_announcement,
        _("Take back the announcement"),
        _("The days that were announced last leave the public pages and the poster. They stay planned."),
        page=STATION,
    ),
    Reversal(
        remove_planned_days,
        _("Remove unannounced days"),
        _("Coming days that are not announced are deleted. A day to which a deputy has replied is cancelled instead."),
        page=STATION,
    ),
    Reversal(
        delete_station,
        _("Delete station"),
        _("For a duplicate or a trial. Its planned days are deleted too, and printed posters stop working."),
        page=STATION,
        then=fixed_page("stations"),
    ),
)
