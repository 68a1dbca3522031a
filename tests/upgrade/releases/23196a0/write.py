"""Fills one data folder with release 23196a0. `tests/upgrade/make.py` runs it there: it imports that release's code.

Prints what a test must know and the database does not keep: the moment, cards, look-up codes, the books as published.
"""

# ruff: noqa: E402, S311 - models are imported after django.setup(); chance draws people, never a secret
import json
import sys
from contextlib import suppress
from datetime import date, timedelta
from io import BytesIO
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory

import django
from PIL import Image

django.setup()

from django.core.files.base import ContentFile
from django.core.management import call_command
from django.utils import timezone

from documents.papers import NAMES
from documents.templates import default
from evaluation.archive.actions import ask_for_papers, take_template
from evaluation.meeting.actions import Invitee, invite_attendees
from evaluation.opinion.actions import make_poster, post_opinion, say_settled
from evaluation.plan.actions import amend_plan, copy_plan, defer_assessment
from evaluation.rectification import actions as rectification
from evaluation.rectification.models import Item
from evaluation.result.actions import raise_objection
from evaluation.roster.actions import change_password, make_personal_link
from evaluation.roster.queries import system_membership
from voting.actions.void_session import void_session
from voting.models import Session
from voting.queries.results import book_bytes, totals_bytes
from voting.states import SIGNED
from workflows.errands.run import run_due
from workflows.management.commands.demo import PASSWORD
from workflows.rehearsal import world
from workflows.rehearsal.clock import made_up_time
from workflows.rehearsal.meeting_day import Hall
from workflows.rehearsal.play import play
from workflows.rehearsal.year import begin

YEAR = 2026
REPORTING = 2  # deputies in each office
proposed = world._chosen


def few(here, plan):
    everybody = proposed(here, plan)
    here.left_out = ["其余代表另行安排"]
    return [mandate for mandate in everybody if mandate.group_id == everybody[0].group_id][:REPORTING]


world._chosen = few


def years(out):
    """Six offices, each at another point of its year."""
    known = {}
    for fill in (finished, sealed, certified, printed, rectifying, drafting):
        scheme = "county" if fill in {sealed, certified, printed} else "town"
        with made_up_time(date(YEAR, *((8, 1) if scheme == "county" else (11, 2))), Random(1)) as clock:
            known |= fill(office(fill.__name__, scheme, clock, out)) or {}
    votes = Session.objects.filter(state__in=SIGNED)
    books = {vote.code: [book_bytes(vote).decode(), totals_bytes(vote).decode()] for vote in votes}
    return known | {"password": PASSWORD, "books": books}


def office(code, scheme, clock, out):
    name = f"示例{'县人大常委会' if scheme == 'county' else '镇人大'}（{code}）"
    here = begin(world.Office(scheme, code, name, scheme), clock, Random(code), out, PASSWORD)
    change_password(user=here.organiser.user, password=PASSWORD, by=here.organiser)
    return here


def finished(here):
    play(here)
    copy_plan(plan=here.plan, year=YEAR + 1, by=here.organiser)


def sealed(here):
    """Not reported upward. Every paper has a template of the office's own."""
    play(here, until="cycle.report_upward")
    for kind in NAMES:
        data = default(kind)
        take_template(congress=here.congress, kind=kind, file_name="本单位模板.docx", data=data, by=here.organiser)


def certified(here):
    """The first round was void; the second is signed and not announced yet."""
    hall = hall_of(here)
    hall.halt_at, hall.after = "certify_vote", False
    hall.run()
    chief = hall._officer(hall.keys[0])
    void_session(session=hall.session, by=chief, second=hall.keys[1].second, reason="发错了测评票")
    hall.meeting.refresh_from_db()
    hall._arrive = lambda: None
    hall._agree()
    hall._agree, hall.after = lambda: None, True
    hall.run()


def printed(here):
    """The slips lie ready. A guest and a secretary are invited, and the papers are asked for."""
    hall = hall_of(here)
    guests = [Invitee("来宾甲", "guest"), Invitee("记录员乙", "staff")]
    invite_attendees(meeting=hall.meeting, people=guests, by=here.organiser)
    hall._arrive()
    hall._agree()
    ask_for_papers(plan=here.plan, by=here.organiser)


