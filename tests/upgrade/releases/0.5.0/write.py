"""Fills one data folder with release 0.5.0. `tests/upgrade/make.py` runs it there: it imports that release's code.

Prints what a test must know and the database does not keep. What earlier releases could store too is written by their
scripts.
"""

# ruff: noqa: E402, S311 - models are imported after django.setup(); chance draws people, never a secret
import json
import runpy
import sys
from dataclasses import replace
from datetime import date, timedelta
from hashlib import sha256
from itertools import cycle
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from types import SimpleNamespace

previous = SimpleNamespace(**runpy.run_path(str(Path(__file__).parents[1] / "0.4.0/write.py")))

from django.conf import settings
from django.core.management import call_command
from django.test import override_settings
from django.test.utils import setup_test_environment
from django.urls import reverse
from tests.evaluation.figures.county import made_up, story

from evaluation.archive.catalogue import entries
from evaluation.archive.models import KeptCopy
from evaluation.figures.county.offices import list_offices
from evaluation.figures.returns.actions import confirm_deputies
from evaluation.figures.returns.models import OfficeReturn
from evaluation.meeting.models import Remark
from evaluation.opinion.actions import put_back_opinion, release_opinions
from evaluation.opinion.queries import released, waiting
from evaluation.rectification.actions import add_item, plan_item, report_progress
from evaluation.rectification.models import Item
from evaluation.rectification.problems.account import account_of
from evaluation.report.models import ReportOriginal
from evaluation.result.models import VoterRemark
from evaluation.roster.actions import add_deputy
from evaluation.roster.models import User
from tests.people import sign_in
from workflows.management.commands.demo import PASSWORD
from workflows.rehearsal import ballots, texts
from workflows.rehearsal.clock import made_up_time
from workflows.rehearsal.play import _next, play
from workflows.rehearsal.printing import print_papers
from workflows.rehearsal.returns import release_own_return, take_in_returns
from workflows.rehearsal.world import OFFICES
from workflows.rehearsal.year import BEGINS, begin

YEAR = 2026
TOWN = replace(OFFICES["town"], rules={**OFFICES["town"].rules, "sign_off": False, "objections": False})
DAYS_FOR_MEASURES = (2, None, 200, None)  # in turn; two days are over when the folder is packed
a_night_passes = previous.earlier.a_night_passes
vote_left_open = previous.vote_left_open


def running_measures(out):
    """A town after its meetings, under a plan without sign-off. Reports came as Word files, the letters are handed
    over, and every problem has its measure. Some opinions wait.
    """
    chance = Random(7)
    with made_up_time(date(YEAR, *BEGINS["town"]), chance) as clock:
        world = begin(TOWN, clock, chance, out, PASSWORD)
        _play_to_measures(world)
        for opinion in released().filter(items=None).order_by("pk")[::15]:
            put_back_opinion(opinion=opinion, by=world.organiser)
        assert waiting().exists()
        return _stored(clock)


def sealed_measures(out):
    """The same kind of year, sealed and reported upward. Nobody has said that a measure is done."""
    chance = Random(8)
    with made_up_time(date(YEAR, *BEGINS["town"]), chance) as clock:
        world = begin(TOWN, clock, chance, out, PASSWORD)
        _play_to_measures(world)
        play(world)
        assert world.plan.bundles.exists()
        return _stored(clock)


def county_returns(out):
    """A county's returns came in every way: released by a town on its site, by telephone, and as files, of which one
    was sent twice. One office has sent none, and one named deputy is confirmed as the county's own.
    """
    chance = Random(9)
    with made_up_time(date(YEAR, *BEGINS["county"]), chance) as clock:
        county = begin(OFFICES["county"], clock, chance, out, PASSWORD)
        clock.go_to(date(YEAR, *BEGINS["town"]))
        town = begin(replace(OFFICES["town"], parent=county.congress.code), clock, chance, out, PASSWORD)
        play(town, until="cycle.meeting")
        previous.hold_on_paper(town, town.plan.meetings.earliest("starts_at"))
        play(town, until="cycle.meeting")
        release_own_return(town)
        take_in_returns(county)
        _take_in_files(county, out)
        counting = OfficeReturn.objects.filter(replaced_at=None)
        assert set(counting.values_list("way", flat=True)) == {"file", "typed", "released"}
        returns = {row.sender.name: row.contents_json for row in counting}
        return {"returns": returns, "now": a_night_passes(clock)}


