"""What the minutes say of a meeting that was counted by hand, where its recorded tally knows best."""

from dataclasses import replace
from typing import Any

from documents.statements.speeches import leader_commented
from evaluation.cycle.meeting.count.recorded_words import announcement_words, recorded_words
from evaluation.cycle.meeting.models import Meeting, RecordedTally
from evaluation.cycle.meeting.proceedings.course import has_leaders_turn
from evaluation.cycle.meeting.proceedings.paper_facts import with_post
from evaluation.cycle.meeting.proceedings.spelling import respelling
from evaluation.cycle.meeting.queries import agenda_of, done_steps
from evaluation.cycle.meeting.recorded import AS_RECORDED
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.facts import deputy_row
from evaluation.cycle.plan.states import SubjectKind


def as_recorded(minutes: dict[str, Any], tally: RecordedTally) -> dict[str, Any]:
    """`minutes`: the fields as the run sheet and the list give them. A list that contradicts the sheet names nobody."""
    agrees = (minutes["due"], len(minutes["present"])) == (tally.due, tally.present)
    plan = tally.meeting.plan
    # projects are often voted on without any report, so the sheet does not show that one was heard
    unheard = minutes["listed"] if plan.subjects == SubjectKind.MATTER and _is_vote_alone(plan) else ()
    spoke = {*(() if unheard else minutes["listed"]), *(row.name for row in minutes["reporting"])}
    rows = (deputy_row(item.assessment) for item in agenda_of(tally.meeting))
    on_agenda = tuple(row for row in rows if row.name in spoke)
    return minutes | {
        **({} if agrees else dict.fromkeys(("present", "on_leave", "absent"), ())),
        **{name: getattr(tally, name) for name in ("due", "issued", "returned", "valid", "invalid")},
        "present_on_sheet": tally.present,
        "reporting": (*on_agenda, *(row for row in minutes["reporting"] if row not in on_agenda)),
        "listed": unheard,
        "written": tuple(replace(row, reason="") if row.reason == AS_RECORDED else row for row in minutes["written"]),
        **_leader_as_stated(minutes, tally.meeting),
        "recorded": recorded_words(tally),
        "announcement": announcement_words(tally),
    }


def _leader_as_stated(minutes: dict[str, Any], meeting: Meeting) -> dict[str, Any]:
    """Without a run sheet, the leader whom the office named is taken to have spoken."""
    if meeting.adds_to_id or done_steps(meeting):
        return {}
    leader = with_post(meeting, respelling(meeting)(meeting.commenting_leader)) if has_leaders_turn(meeting) else ""
    stated = (leader_commented(leader, decides=minutes["round"].decides),) if leader else ()
    return {"leaders": minutes["leaders"] or stated}


def _is_vote_alone(plan: Plan) -> bool:
    return plan.is_single_meeting and not plan.rates_again
