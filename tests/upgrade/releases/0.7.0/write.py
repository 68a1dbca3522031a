"""Fills one data folder with release 0.7.0. `tests/upgrade/make.py` runs it there: it imports that release's code.

Prints what a test must know and the database does not keep, and under "year" what the office saw of its year.
The scripts of earlier releases cannot be used, because this release has moved the modules that they import.
"""

# ruff: noqa: E402, S311 - models are imported after django.setup(); chance draws people, never a secret
import json
import sys
from contextlib import contextmanager
from dataclasses import asdict, replace
from datetime import date, timedelta
from itertools import cycle
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from unittest.mock import patch

import django

django.setup()

from django.conf import settings
from django.core.management import call_command
from django.db.models import Q
from django.test import Client, override_settings
from django.utils import timezone

from config.backups import copies, routine, second_place
from config.backups.file import make_key
from evaluation.base.core.models import Todo
from evaluation.base.core.todos import todos_in
from evaluation.cycle.archive.actions.filing import file_papers
from evaluation.cycle.archive.actions.issue_letter import issue_letter
from evaluation.cycle.archive.actions.seal_bundle import report_upward, seal_bundle
from evaluation.cycle.archive.catalogue import entries, of_meeting
from evaluation.cycle.archive.filing.substance import EXAMPLE, SHORTCOMING, TICKED
from evaluation.cycle.archive.letters.issuing import proposed_number
from evaluation.cycle.archive.models import KeptCopy, Paper, TypedSection
from evaluation.cycle.meeting.actions.vote_steps import open_vote
from evaluation.cycle.meeting.models import Remark
from evaluation.cycle.opinion.queries import released
from evaluation.cycle.rectification.actions.items import hand_in_item, report_progress, sign_off_item
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.problems.sums import sums_by
from evaluation.cycle.rectification.queries import open_items, overdue
from evaluation.cycle.result.models import Result, Talk, VoterRemark
from evaluation.cycle.result.raised.gathering import RaisedState, everything_raised
from evaluation.cycle.result.raised.settling import Settlement, settle
from evaluation.outcomes.figures.county.account import account_of
from tests.golden.reading_back import lines_of
from workflows.jobs.run import run_due
from workflows.jobs.sweeper import sweep
from workflows.management.commands.demo import PASSWORD
from workflows.rehearsal import ballots
from workflows.rehearsal.clock import made_up_time
from workflows.rehearsal.meeting_day import Hall
from workflows.rehearsal.play import play
from workflows.rehearsal.printing import print_papers
from workflows.rehearsal.world import OFFICES
from workflows.rehearsal.year import BEGINS, begin

YEAR = 2026
TOWN = replace(OFFICES["town"], rules={**OFFICES["town"].rules, "leadership_remarks": True, "after_poor": ["talk"]})
CAST = 7
POOR = (0.04, 0.04, 0.04, 0.87)  # how often each grade is marked
STICK = settings.DATA_DIR.parent / "stick"
PLUGGED_IN_AT = Path("/media/stick")  # stored instead of a path of the machine that runs this
AFTER_MEASURES = ("rectification.carry_out", "rectification.sign_off", "rectification.close", "cycle.archive")


def running_groups(out):
    """A town's groups have met, except the last, whose notice is issued. Measures are open, and some are late.

    The laptop has made its own copies on three days, and has written them to a stick.
    """
    chance = Random(12)
    with made_up_time(date(YEAR, *BEGINS["town"]), chance) as clock:
        town = begin(TOWN, clock, chance, out, PASSWORD)
        key = make_key()
        STICK.mkdir()
        folder = second_place.choose(STICK)
        _copy()

        last_group = town.plan.assessments.latest("order").group
        _play_to_measures(town, Q(kind="cycle.meeting", group=last_group))
        to_come = town.plan.meetings.get(group=last_group)
        print_papers(town, town.plan, of_meeting(to_come), "agenda")
        _issue(town, of_meeting(to_come), "meeting_notice")
        _copy()

        _put_back(town)
        _pass_the_first_deadline(clock)
        _do_the_sweep()
        _copy()
        second_place.note_departure()
        (settings.DATA_DIR / "copies" / second_place.CHOSEN).write_text(str(PLUGGED_IN_AT / folder.name))
        kept = {
            "key": key,
            "made_at": [copy.made_at.isoformat() for copy in copies.kept_copies()],
            "on_stick": sorted(file.name for file in folder.iterdir()),
        }
        assert len(kept["made_at"]) == len(kept["on_stick"]) == 3, kept
        return {"now": _a_night_passes(clock), "year": _year(town), "automatic_copies": kept}