def _play_to_measures(world):
    ballots.RARE = 0.15  # how often a ballot bears a comment
    play(world, until="report.draft")
    previous._import_reports(world)
    play(world, until="cycle.meeting")
    about = world.plan.assessments.order_by("order", "pk")[1]
    read = [put_back_opinion(opinion=opinion, by=world.organiser) for opinion in released().filter(assessment=about)]
    release_opinions(assessment=about, opinions=read, by=world.organiser, with_wordings=True)
    while not _next(world, "").step.startswith(("rectification.", "cycle.archive")):
        play(world, most=1)
    print_papers(world, world.plan, entries(world.plan), "feedback_letter")
    _write_measures(world)
    world.clock.go_to(world.clock.today + timedelta(days=3))


def _write_measures(world):
    by, days = world.organiser, cycle(DAYS_FOR_MEASURES)
    for about in world.plan.assessments.order_by("order", "pk"):
        for raised in account_of(about).undecided:
            problem = texts.AS_A_PROBLEM.get(raised.problem, raised.problem)
            add_item(assessment=about, problem=problem, raised=raised.origin, by=by)
        for item, allowed in zip(about.items.filter(state="open"), days, strict=False):
            due_on = world.clock.today + timedelta(days=allowed) if allowed else None
            measure = {"measure": "列出清单，逐月落实。", "responsible": about.subject.name, "due_on": due_on}
            plan_item(item=item, lock_version=item.lock_version, by=by, **measure)
    report_progress(item=Item.objects.latest("pk"), text="已召开一次碰头会，明确分工。", by=by)


def _stored(clock):
    now, items = a_night_passes(clock), list(Item.objects.all())
    assert all(item.is_measured for item in items)
    known = {
        "measures": {item.pk: [item.measure, item.due_on and item.due_on.isoformat()] for item in items},
        "past_due": [item.pk for item in items if item.due_on and item.due_on < clock.today],
        "title_alone": list(released().filter(shows_wording=False).exclude(topic=None).values_list("pk", flat=True)),
        "with_wording": list(released().filter(shows_wording=True).values_list("pk", flat=True)),
        "hall_remarks": dict(Remark.objects.values_list("pk", "text")),
        "ballot_comments": dict(VoterRemark.objects.values_list("pk", "text")),
        "letters": list(KeptCopy.objects.filter(kind="feedback_letter").values_list("pk", flat=True)),
        "originals": {kept.pk: sha256(kept.file.read()).hexdigest() for kept in ReportOriginal.objects.all()},
    }
    assert all(known.values()), [name for name, rows in known.items() if not rows]
    return known | {"waiting": list(waiting().values_list("pk", flat=True)), "now": now}


def _take_in_files(county, out):
    """By the pages, which keep each file."""
    numbers, by = (16, 17), county.organiser
    list_offices(congress=county.congress, names=[made_up.town_name(number) for number in numbers], by=by)
    own = add_deputy(congress=county.congress, name=made_up.deputy_names(numbers[0])[0], level="county", by=by)
    files = [out / f"{made_up.town_name(number)}.xlsx" for number in numbers]
    for number, file in zip(numbers, files, strict=True):
        file.write_bytes(made_up.return_file(number, YEAR))
    User.objects.update(must_change_password=False, password_changed_at=county.clock.now)
    clerk = sign_in(by)
    story.take_in(clerk, files)
    mistyped = OfficeReturn.objects.latest("pk").contents
    files[1].write_bytes(made_up.filled_workbook(replace(mistyped, problems_solved=11)))
    story.take_in(clerk, files[1:])
    assert OfficeReturn.objects.exclude(replaced_at=None).count() == 1
    first = OfficeReturn.objects.get(sender__name__startswith=made_up.town_name(numbers[0]))
    confirm_deputies(congress=county.congress, answers={(first.pk, 0): own.pk}, by=by)
    assert clerk.get(reverse("returns_summary")).status_code == 200


if __name__ == "__main__":
    call_command("migrate", verbosity=0)
    setup_test_environment()  # answers carry their context
    plain = settings.STORAGES | {"staticfiles": {"BACKEND": "django.contrib.staticfiles.storage.StaticFilesStorage"}}
    writers = (running_measures, sealed_measures, county_returns, vote_left_open)
    with TemporaryDirectory() as scratch, override_settings(STORAGES=plain):
        known = {writer.__name__: writer for writer in writers}[sys.argv[1]]
        sys.stdout.write(json.dumps(known(Path(scratch)), ensure_ascii=False, indent=1))
