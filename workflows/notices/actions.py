"""Actions for the call list, for stuck (failed or uncertain) jobs, and for group chat bots."""

from django.utils import timezone
from django.utils.formats import date_format

from evaluation.base.core import jobs
from evaluation.base.core.models import Call, GroupChat, Job
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Congress, Membership
from workflows.notices import group_chat
from workflows.notices.errors import AlreadyCalled, UnknownRobot
from workflows.notices.transitions import (
    ADD_CHAT,
    END_CHAT,
    MAKE_CALL,
    REOPEN_JOB,
    RESOLVE_JOB,
    RESOLVED_FROM,
    SEND_AGAIN,
    TAKE_BACK_CALL,
)


@action(MAKE_CALL)
def make_call(*, call: Call, by: Membership) -> Logged[Call]:
    """Mark the call as made. Raise AlreadyCalled if it is marked already."""
    if call.made_at is not None:
        raise AlreadyCalled(when=date_format(timezone.localtime(call.made_at), "DATETIME_FORMAT"))
    call.made_at, call.made_by = timezone.now(), by
    call.save(update_fields=["made_at", "made_by"])
    return Logged(call)


@action(TAKE_BACK_CALL)
def take_back_call(*, call: Call, by: Membership) -> Logged[Call]:
    call.made_at = call.made_by = None
    call.save(update_fields=["made_at", "made_by"])
    return Logged(call)


@action(SEND_AGAIN)
def send_again(*, job: Job, by: Membership) -> Logged[Job]:
    """Retry a stuck job, after somebody has checked that its message did not arrive.

    `attempts` is not reset, because it is the fencing token that locks out a worker whose lease has expired.
    """
    job.state, job.finished_at = Job.State.WAITING, None
    _decided(job)
    jobs.wake_worker_after_commit(job)
    return Logged(job, {"kind": job.kind})


@action(RESOLVE_JOB)
def resolve_job(*, job: Job, by: Membership) -> Logged[Job]:
    """Mark a stuck job as done, because its message arrived after all or the work was done another way."""
    job.facts[RESOLVED_FROM] = job.state
    job.state, job.finished_at = Job.State.DONE, timezone.now()
    _decided(job)
    return Logged(job, {"kind": job.kind})


@action(REOPEN_JOB)
def reopen_job(*, job: Job, by: Membership) -> Logged[Job]:
    """Undo `resolve_job`: return the job to its failed or uncertain state."""
    job.state = job.facts.pop(RESOLVED_FROM)
    _decided(job)
    return Logged(job, {"kind": job.kind})


def _decided(job: Job) -> None:
    job.due_at, job.claimed_at = timezone.now(), None
    job.save(update_fields=["state", "finished_at", "due_at", "claimed_at", "facts"])


@action(ADD_CHAT)
def add_group_chat(*, congress: Congress, name: str, address: str, by: Membership) -> Logged[GroupChat]:
    """Add a group chat bot that posts reminders. Raise UnknownRobot if the address is not a supported bot's."""
    if group_chat.robot(address.strip()) is None:
        raise UnknownRobot
    chat = GroupChat.objects.create(congress=congress, name=name.strip(), address=address.strip())
    return Logged(chat, {"name": chat.name}, chat)


@action(END_CHAT)
def end_group_chat(*, chat: GroupChat, by: Membership) -> Logged[GroupChat]:
    """Deactivate the bot and erase its address."""
    chat.is_active, chat.address = False, ""
    chat.save(update_fields=["is_active", "address"])
    return Logged(chat, {"name": chat.name})
