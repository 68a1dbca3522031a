"""The mishaps that are dealt with at the clerk's desk, each by the actions that the pages use."""

import io
from datetime import date, timedelta
from typing import TYPE_CHECKING

from PIL import Image, ImageDraw

from documents.finals.sample import with_sentence_added
from evaluation.base.core.forms.scans import ScannedFile
from evaluation.base.core.recording import recording
from evaluation.base.roster.actions.mandates import end_mandate
from evaluation.cycle.archive.actions.final_versions import upload_final
from evaluation.cycle.archive.catalogue import entries
from evaluation.cycle.archive.letters.issuing import draft_of
from evaluation.cycle.meeting.actions.change import change_meeting, correct_name, set_delivery, settle_changes
from evaluation.cycle.meeting.queries import agenda_of
from evaluation.cycle.plan.states import Delivery
from evaluation.cycle.report.actions import submit_report
from evaluation.cycle.result.actions import raise_objection
from workflows.rehearsal import texts
from workflows.rehearsal.mishaps import Mishap, mandate_of

if TYPE_CHECKING:
    from evaluation.base.roster.models import Membership
    from evaluation.cycle.meeting.models import AgendaItem, Meeting
    from evaluation.cycle.plan.models import Assessment
    from workflows.rehearsal.world import World

RESIGNATION = "辞去代表职务"
WHY_WRITTEN = "因病住院"
OTHER_PLACE = "文化馆二楼会议室"
ADDED_SENTENCE = "各位代表要珍惜评议成果，进一步密切同人民群众的联系。"
SIGNED_KINDS = ("meeting_summary", "presidium_report")


def scan(name: str) -> ScannedFile:
    """A made-up photo of a sheet: grey bars in place of its lines."""
    sheet, saved = Image.new("L", (420, 594), "white"), io.BytesIO()
    for top in range(80, 520, 28):
        ImageDraw.Draw(sheet).rectangle((50, top, 370, top + 8), fill="gray")
    sheet.save(saved, "JPEG")
    return ScannedFile(f"{name}.jpg", saved.getvalue())


def _next_morning(world: World, paper: str) -> Membership:
    """A sheet comes in today, and the clerk enters it tomorrow."""
    came_on = world.clock.today
    world.clock.go_to(came_on + timedelta(days=1))
    return recording(world.organiser, on=came_on, scans=[scan(paper)])


def report_on_paper(world: World, assessment: Assessment) -> None:
    submit_report(report=assessment.report, on_paper=True, by=_next_morning(world, "述职报告"))
    world.mishaps.note(Mishap.PAPER_REPORT, assessment.subject.plain_name)


def object_on_paper(world: World, assessment: Assessment) -> None:
    raise_objection(result=assessment.result, text=texts.OBJECTION, by=_next_morning(world, "异议书"))
    world.mishaps.note(Mishap.PAPER_OBJECTION, assessment.subject.plain_name)


def before_meeting(world: World, meeting: Meeting) -> None:
    """The agenda is set, and no ballot is printed yet."""
    by, mishaps = world.organiser, world.mishaps
    if leaving := _on_agenda(world, meeting, Mishap.RESIGNED):
        end_mandate(mandate=mandate_of(leaving.assessment), ended_on=world.clock.today, reason=RESIGNATION, by=by)
        mishaps.note(Mishap.RESIGNED, leaving.subject.plain_name)
    if ill := _on_agenda(world, meeting, Mishap.WRITTEN):
        set_delivery(agenda_item=ill, delivery=Delivery.WRITTEN, reason=WHY_WRITTEN, by=by)
        mishaps.note(Mishap.WRITTEN, ill.subject.plain_name)
    if mishaps.meets_round(Mishap.MOVED, meeting.group_id):
        later = meeting.starts_at + timedelta(days=mishaps.chance.randint(2, 4))
        change_meeting(meeting=meeting, starts_at=later, place=OTHER_PLACE, by=by)
        mishaps.note(Mishap.MOVED)
    if meeting.changes.filter(settled_at=None).exists():
        settle_changes(meeting=meeting, by=by)


def after_meeting(world: World, meeting: Meeting) -> None:
    """The results are signed, and the minutes are not filed yet."""
    if misspelt := _on_agenda(world, meeting, Mishap.NAME_CORRECTED):
        was, now = misspelt.subject.plain_name, world.mishaps.new_spelling
        listed = meeting.attendees.filter(deputy=misspelt.deputy).first()
        as_listed = listed.name if listed else misspelt.subject.name
        correct_name(meeting=meeting, was=as_listed, now=now, by=world.organiser)
        world.mishaps.note(Mishap.NAME_CORRECTED, now, was=was)


def _on_agenda(world: World, meeting: Meeting, mishap: Mishap) -> AgendaItem | None:
    met = world.mishaps.deputies.get(mishap)
    return agenda_of(meeting).filter(assessment=met).first() if met else None


def sign_with_a_change(world: World) -> None:
    """A leader adds one sentence to a draft in Word, and the clerk uploads what was signed."""
    entry = world.mishaps.chance.choice([entry for entry in entries(world.plan) if entry.kind in SIGNED_KINDS])
    name, draft = draft_of(world.congress, world.plan, entry)
    files = [(name, with_sentence_added(draft, ADDED_SENTENCE, after=texts.is_prose))]
    upload_final(congress=world.congress, plan=world.plan, key=entry.key, files=files, by=world.organiser)
    world.mishaps.note(Mishap.FINAL_VERSION)


def next_spring(world: World) -> date:
    """When the measures that outlast the year are due."""
    return date(world.plan.year + 1, 3, 15)
