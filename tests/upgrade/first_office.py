"""The first release's data, in a process whose DATA_DIR it is: `python -m tests.upgrade.first_office FOLDER`."""

# ruff: noqa: E402 - models are imported after django.setup()
import gc
import json
import sqlite3
import sys
from contextlib import closing
from datetime import datetime, timedelta
from io import StringIO
from pathlib import Path
from random import Random
from unittest.mock import patch

import django
import pytest
import time_machine

from evaluation.base.core.installation.schema import lacks_migrations

django.setup()

from django.conf import settings
from django.contrib.auth import authenticate
from django.core.management import CommandError, call_command
from django.db import connection
from django.test import Client, RequestFactory
from django.utils import timezone, translation

from config.backups import file as backup
from config.backups import transfer
from config.backups.copies import kept_copies
from config.management.commands.migrate import Command as Migrate
from config.management.commands.prepare_site import Command as PrepareSite
from config.serving.programs import only_program
from documents.bundle.verify import verify as verify_bundle
from documents.samples import sample
from documents.tables import MEDIA_TYPE
from evaluation.administration.log.labels import chinese
from evaluation.base.core.models import AuditEvent, Notice
from evaluation.base.roster.models import Membership, User
from evaluation.cycle.archive.models import Bundle, OwnTemplate, UpwardReport
from evaluation.cycle.archive.style.templating import render_own
from evaluation.cycle.meeting.actions.roll import organiser
from evaluation.cycle.meeting.actions.vote_steps import OfficerPin
from evaluation.cycle.meeting.queries import poll_of
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.result.actions import announce_results
from evaluation.cycle.result.models import Result
from tests.people import sign_in
from tests.upgrade import office, ways_back
from tests.upgrade.first_rows import compare
from tests.upgrade.pages import open_pages
from tests.upgrade.rows import read_tables
from tests.upgrade.running import unpack
from tests.upgrade.stored import FIRST
from tests.upgrade.work import _asked, _world
from voting.actions.enrol_officer import renew_pin
from voting.models import Poll
from voting.queries.results import book_bytes, certified_tally, totals_bytes
from voting.verify import verify as verify_book
from workflows.rehearsal import ballots
from workflows.rehearsal.clock import Clock
from workflows.rehearsal.meeting_day import Hall
from workflows.rehearsal.play import play

SCRATCH = office.SCRATCH
ON_A_LAPTOP = connection.vendor == "sqlite"


def migrate():
    said = StringIO()
    call_command("migrate", verbosity=0, interactive=False, stdout=said)
    return said.getvalue()


def years(known, clock):
    before, files = read_tables(), office._files()
    a_failure_leaves_all_as_it_was(before, files)
    if ON_A_LAPTOP:
        with only_program(settings.DATA_DIR, otherwise=""), pytest.raises(CommandError, match="still runs"):
            Migrate().run_from_argv(["manage.py", "migrate", "--traceback"])
    said = migrate()
    assert not lacks_migrations("default")
    compare(before, read_tables())
    assert office._files().items() >= files.items()
    assert transfer.referenced_files() <= set(backup.stored_files())
    if ON_A_LAPTOP:
        [copy] = kept_copies()
        with closing(sqlite3.connect(copy.database)) as database:
            assert database.execute("SELECT count(*) FROM workflows_matter").fetchone() == (
                len(before["workflows_matter"]),
            )
    assert not migrate(), "a second start has nothing to do or say"
    what_was_signed_is_the_same(known)
    people_get_in(known)
    if ON_A_LAPTOP:  # the rows are the same on a server
        stored_words_are_understood()
        look_around()
        ways_back.take(
            ways_back.delete_a_draft,
            ways_back.delete_a_meeting,
            ways_back.add_a_deputy,
            ways_back.undo_a_change_of_term,
            ways_back.withdraw_a_sealed_meeting,
        )
    the_years_go_on(clock, said)


