"""The refusals for calls, stuck jobs, group chat bots and test messages."""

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


class NoMailServer(Refusal):
    code = "notices.no_mail_server"
    what = _("The test message was not sent.")
    why = _("No mail server is set. People go on the call list instead.")
    now = _("Ask the person who installed the system to set EMAIL_URL.")


class MailTestFailed(Refusal):
    code = "notices.mail_test_failed"
    what = _("The test message was not sent.")
    why = _("The reason given: %(reason)s")
    now = _(
        "Check the server and port, use the mailbox's authorisation code as the password, and send from that mailbox."
    )


class RecipientRefused(MailTestFailed):
    code = "notices.recipient_refused"
    now = _("The server refused the recipient. Check that address, or try another.")


class BotTestFailed(Refusal):
    code = "notices.bot_test_failed"
    what = _("The test message was not sent.")
    why = _("The reason given: %(reason)s")
    now = _(
        "Check the network, this computer's clock, and the bot's address, secret, keyword and allowed IP addresses."
    )


class Unconfirmed(Refusal):
    code = "notices.unconfirmed"
    what = _("The test message may not have arrived.")
    why = _("The receiving server did not confirm it.")
    now = _("See whether it has arrived. If not, check the network and try again.")
