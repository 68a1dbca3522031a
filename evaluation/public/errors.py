"""Refusals raised by public site actions."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class NoPhotograph(Refusal):
    code = "public.no_photograph"
    status = 422
    what = _("Nothing was saved. The file %(name)s could not be opened as a photo.")
    why = _("Photos must be JPEG, PNG, WebP or HEIC, up to 20 MB each.")
    now = _("Choose another photo, or leave it out.")
