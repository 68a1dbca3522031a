"""Fills one data folder with release 0.4.0. `tests/upgrade/make.py` runs it there: it imports that release's code.

Prints what a test must know and the database does not keep. What earlier releases could store too is written by their
scripts.
"""

# ruff: noqa: E402, S311 - models are imported after django.setup(); chance draws people, never a secret
import json
import runpy
import sys
from dataclasses import replace
from datetime import date
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from types import SimpleNamespace

earlier = SimpleNamespace(**runpy.run_path(str(Path(__file__).parents[1] / "bc00de12/write.py")))

from django.conf import settings
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import call_command
from django.test import override_settings
from django.test.utils import setup_test_environment
from django.urls import reverse
from tests.evaluation.points.office import confirm

from evaluation.archive.actions import correct_bundle
from evaluation.meeting.recorded import tally_of
from evaluation.opinion.queries import released
from evaluation.points.actions import adopt_table, draw_up_table
from evaluation.points.models import YearScore
from evaluation.points.schemes import presets
from evaluation.report.actions.batches import store_files, take_batch
from evaluation.result.queries import results_of
from evaluation.result.tally_actions import correct_tally, sheet_of
from evaluation.roster.models import User
from tests.documents.wordfiles import docx, paragraph
from tests.people import sign_in
from tests.tables import workbook
from workflows.jobs.run import run_due
from workflows.management.commands.demo import PASSWORD
from workflows.rehearsal import texts
from workflows.rehearsal.clock import made_up_time
from workflows.rehearsal.paper_meeting import hold_on_paper
from workflows.rehearsal.play import play
from workflows.rehearsal.world import OFFICES
from workflows.rehearsal.year import BEGINS, begin

YEAR = 2026
REASON = "两位代表的票数录反了"
vote_left_open = earlier.vote_left_open


def running_year(out):
    """A town between its meetings: reports came as Word files, opinions are released, a ledger is imported, and the
    first meeting's tally was corrected.
    """
    chance = Random(5)
    with made_up_time(date(YEAR, *BEGINS["town"]), chance) as clock:
        world = begin(OFFICES["town"], clock, chance, out, PASSWORD)
        play(world, until="report.draft")
        reports = _import_reports(world)
        meeting = _first_meeting_on_paper(world)
        corrected = _exchange_two_rows(world, meeting)
        ledger = _import_ledger(world)
        opinions = dict(released().values_list("pk", "text"))
        known = {"reports": reports, "corrected": corrected, "ledger": ledger, "released": opinions}
        return known | {"now": earlier.a_night_passes(clock)}


def corrected_year(out):
    """A town's year, sealed and reported upward. Then a tally was corrected, and a second bundle names the first."""
    chance = Random(6)
    with made_up_time(date(YEAR, *BEGINS["town"]), chance) as clock:
        world = begin(OFFICES["town"], clock, chance, out, PASSWORD)
        meeting = _first_meeting_on_paper(world)
        play(world)
        earlier.a_night_passes(clock)
        corrected = _exchange_two_rows(world, meeting)
        run_due()
        correct_bundle(bundle=world.plan.bundles.get(), reason=REASON, by=world.organiser)
        return {"corrected": corrected, "now": earlier.a_night_passes(clock)}


def _import_reports(world):
    items = [item.text for item in world.plan.content_items.all()]
    assessments = list(world.plan.assessments.order_by("order", "pk"))
    files = [
        (f"{assessment.subject.name}.docx", docx(*map(paragraph, texts.report(world.chance, items).splitlines())))
        for assessment in assessments
    ]
    batch = store_files(plan=world.plan, files=files, by=world.organiser)
    run_due()
    chosen = {file: about.report for file, about in zip(batch.files.order_by("pk"), assessments, strict=True)}
    taken = take_batch(batch=batch, chosen=chosen, hand_in=True, by=world.organiser)
    assert all(outcome.handed_in for outcome in taken), [str(outcome.refusal) for outcome in taken]
    return {outcome.report.pk: outcome.file.text for outcome in taken}


def _first_meeting_on_paper(world):
    play(world, until="cycle.meeting")
    meeting = world.plan.meetings.earliest("starts_at")
    hold_on_paper(world, meeting)
    return meeting


def _exchange_two_rows(world, meeting):
    meeting.refresh_from_db()
    tally = tally_of(meeting)
    sheet = sheet_of(tally)
    first, second, *others = sheet.totals.rows
    sheet = replace(sheet, totals=replace(sheet.totals, rows=(second, first, *others)))
    correct_tally(meeting=meeting, corrects=tally.pk, sheet=sheet, reason=REASON, by=world.organiser)
    votes = [[grade.count for grade in result.grades.all()] for result in results_of(meeting)]
    return {"meeting": meeting.code, "reason": REASON, "votes": votes}


def _import_ledger(world):
    """By the pages, so that the import is on record and can be undone."""
    draft = draw_up_table(congress=world.congress, rules=presets()["shigu"], by=world.organiser)
    adopt_table(table=draft, year=YEAR, basis="主席团通过", by=world.organiser)
    names = [assessment.subject.name for assessment in world.plan.assessments.order_by("order", "pk")[:3]]
    rows = [
        (name, f"{YEAR}-05-{day:02}", "进站接待") for days, name in enumerate(names, 1) for day in range(1, days + 1)
    ]
    User.objects.update(must_change_password=False, password_changed_at=world.clock.now)
    clerk, table = sign_in(world.organiser), SimpleUploadedFile("台账.xlsx", workbook(("姓名", "日期", "项目"), *rows))
    confirm(clerk, clerk.post(reverse("import_ledger", query={"year": YEAR}), {"table": table, "preview": "yes"}).url)
    run_due()
    scores = YearScore.objects.filter(year=YEAR).exclude(points=0)
    return {"rows": rows, "points": {score.mandate_id: str(score.points) for score in scores}}


if __name__ == "__main__":
    call_command("migrate", verbosity=0)
    setup_test_environment()  # answers carry their context
    plain = settings.STORAGES | {"staticfiles": {"BACKEND": "django.contrib.staticfiles.storage.StaticFilesStorage"}}
    with TemporaryDirectory() as scratch, override_settings(STORAGES=plain):
        known = {writer.__name__: writer for writer in (running_year, corrected_year, vote_left_open)}[sys.argv[1]]
        sys.stdout.write(json.dumps(known(Path(scratch)), ensure_ascii=False, indent=1))
