"""A job builds outside its transaction, begins again if it is overtaken, and makes way for ballots."""

import zipfile
from collections import Counter
from contextlib import nullcontext
from contextvars import Context
from datetime import timedelta
from functools import partial
from unittest.mock import Mock

import pytest
import time_machine
from django.db import connection
from django.db.models import F
from django.urls import reverse
from django.utils import timezone

from evaluation.administration.log.models import LogSeal
from evaluation.administration.log.sealing import seal_log
from evaluation.base.core import jobs
from evaluation.base.core.audit import log_event
from evaluation.base.core.building import TRIES
from evaluation.base.core.errors import Overtaken
from evaluation.base.core.models import AuditEvent, Job
from evaluation.base.core.pages.per_page import reading_once
from evaluation.base.core.recording import recording
from evaluation.cycle.archive.actions import final_copies
from evaluation.cycle.archive.actions.seal_bundle import ask_for_kit, ask_for_papers, ask_for_sealing
from evaluation.cycle.archive.bundles import writing
from evaluation.cycle.archive.bundles.index import index_rows
from evaluation.cycle.archive.filing.watch import Watch
from evaluation.cycle.archive.models import Bundle, KeptCopy
from evaluation.cycle.archive.receivers.stale_drafts import compare_papers
from evaluation.cycle.meeting.actions.prepare import create_meeting
from evaluation.cycle.rectification.actions.items import plan_item
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.tally.actions import record_tally
from evaluation.cycle.result.telling.actions import hand_over_letter, take_back_handover
from evaluation.outcomes.points.actions import adopt_table, ask_to_publish, draw_up_table
from evaluation.outcomes.points.models import Quarter
from evaluation.outcomes.points.schemes import presets
from tests.evaluation.cycle.archive.signed import files_in
from tests.evaluation.cycle.result.sheets import days_ago, signed_sheet
from tests.factories import make_assessment, make_plan
from tests.people import make_deputy, sign_in
from tests.voting.hall import make_poll
from voting.models import Poll
from voting.states import State
from workflows import advancing
from workflows.jobs import making_way, registry
from workflows.jobs import run as running
from workflows.jobs.registry import Style, runner
from workflows.jobs.run import AFTER_THE_VOTE, KEPT_CHANGING, run, run_due
from workflows.jobs.work import Work

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def _own_files_and_no_libreoffice(tmp_path, settings, monkeypatch):
    settings.MEDIA_ROOT = tmp_path / "media"
    monkeypatch.setattr("documents.conversion.libreoffice.find_libreoffice", lambda: None)
    monkeypatch.setattr(registry, "_runners", dict(registry._runners))


@pytest.fixture
def built(monkeypatch):
    """Count the zips that jobs write, by (kind of job, in a transaction). Word and Excel files are zips."""
    counts, current, open_zip = Counter(), [], zipfile.ZipFile.__init__

    def run_noted(number):
        current.append((Job.objects.get(pk=number).kind, len(connection.atomic_blocks)))
        try:
            return run(number)
        finally:
            current.pop()

    def open_noted(self, file, mode="r", *more, **named):
        if current and mode != "r":
            kind, depth = current[-1]
            counts[kind, len(connection.atomic_blocks) > depth] += 1
        open_zip(self, file, mode, *more, **named)

    monkeypatch.setattr(running, "run", run_noted)
    monkeypatch.setattr(zipfile.ZipFile, "__init__", open_noted)
    return counts


def year_with_letters(people, deputies=1, year=2026):
    """Return a plan whose deputies were rated at one meeting and got their letters. No job has run yet."""
    plan, by = make_plan(people.town, year=year, demanded=[]), people.insider
    names = [f"{'赵钱孙李'[number]}{'甲乙'[year % 2]}" for number in range(deputies)]
    mandates = [make_deputy(people.town, people.term, name, group=people.first_group) for name in names]
    sheet = signed_sheet([make_assessment(plan, mandate) for mandate in mandates], held_on=days_ago(9))
    meeting = create_meeting(plan=plan, title=sheet.title, place=sheet.place, starts_at=sheet.starts_at, by=by)
    record_tally(meeting=meeting, sheet=sheet, by=by)
    results = Result.objects.filter(assessment__plan=plan)
    results.update(state="acknowledged", notified_at=timezone.now() - timedelta(days=8))
    for result in results:
        hand_over_letter(result=result, day=days_ago(5), by=by)
    return plan