def sealed_groups(out):
    """The same kind of year, sealed and reported upward while measures are open."""
    chance = Random(13)
    with made_up_time(date(YEAR, *BEGINS["town"]), chance) as clock:
        town = begin(TOWN, clock, chance, out, PASSWORD)
        _play_to_measures(town, Q(kind="cycle.report_upward"))
        _pass_the_first_deadline(clock)
        file_papers(plan=town.plan, by=town.organiser, pdf=False)
        seal_bundle(plan=town.plan, by=town.organiser, cut_off=True)
        report_upward(plan=town.plan, by=town.organiser)
        return {"now": _a_night_passes(clock), "year": _year(town)}


def _play_to_measures(world, left_open):
    """Play until the measures are under way. The to-dos that match `left_open` are not answered.

    The first deputy gets a poor result and a talk.
    """
    ballots.RARE = 0.05  # how often a ballot bears a comment
    world.chances = {world.plan.assessments.earliest("order").subject.name: POOR}
    with _leaving(left_open | Q(kind__in=AFTER_MEASURES)):
        play(world, until="outcome.read_remarks")
        _refer_and_reword(world)
        play(world, until="outcome.hand_over")
        print_papers(world, world.plan, entries(world.plan), "feedback_letter")
        play(world)
    _work_on_measures(world)
    print_papers(world, world.plan, entries(world.plan), "result_bulletin", "meeting_summary")
    _issue(world, entries(world.plan), "meeting_summary")


@contextmanager
def _leaving(left_open):
    """Hide the to-dos that match from the player."""
    with patch("workflows.rehearsal.play.todos_in", lambda period: todos_in(period).exclude(left_open)):
        yield


def _refer_and_reword(world):
    """Of each of the three sources one thing is referred, and one is passed on as a problem in the office's words."""
    sources = (
        [(row.assessment, row) for row in released().filter(is_problem=True).order_by("-pk")[:2]],
        [(row.agenda_item.assessment, row) for row in Remark.objects.exclude(agenda_item=None).order_by("-pk")[:2]],
        [(row.assessment, row) for row in VoterRemark.objects.order_by("-pk")[:2]],
    )
    settlements = (
        Settlement(RaisedState.REFERRED, "problem", reason="镇水利站"),
        Settlement(RaisedState.PASSED_ON, "problem", "村口的路灯坏了没有人修"),
    )
    for rows in sources:
        for (about, origin), settlement in zip(rows, settlements, strict=True):
            settle(assessment=about, origin=origin, settlement=settlement, by=world.organiser)


def _put_back(world):
    """An opinion about a deputy whose meeting is still to come waits for the office again."""
    opinion = released().filter(assessment__result=None).latest("pk")
    settlement = Settlement(RaisedState.WAITING)
    settle(assessment=opinion.assessment, origin=opinion, settlement=settlement, by=world.organiser)


def _work_on_measures(world):
    """In turn, a measure stays under way, is submitted, or is signed off."""
    items = Item.objects.filter(state="under_way").order_by("pk")
    for item, state in zip(items, cycle(("under_way", "handed_in", "closed")), strict=False):
        deputy = world.as_deputy(item.assessment)
        report_progress(item=item, text="已召开一次碰头会，明确分工。", by=deputy)
        if state != "under_way":
            hand_in_item(item=item, text="措施已经落实。", by=deputy)
        if state == "closed":
            sign_off_item(item=item, by=world.as_reviewer(item.assessment))


def _pass_the_first_deadline(clock):
    clock.go_to(Item.objects.filter(state="under_way").earliest("due_on").due_on + timedelta(days=1))


def _issue(world, offered, kind):
    entry = next(entry for entry in offered if entry.kind == kind)
    today, by = world.clock.today, world.organiser
    code, number = proposed_number(world.congress, today.year)
    sheet = {"drafted_by": by.user.name, "drafted_on": today, "signed_by": "祝溪", "signed_on": today}
    numbered = {"code": code, "year": today.year, "number": number}
    issue_letter(congress=world.congress, plan=world.plan, key=entry.key, sheet=sheet, by=by, **numbered)


def _copy():
    with override_settings(KEEPS_COPIES=True):
        routine.copy_and_deliver()


