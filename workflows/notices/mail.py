"""Builds and sends the e-mail for a notice."""

import logging
import smtplib
from contextlib import suppress

from django.conf import settings
from django.core.mail import EmailMessage, EmailMultiAlternatives, mailers
from django.template.loader import render_to_string
from django.utils.translation import gettext, override

from documents.characters import one_line, printable
from documents.decoding import decode
from evaluation.base.core.installation.phone_access import public_url
from evaluation.base.core.jobs import NotSent
from evaluation.base.core.models import Notice
from evaluation.base.core.references import texts_of
from workflows.notices.queries import roles_of

logger = logging.getLogger(__name__)
SUBJECT_LONGEST = 80
PERMANENT = 500


def can_send() -> bool:
    """Return whether a mail server is configured (EMAIL_URL)."""
    return bool(settings.MAIL_LEAVES)


def server_address() -> str:
    """Return the mail server's host and port, or "" if there is none."""
    options = settings.MAILERS["default"].get("OPTIONS", {})
    return f"{options['host']}:{options['port']}" if "host" in options else ""


def message(notice: Notice, address: str) -> EmailMultiAlternatives:
    """Build the e-mail in the recipient's language, as text and HTML. A notice always gets the same Message-ID."""
    with override(notice.user.language):
        text = printable(texts_of([notice], roles_of(notice.user_id, notice.congress_id))[0])
        subject = one_line(text)
        facts = {
            "notice": notice,
            "subject": subject if len(subject) <= SUBJECT_LONGEST else subject[: SUBJECT_LONGEST - 1] + "…",
            "greeting": gettext("Dear %(name)s,") % {"name": notice.user.name},
            "text": text,
            "address": public_url() + notice.link if notice.link else "",
            "footer": gettext("This is an automated email. Do not reply."),
        }
        letter = render_to_string("notices/mail.html", facts)
    lines = [facts["greeting"], "", text, *(["", facts["address"]] if notice.link else [])]
    lines += ["", str(notice.congress), facts["footer"]]
    host = settings.PUBLIC_URL.split("//")[-1].split(":")[0]
    headers = {"Message-ID": f"<notice-{notice.pk}@{host}>", "Auto-Submitted": "auto-generated"}
    mail = EmailMultiAlternatives(str(facts["subject"]), "\n".join(map(str, lines)), to=[address], headers=headers)
    mail.attach_alternative(letter, "text/html")
    return mail


def send(notice: Notice, address: str) -> bool:
    """Send the notice. Return False if the server permanently rejects the address; other errors propagate."""
    try:
        hand_over(message(notice, address))
    except NotSent as answer:
        if answer.for_good and isinstance(answer.__cause__, smtplib.SMTPRecipientsRefused):
            logger.warning("notice %s was not sent: %s", notice.pk, answer.reason)
            return False
        raise
    return True


def hand_over(letter: EmailMessage) -> None:
    """Pass the e-mail to the mail server.

    Raise NotSent if it was certainly not sent. After any other exception, it may or may not have been sent.
    """
    server = mailers.default
    try:
        try:
            server.open()
        # smtplib raises OSError, or UnicodeError for a password that is not ASCII.
        except (OSError, UnicodeError) as error:
            raise _not_sent(error) from error
        try:
            server.send_messages([letter])
        except (smtplib.SMTPRecipientsRefused, smtplib.SMTPResponseException) as error:
            raise _not_sent(error) from error
    finally:
        with suppress(OSError):  # an error on QUIT does not affect delivery
            server.close()


def _not_sent(error: Exception) -> NotSent:
    """Convert an SMTP error to NotSent. A 4xx reply is temporary and a 5xx reply permanent (RFC 5321, 4.2.1)."""
    reply: bytes | str
    if isinstance(error, smtplib.SMTPRecipientsRefused):
        code, reply = next(iter(error.recipients.values()))
    elif isinstance(error, smtplib.SMTPResponseException):
        code, reply = error.smtp_code, error.smtp_error
    else:
        return NotSent(f"{server_address()} {getattr(error, 'reason', error)}")
    if isinstance(reply, bytes):  # NetEase and QQ reply in GBK
        reply = decode(reply) or reply.decode(errors="replace")
    return NotSent(f"{code} {reply}", for_good=code >= PERMANENT)
