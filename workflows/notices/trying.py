"""Sends test messages. They bypass the job queue, so that the user sees the service's answer at once."""

from collections.abc import Callable
from functools import partial
from http.client import HTTPException
from smtplib import SMTPRecipientsRefused

from django.core.mail import EmailMessage
from django.utils.translation import gettext, gettext_noop

from evaluation.base.core.audit import log_event
from evaluation.base.core.installation.phone_access import public_url
from evaluation.base.core.jobs import NotSent
from evaluation.base.core.models import GroupChat
from evaluation.base.roster.models import Membership
from workflows.notices import group_chat, mail
from workflows.notices.errors import BotTestFailed, MailTestFailed, NoMailServer, RecipientRefused, Unconfirmed
from workflows.notices.robots import NotConfirmed

TEXT = gettext_noop("This is a test message from %(office)s. You do not need to do anything.")


def try_mail(*, address: str, by: Membership) -> None:
    """Send a test e-mail. Raise NoMailServer, MailTestFailed or Unconfirmed if that fails."""
    if not mail.can_send():
        raise NoMailServer
    text = gettext(TEXT) % {"office": by.congress}
    letter = EmailMessage(gettext("Test message"), f"{text}\n{public_url()}", to=[address])
    _try(partial(mail.hand_over, letter), MailTestFailed)
    log_event(by, "notices.try_mail", by.congress)


def try_group_chat(*, chat: GroupChat, by: Membership) -> None:
    """Post a test message to the group chat. Raise BotTestFailed or Unconfirmed if that fails."""
    _try(partial(group_chat.send, chat.address, TEXT, {"office": str(chat.congress)}, ""), BotTestFailed)
    log_event(by, "notices.try_group_chat", chat, name=chat.name)


def _try(send: Callable[[], object], failure: type[MailTestFailed | BotTestFailed]) -> None:
    try:
        send()
    except NotSent as error:
        if isinstance(error.__cause__, SMTPRecipientsRefused):
            raise RecipientRefused(reason=error.reason) from error
        raise failure(reason=error.reason or gettext("no connection")) from error
    except (NotConfirmed, OSError, HTTPException) as error:
        raise Unconfirmed from error