def add_measure(about, by):
    item, today = add_item(assessment=about, problem="走访偏少", by=by), timezone.localdate()
    plan_item(
        item=item, lock_version=0, measure="每月走访", responsible="本人", due_on=today, by=recording(by, on=today)
    )


def quarter_to_publish(people):
    by, year = people.insider, timezone.localdate().year - 1
    table = draw_up_table(congress=people.town, rules=presets()["shigu"], by=by)
    adopt_table(table=table, year=year, basis="主席团通过", by=by)
    quarter = Quarter.objects.create(congress=people.town, year=year, number=4, check_until=days_ago(1))
    ask_to_publish(quarter=quarter, by=by)
    return quarter


def during_first_call(monkeypatch, module, name, deed):
    """Let somebody else do `deed` just after this function has first returned."""
    original, deeds = getattr(module, name), [deed]

    def interrupted(*given, **named):
        result = original(*given, **named)
        if deeds:
            Context().run(deeds.pop())
        return result

    monkeypatch.setattr(module, name, interrupted)


def seal(plan, by):
    ask_for_sealing(plan=plan, by=by, cut_off=True)
    run_due()
    assert not list(Job.objects.filter(kind__startswith="archive.").exclude(state="done").values_list("kind", "error"))


@pytest.mark.sweep
@pytest.mark.once
@pytest.mark.timeout(1200)  # a whole year, beside the other parts of `make test`
def test_no_job_of_a_year_builds_a_file_in_a_transaction(built, rehearsed):
    world = rehearsed("rectification.carry_out").world
    ask_for_kit(meeting=world.plan.meetings.first(), by=world.organiser)
    ask_for_papers(plan=world.plan, by=world.organiser)
    run_due()
    seal(world.plan, world.organiser)
    rehearsed("")
    run_due()
    kinds = ("compare_papers", "make_kit", "file_papers", "seal_bundle", "supplement_rectification")
    assert set(built) == {(f"archive.{kind}", False) for kind in kinds}


@pytest.mark.slow
def test_a_published_quarter_and_an_old_log_are_built_outside_too(built, people):
    quarter_to_publish(people)
    with time_machine.travel(timezone.now() + timedelta(days=1)):
        seal_log(people.town)
    LogSeal.objects.update(made_at=F("made_at") - timedelta(days=800))
    jobs.enqueue(kind="pruning.prune", key="prune", congress_id=None)
    run_due()
    assert set(built) == {("points.publish", False), ("pruning.prune", False)}
    assert KeptCopy.objects.get().kind == "points_sheet"


@pytest.mark.slow
def test_a_letter_that_is_overtaken_is_kept_with_the_new_day(people, monkeypatch):
    plan, by = year_with_letters(people), people.insider
    plan.meetings.update(state="cancelled")  # so that the letter is the only paper to keep

    def correct_the_day():
        hand_over_letter(result=take_back_handover(result=Result.objects.get(), by=by), day=days_ago(2), by=by)

    during_first_call(monkeypatch, final_copies, "make_draft", correct_the_day)
    run(Job.objects.filter(kind="archive.compare_papers").first().pk)
    assert KeptCopy.objects.get(kind="feedback_letter").paper.written_on == days_ago(2)


@pytest.mark.slow
def test_a_bundle_that_is_overtaken_is_packed_again_with_the_new_facts(people, monkeypatch, settings):
    plan, by = year_with_letters(people), people.insider

    during_first_call(monkeypatch, writing, "write_bundle", lambda: add_measure(plan.assessments.get(), by))
    seal(plan, by)
    files = files_in(Bundle.objects.get())
    assert any(name.startswith("整改方案") for name in files)
    assert any("每月走访".encode() in data for name, data in files.items() if name.endswith(".csv"))
    assert len(list(settings.MEDIA_ROOT.glob("bundles/*/*"))) == 1


@pytest.mark.slow
def test_a_download_while_the_bundle_is_packed_gets_into_it(people, monkeypatch):
    plan, clerk = year_with_letters(people), sign_in(people.insider)
    address = reverse("paper", args=[plan.code, f"news_brief-{plan.meetings.get().code}"])
    during_first_call(monkeypatch, writing, "write_bundle", lambda: clerk.get(address))
    seal(plan, people.insider)
    assert plan.papers.get(kind="news_brief").file_name in files_in(Bundle.objects.get())


