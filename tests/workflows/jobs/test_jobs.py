"""One job from waiting to its end. What needs a real worker stands in test_killed_worker.py."""

import errno
import threading
from contextlib import suppress
from datetime import timedelta
from queue import SimpleQueue

import pytest
import time_machine
from django.db import transaction
from django.db.models.functions import Now
from django.dispatch import Signal
from django.utils import timezone

from documents.errors import Refusal
from evaluation.base.core import jobs
from evaluation.base.core.jobs import NotSent
from evaluation.base.core.models import Job
from workflows.jobs import claim, registry, sweeper, tasks
from workflows.jobs.registry import Style, runner
from workflows.jobs.run import UNKNOWN, run, run_due
from workflows.jobs.work import Work

pytestmark = [pytest.mark.django_db, pytest.mark.gate]
State = Job.State


@pytest.fixture(autouse=True)
def own_registry(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(registry, "_runners", dict(registry._runners))
    monkeypatch.setattr(sweeper, "_functions", [])  # what other modules do in a sweep


def send(kind: str, key: str = "one") -> Job:
    return jobs.enqueue(kind=kind, key=key, congress_id=None)


def state_of(job: Job) -> str:
    job.refresh_from_db()
    return job.state


def test_runs_once_however_often_it_is_queued() -> None:
    seen: list[str] = []

    @runner("test.once")
    def note(work: Work) -> None:
        seen.append(work.job.key)

    job = send("test.once")
    assert send("test.once") == job
    assert [run(job.pk), run(job.pk)] == [True, False]
    assert (seen, state_of(job)) == (["one"], State.DONE)


def test_a_job_waits_for_disk_space_however_long_it_takes() -> None:
    @runner("test.writes", attempts=2)
    def writes(_work: Work) -> None:
        raise OSError(errno.ENOSPC, "full")

    job = send("test.writes")
    Job.objects.update(attempts=100)
    run(job.pk)
    assert state_of(job) == State.WAITING
    assert job.due_at <= timezone.now() + claim.LONGEST_WAIT


def test_a_job_is_said_to_be_stopped_only_after_its_last_attempt() -> None:
    @runner("test.fails", attempts=2)
    def fails(_work: Work) -> None:
        raise ValueError

    job, is_stopped = send("test.fails"), []
    for _attempt in range(2):
        Job.objects.update(due_at=timezone.now())
        run(job.pk)
        is_stopped.append("stopped" in Job.objects.get().error)
    assert is_stopped == [False, True]


def test_is_left_alone_before_it_is_due() -> None:
    job = jobs.enqueue(kind="test.later", key="later", congress_id=None, due_at=timezone.now() + timedelta(minutes=1))
    assert run(job.pk) is False
    assert state_of(job) == State.WAITING


def test_a_short_job_that_fails_leaves_nothing_behind_and_waits_for_another_attempt() -> None:
    @runner("test.breaks", attempts=2)
    def breaks(work: Work) -> None:
        send("test.child", "child")
        message = f"attempt {work.job.attempts}"
        raise ValueError(message)

    job = send("test.breaks")
    run(job.pk)
    assert state_of(job) == State.WAITING
    assert job.due_at > timezone.now() + timedelta(seconds=5)
    assert not Job.objects.filter(kind="test.child").exists()

    Job.objects.update(due_at=timezone.now())
    run(job.pk)
    assert state_of(job) == State.FAILED
    assert "system error" in job.error
    assert "attempt" not in job.error


def test_a_refusal_is_final_and_its_sentences_are_kept() -> None:
    @runner("test.refused")
    def refuse(_work: Work) -> None:
        raise Refusal(what="The plan is closed.", now="Open a new plan.")

    job = send("test.refused")
    run(job.pk)
    assert (state_of(job), job.error) == (State.FAILED, "The plan is closed. Open a new plan.")


def test_an_unknown_kind_waits_for_a_worker_of_the_new_version() -> None:
    job = send("test.new")
    run(job.pk)
    assert (state_of(job), job.error) == (State.WAITING, UNKNOWN)
    runner("test.new")(lambda _work: None)
    with time_machine.travel(job.due_at):
        run(job.pk)
    assert state_of(job) == State.DONE


def test_a_machine_whose_clock_is_ahead_takes_no_living_claim() -> None:
    job = send("test.any")
    assert claim.claim(job.pk)
    with time_machine.travel(timezone.now() + 2 * claim.lease()):
        assert sweeper.release_abandoned() == 0


def test_a_message_about_finished_jobs_is_not_passed_on(monkeypatch: pytest.MonkeyPatch) -> None:
    runner("test.any")(lambda _work: None)
    ids, messages = [send("test.any", key).pk for key in "abc"], list[object]()
    monkeypatch.setattr(tasks.run_jobs, "apply_async", lambda message, **_more: messages.append(message))
    for _ in range(4):  # the same message from four sweeps
        tasks.run_jobs(ids, "jobs")
    assert messages == [(ids[1:], "jobs"), (ids[2:], "jobs")]
    assert not claim.due()


def test_long_work_shows_progress_and_ends_in_one_transaction() -> None:
    shown: list[tuple[int, int]] = []

    @runner("test.papers", style=Style.LONG)
    def papers(work: Work) -> registry.Ending:
        work.progress(0, 3)
        work.progress(3, 3)
        shown.extend(Job.objects.filter(pk=work.job.pk).values_list("done", "of"))
        return lambda: send("test.child", "made")

    job = send("test.papers")
    run(job.pk)
    assert shown == [(3, 3)]
    assert state_of(job) == State.DONE
    assert Job.objects.filter(key="made").exists()


def test_who_lost_the_claim_changes_nothing_any_more() -> None:
    @runner("test.slow", style=Style.LONG)
    def slow(work: Work) -> registry.Ending:
        # the lease runs out, and another worker takes over
        Job.objects.filter(pk=work.job.pk).update(claimed_at=Now() - claim.lease() * 2)
        sweeper.release_abandoned()
        assert claim.claim(work.job.pk) is not None
        return lambda: send("test.child", "doubled")

    job = send("test.slow")
    run(job.pk)
    assert (state_of(job), job.attempts) == (State.CLAIMED, 2)
    assert not Job.objects.filter(key="doubled").exists()


def test_the_sweeper_frees_a_dead_claim_and_queues_all_that_is_due() -> None:
    @runner("test.inside")
    def inside(_work: Work) -> None: ...

    job, queued = send("test.inside"), list[Job]()
    assert claim.claim(job.pk)
    sweeper.sweep(queued.extend)
    assert queued == []

    Job.objects.update(claimed_at=Now() - claim.lease() * 2)
    sweeper.sweep(queued.extend)
    assert queued == [job]


def test_a_job_that_kills_its_workers_is_given_up() -> None:
    @runner("test.poison", attempts=2)
    def poison(_work: Work) -> None: ...

    job = send("test.poison")
    for _ in range(2):
        assert claim.claim(job.pk)
        Job.objects.update(claimed_at=Now() - claim.lease() * 2)
        sweeper.release_abandoned()
    assert state_of(job) == State.FAILED


def test_what_died_on_its_way_out_is_uncertain_and_never_sent_again() -> None:
    sent: list[int] = []

    @runner("test.mail", style=Style.EXTERNAL)
    def mail(work: Work) -> None:
        sent.append(work.job.pk)

    job, queued = send("test.mail"), list[Job]()
    assert claim.claim(job.pk)
    Job.objects.update(claimed_at=Now() - claim.lease() * 2)
    sweeper.sweep(queued.extend)
    assert (state_of(job), queued, run(job.pk), sent) == (State.UNCERTAIN, [], False, [])


def test_a_connection_that_breaks_while_sending_is_uncertain_a_refused_one_is_tried_again() -> None:
    @runner("test.breaks_off", style=Style.EXTERNAL)
    def breaks_off(_work: Work) -> None:
        raise TimeoutError

    @runner("test.robot_that_refuses", style=Style.EXTERNAL)
    def robot_that_refuses(_work: Work) -> None:
        raise NotSent

    torn, closed = send("test.breaks_off", "torn"), send("test.robot_that_refuses", "closed")
    run(torn.pk)
    run(closed.pk)
    assert (state_of(torn), state_of(closed)) == (State.UNCERTAIN, State.WAITING)


def test_everything_due_runs_until_nothing_is() -> None:
    seen: list[str] = []

    @runner("test.chain")
    def chain(work: Work) -> None:
        seen.append(work.job.key)
        if len(seen) < 3:
            send("test.chain", f"next {len(seen)}")

    send("test.chain")
    assert run_due() == 3
    assert seen == ["one", "next 1", "next 2"]


def test_a_function_that_fails_does_not_stop_the_sweep(monkeypatch: pytest.MonkeyPatch) -> None:
    heard: list[str] = []

    def broken() -> None:
        raise OSError

    monkeypatch.setattr(sweeper, "_functions", [broken, lambda: heard.append("second")])
    job, queued = send("test.any"), list[Job]()
    sweeper.sweep(queued.extend)
    assert (heard, queued) == (["second"], [job])


def test_nobody_waits_for_a_silent_broker_and_what_gathers_goes_in_one_message(monkeypatch: pytest.MonkeyPatch) -> None:
    answers, messages = threading.Event(), SimpleQueue[tuple[list[int], str]]()

    def silent(message: tuple[list[int], str], **_more: object) -> None:
        messages.put(message)
        answers.wait(60)

    monkeypatch.setattr(tasks.run_jobs, "apply_async", silent)
    tasks.wake_workers([Job(pk=1, kind="archive.seal_bundle")])
    assert messages.get(timeout=60) == ([1], "jobs")
    for number in (2, 3):
        tasks.wake_workers([Job(pk=number, kind="notice.mail")])
    answers.set()
    assert messages.get(timeout=60) == ([2, 3], "outgoing")
    tasks.wake_workers([Job(pk=4, kind="reminders.send")])
    assert messages.get(timeout=60) == ([4], "bulk")


def test_a_sweep_finds_an_urgent_job_behind_any_backlog(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sweeper, "AT_ONCE", 1)
    for number, kind in enumerate(["reminders.send", "notice.mail"] * 2 + ["archive.make_kit"]):
        send(kind, str(number))
    queued: list[Job] = []
    sweeper.sweep(queued.extend)
    assert [job.kind for job in queued] == ["archive.make_kit", "reminders.send", "notice.mail"]


@pytest.mark.django_db(transaction=True)
def test_workers_are_woken_once_a_commit_and_not_for_what_was_rolled_back(monkeypatch: pytest.MonkeyPatch) -> None:
    heard: list[list[str]] = []
    enqueued = Signal()
    enqueued.connect(lambda jobs, **_kwargs: heard.append([job.key for job in jobs]), weak=False)
    monkeypatch.setattr(jobs, "jobs_enqueued", enqueued)
    with suppress(ZeroDivisionError), transaction.atomic():
        send("test.any", "undone")
        raise ZeroDivisionError
    with transaction.atomic():
        with suppress(ZeroDivisionError), transaction.atomic():
            send("test.any", "undone inside")
            raise ZeroDivisionError
        send("test.any", "first")
        with transaction.atomic():
            send("test.any", "second")
    send("test.any", "alone")
    assert heard == [["first", "second"], ["alone"]]


def test_the_waits_grow_up_to_an_hour() -> None:
    waits = [claim.backoff(n).total_seconds() for n in range(1, 8)]
    assert waits == [10, 40, 160, 640, 2560, 3600, 3600]
