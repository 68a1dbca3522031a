"""Refusals raised by library actions."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class NothingToAdd(Refusal):
    code = "library.nothing_to_add"
    status = 422
    what = _("Nothing was added to the library.")
    why = _("No text or file was provided.")
    now = _("Choose a file, or paste the text.")


class NoTitle(NothingToAdd):
    code = "library.no_title"
    why = _("The text does not begin with a title.")
    now = _("Enter its title and add it again.")


class TooManyArticles(NothingToAdd):
    code = "library.too_many_articles"
    why = _("A document can have up to %(limit)s articles or sections.")
    now = _("Split it into several documents.")


class HasReaders(Refusal):
    code = "library.has_readers"
    what = _("The document was not removed.")
    why = _("Deputies have read it and it is on their duty records.")
    now = _("Upload a new version instead, or withdraw this one with a reason.")


class NoReaders(Refusal):
    code = "library.no_readers"
    what = _("The document was not removed.")
    why = _("Nobody has read it, so there is nothing to withdraw.")
    now = _("Select “Remove from library” on its page.")
