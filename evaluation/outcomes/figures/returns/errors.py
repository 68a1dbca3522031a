"""Refusals about returns."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class NobodyAbove(Refusal):
    code = "nobody_above"
    what = _("The return was not released.")
    why = _("Your higher-level congress does not work on this site.")
    now = _("Download the return and send the file.")


class ReturnReplaced(Refusal):
    code = "return_replaced"
    what = _("Nothing was changed.")
    why = _("A later return has replaced this one.")
    now = _("Open the later return.")


class TooManyReturns(Refusal):
    code = "too_many_returns"
    status = 413
    what = _("No return was read.")
    why = _("At most %(files)s files with %(megabytes)s MB in all can be read at once, counting those in a zip.")
    now = _("Upload them in several parts.")
