"""The rows shown on the pages for notices, calls and stuck jobs."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from django.utils.functional import Promise
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.models import Call, GroupChat, Job, Notice
from evaluation.base.core.references import texts_of
from evaluation.base.core.wording import format_message

KINDS: dict[str, Promise] = {
    "notice.mail": _("Email to %(whom)s"),
    "notice.group": _("Message to group chat %(whom)s"),
    "notices.deliver": _("Notification delivery"),
}


@dataclass(frozen=True)
class NoticeLine:
    notice: Notice
    sentence: str = ""  # from `texts_of`; without it, private titles stay neutral

    @property
    def text(self) -> str:
        return self.sentence or format_message(self.notice.text, self.notice.facts)


@dataclass(frozen=True)
class CallLine:
    """All the open calls to one person, so that the person is telephoned only once."""

    calls: list[Call]
    # From `texts_of`, as the caller may read them. Without them, private titles are replaced by neutral names.
    sentences: Sequence[str] = ()
    chat_text: str = ""

    @property
    def call(self) -> Call:
        return self.calls[0]

    @property
    def whom(self) -> str:
        return self.call.notice.user.name

    @property
    def text(self) -> str:
        """Return the text to say or to send by SMS, with one line for each notice."""
        return "\n".join(self.sentences or texts_of([call.notice for call in self.calls], ()))


@dataclass(frozen=True)
class StuckLine:
    job: Job
    whom: str

    @property
    def what(self) -> str:
        template = KINDS.get(self.job.kind)
        return str(template) % {"whom": self.whom} if template else gettext("Background job")

    @property
    def error(self) -> str:
        """Return the job's error message, translated if it is in the message catalogue."""
        sentence, _newline, answer = self.job.error.partition("\n")  # the second line is the remote server's reply
        return f"{gettext(sentence)} {answer}".strip() if sentence else ""

    @property
    def uncertain(self) -> bool:
        return self.job.state == Job.State.UNCERTAIN

    @property
    def at(self) -> datetime:
        return self.job.finished_at or self.job.due_at


def stuck_lines(jobs: list[Job]) -> list[StuckLine]:
    """Return a row for each stuck job, with its recipient's name. This takes two queries in all."""
    notices = {job.facts["notice"] for job in jobs if job.kind == "notice.mail"}
    chats = {job.facts["chat"] for job in jobs if job.kind == "notice.group"}
    people = dict(Notice.objects.filter(pk__in=notices).values_list("pk", "user__name"))
    groups = dict(GroupChat.objects.filter(pk__in=chats).values_list("pk", "name"))
    return [
        StuckLine(job, people.get(job.facts.get("notice"), "") or groups.get(job.facts.get("chat"), "")) for job in jobs
    ]