def a_failure_leaves_all_as_it_was(before, files):
    """On a laptop after the conversion has been committed; on a server in its last step."""
    last = "django.db.migrations.executor.MigrationExecutor.migrate" if ON_A_LAPTOP else "gzip.compress"
    failing = patch(last, side_effect=OSError("the disk is gone"))
    with failing, pytest.raises(CommandError if ON_A_LAPTOP else OSError, match="the disk is gone"):
        migrate()
    assert read_tables() == before
    assert office._files() == files


def what_was_signed_is_the_same(known):
    assert len(known["books"]) == 4
    for code, (book, sheet) in known["books"].items():
        poll = Poll.objects.get(code=code)
        assert (book_bytes(poll), totals_bytes(poll)) == (book.encode(), sheet.encode())
        worked_out = {question.ref: (question.grade, question.base) for question in certified_tally(poll).questions}
        for result in Result.objects.filter(poll_code=code):
            assert worked_out[result.assessment.code] == (result.grade, result.base)
    assert [verify_bundle(Path(bundle.file.path)) for bundle in Bundle.objects.all()] == [[], []]


def stored_words_are_understood():
    assert set(AuditEvent.objects.values_list("action", flat=True)) <= chinese().keys()
    sentences = set(Notice.objects.values_list("text", flat=True))
    with translation.override("zh-hans"):
        assert len(sentences) > 2
        assert not [text for text in sentences if translation.gettext(text).isascii()]
    for own in OwnTemplate.objects.all():
        assert render_own(own.congress, sample(own.kind)).startswith(b"PK"), own.kind


def people_get_in(known):
    assert authenticate(RequestFactory().post("/"), username="sealed-organiser", password=known["password"])
    (username, card), phone = known["card"], Client()
    assert phone.post("/enter/", {"code": card}).status_code == 302
    assert User.objects.get(pk=phone.session["_auth_user_id"]).username == username
    assert "村口的路灯" in Client().post("/look-up/", {"code": known["look_up"]}).content.decode()


def look_around():
    """The pages of the office whose items are under way, the main ones of the others, and the old Excel addresses."""
    User.objects.update(must_change_password=False, password_changed_at=timezone.now())
    organisers = {member.congress.code: member for member in Membership.objects.filter(role="organiser")}
    seen = set()
    open_pages(organisers["rectifying"], seen, 2)
    assert len(seen) > 30, seen
    for code, member in organisers.items():
        client, plan = sign_in(member), Plan.objects.filter(congress=member.congress).earliest("year")
        pages = [f"/year/{plan.code}/", f"/plans/{plan.code}/"]
        pages += [f"/rectification/{item.code}/" for item in Item.objects.filter(assessment__plan=plan)[:2]]
        for meeting in plan.meetings.all():
            pages += [f"/meetings/{meeting.code}/run/", f"/votes/{meeting.poll_code}/figures/"]
        assert {page: client.get(page).status_code for page in pages} == dict.fromkeys(pages, 200), code
    client, plan = sign_in(organisers["finished"]), Plan.objects.get(state="finished")
    figures = client.get(f"/votes/{plan.meetings.get().poll_code}/figures/").content.decode()
    assert "升级前的版本不要求登记" in figures
    for untrue in (
        "The reason appears above, on the result sheet and in the ballot book. All other figures reconcile.",
        "All figures reconcile.",
    ):
        assert translation.gettext(untrue) not in figures, "what was signed says nothing of spare slips"
    meeting, deputy = plan.meetings.get(), plan.assessments.earliest("pk").code
    lists = ["archive", "calls", "cards", "deputies/composition", "meetings", "opinions", "people", "plans"]
    lists += ["rectification", "reports", "results", "retention", "deputies", "voters"]
    lists += [f"meetings/{meeting.code}/people", f"meetings/{meeting.code}/results", f"opinions/about/{deputy}"]
    lists += [f"results/{deputy}", f"votes/{meeting.poll_code}/figures", f"year/{plan.code}"]
    kinds = {name: client.get(f"/{name}/?format=xlsx", follow=True)["Content-Type"] for name in lists}
    assert kinds == dict.fromkeys(lists, MEDIA_TYPE), kinds