@pytest.mark.parametrize(("action", "counts"), [("result.feed_back", True), ("duty.add_record", False)])
def test_side_work_overtakes_no_plan(people, action, counts):
    watch = Watch(make_plan(people.town))
    log_event(people.stranger, "result.feed_back", people.neighbour)
    log_event(people.insider, action, people.first_group)
    with pytest.raises(Overtaken) if counts else nullcontext():
        watch.check()


def test_an_event_that_is_committed_after_a_later_one_counts(people):
    plan = make_plan(people.town)
    for _number in range(2):
        log_event(people.insider, "roster.rename_group", people.first_group)
    late = AuditEvent.objects.last()
    late.pk += 2
    late.save(force_insert=True)
    watch = Watch(plan)
    late.pk -= 1
    late.save(force_insert=True)
    with pytest.raises(Overtaken):
        watch.check()


def test_a_job_that_is_always_overtaken_writes_nothing_and_waits():
    def write():
        jobs.enqueue(kind="test.written", key="written", congress_id=None)
        raise Overtaken

    build = Mock(return_value=write, __qualname__="build")
    runner("test.busy", style=Style.LONG, attempts=1)(build)
    run(jobs.enqueue(kind="test.busy", key="busy", congress_id=None).pk)
    assert (build.call_count, *Job.objects.values_list("state", "error")) == (TRIES, ("waiting", KEPT_CHANGING))


@pytest.mark.slow
def test_filed_papers_do_not_move_the_process(people, monkeypatch):
    plan = year_with_letters(people, 2)
    for about in plan.assessments.all():
        add_measure(about, people.insider)
    ask_for_papers(plan=plan, by=people.insider)
    monkeypatch.setattr(advancing, "follow", follow := Mock())
    run_due()
    assert (
        AuditEvent.objects.filter(action="archive.file_paper").count()
        > plan.papers.filter(kind="rectify_plan").count()
        == 2
    )
    assert follow.call_count == 0


@pytest.mark.slow
def test_what_papers_share_is_read_no_more_often_for_more_deputies(people):
    clerk = sign_in(people.insider)

    def repeated_reads(deed):
        """Return how often the most repeated read is made. Those in a transaction are a write's own checks."""
        depth, reads = len(connection.atomic_blocks), Counter()

        def note(execute, sql, parameters, *more):
            reads[sql, str(parameters)] += sql.startswith("SELECT") and len(connection.atomic_blocks) == depth
            return execute(sql, parameters, *more)

        with connection.execute_wrapper(note):
            deed()
        return max(reads.values())

    def most_repeated(deputies, year):
        plan = year_with_letters(people, deputies, year)
        for about in plan.assessments.all():
            add_measure(about, people.insider)
        keep, kinds = (
            partial(compare_papers, plan),
            ("feedback_letter", "opinion_form", "rectify_notice", "rectify_plan"),
        )
        downloads = [partial(clerk.get, reverse("papers_of_kind", args=[plan.code, kind])) for kind in kinds]
        return [repeated_reads(deed) for deed in (keep, keep, *downloads, partial(index_of, plan))]

    def index_of(plan):
        with reading_once():
            return list(index_rows(plan))

    assert max(most_repeated(4, 2026)) <= max(most_repeated(1, 2025))


@pytest.mark.parametrize(("state", "pauses"), [(State.OPEN, 1), (State.ENDED, 0)])
def test_a_job_makes_way_while_a_vote_is_open(transactional_db, monkeypatch, state, pauses):
    Poll.objects.filter(pk=make_poll().pk).update(state=state)
    monkeypatch.setattr(making_way, "sleep", sleep := Mock())
    monkeypatch.setattr(making_way, "monotonic", lambda: 1.0)
    monkeypatch.setattr(making_way, "_turn_ends", 0.0)
    work = Work(Job.objects.create(kind="test.batches", key="batches", due_at=timezone.now()))
    for done in range(3):
        work.progress(done, 3)
    assert sleep.call_count == (pauses if connection.vendor == "sqlite" else 0)


@pytest.mark.slow
def test_a_quarter_is_published_once_voting_has_ended(people):
    quarter = quarter_to_publish(people)
    Poll.objects.filter(pk=make_poll().pk).update(state=State.OPEN)
    job = Job.objects.get(kind="points.publish")
    run(job.pk)
    job.refresh_from_db()
    assert (job.state, job.error) == (("waiting", AFTER_THE_VOTE) if connection.vendor == "sqlite" else ("done", ""))
    Poll.objects.update(state=State.ENDED)
    Job.objects.update(due_at=timezone.now())
    run(job.pk)
    quarter.refresh_from_db()
    assert quarter.state == "published"