def rectifying(here):
    """An answered objection; items signed off, returned and overdue."""
    play(here, until="outcome.acknowledge")
    first = here.plan.assessments.earliest("order")
    deputy, reviewer = here.as_deputy(first), here.as_reviewer(first)
    raise_objection(result=first.result, text="请复核票数。", by=deputy)
    play(here, until="rectification.carry_out")
    for problem in ("走访不够经常。" * 12, "建议跟踪不够。"):
        item = rectification.add_item(assessment=first, source="self", problem=problem, by=deputy)
        plan = {"measure": "每月一次。", "responsible": "本人", "due_on": here.clock.today + timedelta(days=2)}
        rectification.plan_item(item=item, edition=item.edition, by=deputy, **plan)
    photo = BytesIO()
    Image.new("RGB", (64, 48), "gray").save(photo, "PNG")
    closed, returned, *_ = Item.objects.filter(assessment=first).order_by("pk")
    for item in (closed, returned):
        evidence = ContentFile(photo.getvalue(), "现场照片.png")
        rectification.report_progress(item=item, text="已开碰头会。", by=deputy, evidence=evidence)
        rectification.hand_in_item(item=item, text="措施已经落实。", by=deputy)
    rectification.sign_off_item(item=closed, by=reviewer)
    rectification.reopen_item(item=closed, reason="销号有误。", by=reviewer)
    rectification.hand_in_item(item=closed, text="已补做。", by=deputy)
    rectification.sign_off_item(item=closed, by=reviewer)
    rectification.return_item(item=returned, remarks="请附走访记录。", by=reviewer)
    here.clock.go_to(here.clock.today + timedelta(days=12))
    run_due()
    return {"now": here.clock.now.isoformat()}


def drafting(here):
    """An amended plan, one report handed in, a card, anonymous opinions, reminders."""
    plan, by, system = here.plan, here.organiser, system_membership(here.congress)
    changed = {"channels": {"value": ["visit", "web"], "source": "local", "basis": "主席团决定"}}
    changed["word_limit"] = {"value": 3000, "source": "local", "basis": ""}
    amend_plan(plan=plan, edition=plan.edition, reason="增加网上征求意见。", parameters=changed, by=by)
    plan.refresh_from_db()
    play(here, most=1)
    first, second = plan.assessments.order_by("order")
    defer_assessment(assessment=second, reason="住院", by=by)
    deputy, valid = here.as_deputy(first).user, timezone.now() + timedelta(days=3650)
    _link, card = make_personal_link(user=deputy, congress=here.congress, expires_at=valid, by=by)
    poster = make_poster(plan=plan, by=by)
    said = post_opinion(poster=poster, assessment=first, text="村口的路灯坏了很久。", by=system)
    say_settled(code=said.private_code, settled=False, note="还没修好", by=system)
    post_opinion(poster=poster, assessment=first, text="http://a.example http://b.example http://c.example", by=system)
    here.clock.go_to(date(YEAR, 11, 23))
    return {"card": [deputy.username, card], "look_up": said.private_code}


def vote_left_open(out):
    """A county's committee is voting: ballots are in the box."""
    with made_up_time(date(YEAR, 8, 1), Random(1)) as clock:
        hall = hall_of(office("voting", "county", clock, out))
        hall.halt_at = "end"
        hall.run()
        return {"now": clock.now.isoformat(), "vote": hall.session.code, "title": hall.session.title}


def hall_of(here):
    play(here, until="cycle.meeting")
    meeting = here.plan.meetings.get()
    here.clock.go_to(timezone.localdate(meeting.starts_at))
    return HaltedHall(here, meeting)


class Halt(Exception):  # noqa: N818 - no error
    pass


class HaltedHall(Hall):
    halt_at, after = "", False

    def run(self):
        with suppress(Halt):
            super().run()

    def _two(self, act):
        if act.__name__ != self.halt_at or self.after:
            super()._two(act)
        if act.__name__ == self.halt_at:
            raise Halt

    def _open(self):
        super()._open()
        if self.halt_at == "end":
            raise Halt


if __name__ == "__main__":
    call_command("migrate", verbosity=0)
    with TemporaryDirectory() as scratch:
        known = {writer.__name__: writer for writer in (years, vote_left_open)}[sys.argv[1]]
        sys.stdout.write(json.dumps(known(Path(scratch)), ensure_ascii=False, indent=1))
