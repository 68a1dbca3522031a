"""Refusals raised by public site actions."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class NoPhotograph(Refusal):
    code = "public.no_photograph"
    status = 422
    what = _("Nothing was saved. The file %(name)s could not be opened as a photo.")
    why = _("Photos must be JPEG, PNG, WebP or HEIC.")
    now = _("Choose another photo, or leave it out.")


class NotPublishable(Refusal):
    code = "public.not_publishable"
    status = 409
    what = _("This suggestion cannot be published.")
    why = _("Only suggestions that are accepted and not confidential can appear on the public pages.")
    now = _("Open the suggestion to see its status.")


class PreviewOutdated(Refusal):
    code = "public.preview_outdated"
    status = 409
    what = _("Nothing was published.")
    why = _("The suggestion was changed or got a reply after you opened the preview.")
    now = _("Read the preview again, then approve it.")
