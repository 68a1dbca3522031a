"""Refusals of talks and publications."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class NotToldYet(Refusal):
    code = "result.not_told_yet"
    what = _("The talk was not recorded.")
    why = _("The deputy has not been given the result yet.")
    now = _("Record the feedback on the result page first.")


class NotPublishedLater(Refusal):
    code = "result.not_published_later"
    what = _("Nothing was published.")
    why = _("This plan does not publish results after the meeting.")
    now = _("If your scheme does, amend the plan first.")


class PreviewOutdated(Refusal):
    code = "result.preview_outdated"
    what = _("Nothing was published.")
    why = _("The results that can be published have changed since you opened the preview, or there are none.")
    now = _("Check the list below again.")
