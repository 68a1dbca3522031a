"""Run one job, or all that are due."""

import logging
from functools import partial

from django.utils.translation import gettext_noop

from documents.characters import printable
from documents.disk import is_disk_full
from documents.errors import Refusal
from evaluation.base.core.building import build_then_write
from evaluation.base.core.errors import Overtaken
from evaluation.base.core.jobs import TRIED_AGAIN, NotSent
from evaluation.base.core.models import Job
from workflows.jobs import claim
from workflows.jobs.making_way import VoteOpen
from workflows.jobs.registry import Ending, Runner, Style, find
from workflows.jobs.work import Work, heartbeat

logger = logging.getLogger(__name__)

# stored in English, translated when shown
UNKNOWN = gettext_noop("This version of the system cannot run this type of job. Contact your administrator.")
PROGRAM_ERROR = gettext_noop("A system error stopped this job. Your administrator can find the details in the log.")
DISK_FULL = gettext_noop("The server disk is full. The job will resume automatically when there is space.")
KEPT_CHANGING = gettext_noop("The records kept changing while this job ran. It will start again automatically.")
AFTER_THE_VOTE = gettext_noop("A vote is open. The job will start automatically when voting ends.")
NOT_SENT = gettext_noop(
    "Nothing was sent. The receiving server did not respond or rejected it. Check the address and the network."
)
INTERRUPTED = gettext_noop(
    "Sending was interrupted and the message may not have arrived. Check with the recipient before sending it again."
)


class ClaimLost(Exception):  # noqa: N818 - not a fault: somebody else took over
    """The lease expired and another worker has the job. Raising this rolls back the current transaction."""


def run(job_id: int) -> bool:
    """Claim and run one job, and record any error on it. Return False if the job could not be claimed."""
    job = claim.claim(job_id)
    if job is None:
        return False
    runner = find(job.kind)
    if runner is None:
        claim.retry_later(job, UNKNOWN)  # during an upgrade: a worker of the new version will take it
        return True
    try:
        build_then_write(partial(_prepare, runner, Work(job)))
    except ClaimLost:
        logger.warning("job %s (%s) was taken over by another worker", job.pk, job.kind)
    except (VoteOpen, Overtaken) as passing:  # retry without limit
        claim.retry_later(job, AFTER_THE_VOTE if isinstance(passing, VoteOpen) else KEPT_CHANGING, claim.backoff(1))
    except Refusal as refusal:
        claim.fail(job, str(refusal))
    except NotSent as answer:
        _not_sent(runner, job, answer)
    except Exception as error:
        logger.exception("job %s (%s) failed, attempt %s", job.pk, job.kind, job.attempts)
        if runner.style is Style.EXTERNAL:
            claim.mark_uncertain(job, INTERRUPTED)
        elif is_disk_full(error):  # retry without limit until there is space
            claim.retry_later(job, DISK_FULL)
        else:
            _retry_or_fail(runner, job, TRIED_AGAIN if job.attempts < runner.attempts else PROGRAM_ERROR)
    return True


def _prepare(runner: Runner, work: Work) -> Ending:
    """Do what needs no transaction, and return the rest."""
    if runner.style is Style.SHORT:
        return lambda: _end(work.job, runner.function(work))
    with heartbeat(work.job):
        return partial(_end, work.job, runner.function(work))


def _end(job: Job, ending: Ending | None) -> None:
    if ending is not None:
        ending()
    if not claim.finish(job):
        raise ClaimLost


def _not_sent(runner: Runner, job: Job, answer: NotSent) -> None:
    logger.warning("job %s (%s) was not sent: %s", job.pk, job.kind, answer.reason)
    error = printable(f"{NOT_SENT}\n{answer.reason}").strip()
    if answer.wait:  # a rate limit passes, so retry without limit
        claim.retry_later(job, error, answer.wait)
    elif answer.for_good:
        claim.fail(job, error)
    else:
        _retry_or_fail(runner, job, error)


def _retry_or_fail(runner: Runner, job: Job, error: str) -> None:
    if job.attempts < runner.attempts:
        claim.retry_later(job, error)
    else:
        claim.fail(job, error)


def run_due(limit: int = 10_000) -> int:
    """Run due jobs in this process, including any they enqueue; return how many ran.

    For code that runs without a worker, such as the rehearsal.
    """
    ran = 0
    while ran < limit:
        ids = list(claim.due().values_list("pk", flat=True)[:100])
        progress = sum(run(pk) for pk in ids)
        if not progress:
            break
        ran += progress
    return ran
