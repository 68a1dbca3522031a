"""Fills one data folder with release 0.3.0. `tests/upgrade/make.py` runs it there: it imports that release's code.

Prints what a test must know and the database does not keep. What the release before could store too is written by
that one's script.
"""

# ruff: noqa: E402, S311 - models are imported after django.setup(); chance draws people, never a secret
import json
import runpy
import sys
from contextlib import suppress
from dataclasses import replace
from datetime import date
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from types import SimpleNamespace

earlier = SimpleNamespace(**runpy.run_path(str(Path(__file__).parents[1] / "bc00de12/write.py")))

from django.conf import settings
from django.core.management import call_command
from django.test import override_settings
from tests.evaluation.ballots.counted import add_vote, hold_with, record

from documents.errors import Refusal
from documents.papers import NAMES
from documents.templates import default_file
from evaluation.archive.actions import file_papers, seal_bundle, take_template
from evaluation.archive.actions.final_versions import upload_final
from evaluation.archive.letters import draft_of
from evaluation.archive.outgoing import find_paper
from evaluation.opinion.actions import gather_topic, make_poster, post_opinion, set_aside_opinion
from evaluation.result.actions import raise_objection
from evaluation.result.models import Result
from evaluation.roster.models import User
from evaluation.roster.queries import system_membership
from tests.people import sign_in
from workflows.jobs.run import run_due
from workflows.management.commands.demo import PASSWORD
from workflows.rehearsal import incidents
from workflows.rehearsal.clock import made_up_time
from workflows.rehearsal.play import play
from workflows.rehearsal.world import OFFICES
from workflows.rehearsal.year import BEGINS, begin

YEAR = 2026
vote_left_open = earlier.vote_left_open
POSTED = {
    "grouped": "村口的路灯坏了半年，一直没有人修。",
    "unread": "我是三组的王样例，电话13900000000，请代表给我回个话。",
    "set_aside": "无抵押贷款，当天放款。",
}


def sealed_year(out):
    """A town's year, sealed and not reported upward, as that of the release before, with a final version."""
    chance = Random(2)
    with made_up_time(date(YEAR, *BEGINS["town"]), chance) as clock:
        world = begin(OFFICES["town"], clock, chance, out, PASSWORD)
        play(world, until="cycle.meeting")
        meeting = world.plan.meetings.earliest("starts_at")
        clock.go_to(meeting.starts_at.date())
        earlier.HarshHall(world, meeting).run()
        poor = Result.objects.get(assessment=meeting.deputies.earliest("order").assessment)
        play(world, until="outcome.acknowledge")
        poor.refresh_from_db()
        raise_objection(result=poor, text="请复核不满意票的张数。", by=world.as_deputy(poor.assessment))
        play(world, until="rectification.carry_out")
        earlier.leave_items_open(world)
        incidents.sign_with_a_change(world)
        earlier.a_night_passes(clock)
        run_due()
        file_papers(plan=world.plan, by=world.organiser, pdf=False)
        seal_bundle(plan=world.plan, by=world.organiser, cut_off=True)
        for kind in NAMES:
            own = {"file_name": "本单位模板.docx", "data": default_file(kind)}
            with suppress(Refusal):  # not every paper takes one
                take_template(congress=world.congress, kind=kind, by=world.organiser, **own)
        poor.refresh_from_db()
        return {"now": earlier.a_night_passes(clock), "poor": {"assessment": poor.assessment_id, "grade": poor.grade}}


def meetings(out):
    """A county's review with a second rating and issued letters, a single meeting with a final version and a joint
    count of three groups; and a town that is collecting opinions.
    """
    chance = Random(4)
    with made_up_time(date(YEAR, *BEGINS["departments"]), chance) as clock:
        county = begin(OFFICES["departments"], clock, chance, out, PASSWORD)
        play(county, until="review.archive")
        town = _collecting(clock, chance, out)
        User.objects.update(must_change_password=False, password_changed_at=clock.now)
        clerk = sign_in(county.organiser)
        single = hold_with(clerk, "", 2, rule="majority")
        record(clerk, single, 28, (20, 5, 3), (4, 7, 17))
        key = f"result_sheet-{single.code}"
        files = [draft_of(county.congress, single.plan, find_paper(county.congress, single.plan, key))]
        upload_final(congress=county.congress, plan=single.plan, key=key, files=files, by=county.organiser)
        joint = hold_with(clerk, "weighted_groups", 12, voters=25, title="代表履职评分会")
        deputies, public = (add_vote(clerk, joint, group=group, voters=60) for group in ("人大代表", "群众"))
        record(clerk, joint, 25, *[(25 * 80,)] * 12)
        record(clerk, deputies, 50, *((50 * mean,) for mean in range(96, 84, -1)))
        record(clerk, public, 9, *((9 * mean,) for mean in range(60, 72)))
        assert Result.objects.filter(assessment__plan=joint.plan).count() == 12
        known = {"review": county.plan.code, "single": single.code, "joint": joint.code, "opinions": town}
        return known | {"now": earlier.a_night_passes(clock)}


def _collecting(clock, chance, out):
    """Three opinions come by the poster. The office groups one, sets one aside, and has not looked at the third."""
    clock.go_to(date(YEAR, *BEGINS["town"]))
    world = begin(replace(OFFICES["town"], rules={"channels": ["visit", "web"]}), clock, chance, out, PASSWORD)
    play(world, until="cycle.opinions")
    assessment, by = world.plan.assessments.earliest("order"), world.organiser
    poster, nobody = make_poster(plan=world.plan, assessment=assessment, by=by), system_membership(world.congress)
    posted = {
        name: post_opinion(poster=poster, assessment=assessment, text=text, by=nobody).opinion
        for name, text in POSTED.items()
    }
    gather_topic(assessment=assessment, title="路灯损坏", opinions=[posted["grouped"]], by=by)
    set_aside_opinion(opinion=posted["set_aside"], reason="广告", by=by)
    return {name: opinion.pk for name, opinion in posted.items()}


if __name__ == "__main__":
    call_command("migrate", verbosity=0)
    plain = settings.STORAGES | {"staticfiles": {"BACKEND": "django.contrib.staticfiles.storage.StaticFilesStorage"}}
    with (
        TemporaryDirectory() as scratch,
        override_settings(ALLOWED_HOSTS=["testserver", *settings.ALLOWED_HOSTS], STORAGES=plain),
    ):
        known = {writer.__name__: writer for writer in (sealed_year, meetings, vote_left_open)}[sys.argv[1]]
        sys.stdout.write(json.dumps(known(Path(scratch)), ensure_ascii=False, indent=1))
