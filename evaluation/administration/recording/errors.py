from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class AlreadyDisputed(Refusal):
    code = "recording.already_disputed"
    what = _("Nothing was saved.")
    why = _("You have already said that this entry is wrong.")
    now = _("Reload the page to read the office's answer.")


class NothingToAnswer(Refusal):
    code = "recording.nothing_to_answer"
    what = _("Nothing was saved.")
    why = _("This entry is not disputed, or the dispute has been answered.")
    now = _("Go back and reload the page.")


class Withdrawn(Refusal):
    code = "recording.withdrawn"
    what = _("Nothing was saved.")
    why = _("This entry was made by mistake and has been taken back.")
    now = _("Go back and reload the page.")


class ScansSealed(Refusal):
    code = "recording.scans_sealed"
    what = _("Nothing was saved.")
    why = _("This entry belongs to a year whose archive is sealed.")
    now = _("Add the paper to the archive as a supplement.")


class NotAnswered(Refusal):
    code = "recording.not_answered"
    what = _("The reply was not taken back.")
    why = _("There is no reply, or it was taken back already.")
    now = _("Go back and reload the page.")
