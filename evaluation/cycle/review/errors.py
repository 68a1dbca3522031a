from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class NotRecorded(Refusal):
    code = "review.not_recorded"
    what = _("The step was not recorded.")
    why = _("Its day is still to come.")
    now = _("Record it once it has happened.")


class TextMissing(NotRecorded):
    code = "review.text_missing"
    why = _("An investigation needs its report, and closing needs its reason.")
    now = _("Enter the text and save again.")


class BeforeTheResult(NotRecorded):
    code = "review.before_the_result"
    why = _("This step follows the result, which was not known on that day.")
    now = _("Check the date, or enter and announce the result first.")


class NothingToRateAgain(Refusal):
    code = "review.nothing_to_rate_again"
    what = _("No further rating is due.")
    why = _("One follows only a rating that was not passed, and only if the plan provides for it.")
    now = _("Check the results on the page of the review.")


class NotAfterLastRating(Refusal):
    code = "review.not_after_last_rating"
    what = _("The further rating was not set up.")
    why = _("Its date is not after that of the last rating.")
    now = _("Enter a later date.")
