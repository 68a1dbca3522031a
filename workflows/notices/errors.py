"""What is refused here, each worded once."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class AlreadyCalled(Refusal):
    code = "notices.already_called"
    what = _("This call has already been made.")
    why = _("Someone else ticked it off at %(when)s.")
    now = _("Continue with the next person.")


class NotStuck(Refusal):
    code = "notices.not_stuck"
    what = _("This job needs no action.")
    why = _("It has finished, is queued or has been dealt with by someone else.")
    now = _("Reload the page to see its latest status.")


class UnknownRobot(Refusal):
    code = "notices.unknown_robot"
    what = _("This is not a group chat bot address.")
    why = _("You can use WeCom, DingTalk, Feishu or your office's own gateway (json://host/path).")
    now = _("Copy the full address from the bot's page in the group chat, starting with https://.")