def the_years_go_on(clock, said):
    states = dict(Plan.objects.exclude(state="draft").values_list("congress__code", "state"))
    assert (states.pop("finished"), states.pop("sealed"), set(states.values())) == ("finished", "sealed", {"running"})
    assert UpwardReport.objects.get().addressee.endswith("主席团")
    worlds = {code: _world(code, clock, SCRATCH) for code in (*states, "sealed")}
    asked = {code: _asked(world.plan) for code, world in worlds.items()}
    assert asked["sealed"] == {"cycle.report_upward"}, asked
    assert {"report.review", "cycle.opinions"} <= asked["drafting"], asked
    assert "rectification.carry_out" in asked["rectifying"], asked

    world = worlds["printed"]
    poll = poll_of(world.plan.meetings.get())
    assert poll.code in said
    assert world.organiser.user.notices.filter(link=f"/votes/{poll.code}/slips/").exists()
    HallWithNewSlips(world, world.plan.meetings.get()).run()
    poll.refresh_from_db()
    assert not verify_book(book_bytes(poll), totals_bytes(poll))
    assert all(result.grade for result in Result.objects.filter(poll_code=poll.code))
    assert Result.objects.filter(poll_code=poll.code).count() == 2

    world = worlds["certified"]
    announce_results(meeting=world.plan.meetings.get(), by=world.organiser)
    assert [result.state for result in Result.objects.filter(assessment__plan=world.plan)] == ["announced"] * 2
    assert Client().get(f"/v/{world.plan.meetings.get().poll_code}/book/").status_code == 200

    play(worlds["sealed"])
    assert Plan.objects.get(congress__code="sealed").state == "finished"
    play(worlds["drafting"], until="cycle.meeting")
    assert "cycle.meeting" in _asked(worlds["drafting"].plan)
    play(worlds["rectifying"], until="cycle.archive")
    assert "cycle.archive" in _asked(worlds["rectifying"].plan)
    if ON_A_LAPTOP:  # files papers that format 1 was asked for, and seals a year that it began
        office.do_jobs()
        assert worlds["printed"].plan.papers.exists()
        play(worlds["rectifying"])
        assert not verify_bundle(Path(worlds["rectifying"].plan.bundles.get().file.path))


class HallWithNewSlips(Hall):
    """People were signed in and officers enrolled before the upgrade."""

    def _arrive(self):
        pass

    def _agree(self):
        by = organiser(self.world.organiser)
        renewed = [renew_pin(poll=self.poll, by=by, officer_id=officer.pk) for officer in self.poll.officers.all()]
        self.keys = [OfficerPin(officer.officer_id, officer.pin) for officer in renewed]
        self.slips = ballots.print_for(self.world, self.meeting, self.poll)


def vote_left_open(known, _clock):
    before, files = read_tables(), office._files()
    for start in (migrate, lambda: PrepareSite()._prepare(demo=False)):
        with pytest.raises(CommandError, match="certify or void") as refused:
            start()
        assert f"{known['title']} ({known['vote']})" in str(refused.value)
    assert (read_tables(), office._files()) == (before, files)

    key = backup.make_key()
    call_command("back_up", SCRATCH, stdout=StringIO())
    with backup.unpacked(next(SCRATCH.glob("*.age")), key) as saved:
        assert (saved / "secret.key").exists()
    assert read_tables() == before
    if not ON_A_LAPTOP:
        unpack(FIRST, "vote_left_open", SCRATCH / "laptop")
        with pytest.raises(CommandError, match="of an older version"):
            call_command("move_data", "--from", SCRATCH / "laptop" / "data")


if __name__ == "__main__":
    gc.disable()
    known = json.loads((SCRATCH / "known.json").read_text())
    with time_machine.travel(datetime.fromisoformat(known["now"]) + timedelta(minutes=10), tick=False) as traveller:
        globals()[sys.argv[1]](known, Clock(traveller, Random(1)))  # noqa: S311 - no secret