def _year(world):
    """Return the open to-dos, the kept papers, what was raised and ticked, the measures and the figures."""
    plan, today = world.plan, world.clock.today
    raised = [thing for things in everything_raised(plan.assessments.all()).values() for thing in things]
    referred = {type(thing.origin) for thing in raised if thing.state == RaisedState.REFERRED}
    assert len(referred) == 3, referred
    assert {EXAMPLE, SHORTCOMING, TICKED} <= set(TypedSection.objects.values_list("section", flat=True))
    assert plan.meetings.count() > 2
    assert Talk.objects.exists()

    word_copies = KeptCopy.objects.filter(paper__file_name__endswith=".docx")
    todo_columns = ("key", "role", "group", "deputy", "member", "due_on")
    year = {
        "todos": {key: facts for key, *facts in Todo.objects.values_list(*todo_columns)},
        "papers": {paper.pk: lines_of(paper.file.read()) for paper in Paper.objects.filter(copies__in=word_copies)},
        "copies": dict(word_copies.values_list("code", "paper")),
        "issued": list(word_copies.filter(paper__letter__isnull=False).values_list("code", flat=True)),
        "downloaded": list(
            word_copies.filter(is_sent=False).exclude(downloaded_at=None).values_list("code", flat=True)
        ),
        "raised": {
            thing.key: [thing.assessment_id, thing.source, thing.nature, thing.state, thing.wording, thing.reason]
            for thing in raised
        },
        "ticked": {f"{typed.key} {typed.section}": typed.text for typed in TypedSection.objects.all()},
        "open_measures": {item.pk: [item.problem, item.measure, item.due_on] for item in open_items(plan)},
        "late_measures": sorted(overdue(today).values_list("pk", flat=True)),
        "results": {
            result.assessment_id: [result.grade, [grade.count for grade in result.grades.all()]]
            for result in Result.objects.all()
        },
        "problems": asdict(sums_by(plan.assessments.all(), "plan__year")[plan.year].counts),
        "return": account_of(world.congress, plan.year).leaving(with_names=True).contents.as_json(),
    }
    assert all(year.values()), [name for name, facts in year.items() if not facts]
    return year


def vote_left_open(out):
    """A county's committee is voting: some ballots are in the box."""
    chance = Random(3)
    with made_up_time(date(YEAR, *BEGINS["county"]), chance) as clock:
        world = begin(OFFICES["county"], clock, chance, out, PASSWORD)
        play(world, until="cycle.meeting")
        meeting = world.plan.meetings.get()
        clock.go_to(timezone.localdate(meeting.starts_at))
        _do_the_sweep()
        try:
            HaltedHall(world, meeting).run()
        except Halt as halt:
            return {"now": clock.now.isoformat(), "meeting": meeting.code} | halt.args[0]
        raise RuntimeError("the vote was not opened")


class Halt(Exception):  # noqa: N818 - no error
    """Stops the meeting, and carries the officers' PINs and the slips."""


class HaltedHall(Hall):
    """A meeting that stops after the first ballots."""

    def _open(self):
        self._two(open_vote)
        questions, grades = self.poll.questions.count(), len(self.poll.vote_rules.grades)
        cast = ["".join(str(number * (place + 1) % grades) for place in range(questions)) for number in range(CAST)]
        for secret, marks in zip(self.slips, cast, strict=False):
            ballots._cast(Client(), self.poll.code, secret, marks, {})
        drawn = self.poll.roll.filter(drawn=True).count()
        sweep(lambda _jobs: None)
        pins = [[key.officer_id, key.pin] for key in self.keys]
        raise Halt({"officers": pins, "cast": cast, "used": self.slips[:CAST], "unused": self.slips[CAST:drawn]})


def _do_the_sweep():
    sweep(lambda _jobs: None)
    run_due()


def _a_night_passes(clock):
    """Do the day's jobs, which seals the log. Those of the next morning wait. Return that morning."""
    clock.wait(timedelta(hours=2))
    _do_the_sweep()
    clock.go_to(clock.today + timedelta(days=1))
    sweep(lambda _jobs: None)
    return clock.now.isoformat()


if __name__ == "__main__":
    call_command("migrate", verbosity=0)
    writers = {writer.__name__: writer for writer in (running_groups, sealed_groups, vote_left_open)}
    with TemporaryDirectory() as scratch:
        known = writers[sys.argv[1]](Path(scratch))
        sys.stdout.write(json.dumps(known, ensure_ascii=False, indent=1, default=date.isoformat))
