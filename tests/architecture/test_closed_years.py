"""A year that is cancelled, sealed or finished changes no more: neither by an action nor by a request.

Every action and every address of the stages is tried, so that a new one is covered by itself. An action that takes
something of a new name gets it from `given`.
"""

import importlib
import inspect
from annotationlib import Format
from collections.abc import Callable, Iterator
from contextlib import suppress
from copy import copy
from datetime import date
from typing import Any

import pytest
from django.apps import apps
from django.db import connection, transaction
from django.urls import reverse
from django.utils import timezone

from documents.errors import Refusal
from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.meeting.actions.attendees import SheetRow
from evaluation.cycle.meeting.actions.vote import AgreedOfficer
from evaluation.cycle.meeting.actions.vote_steps import OfficerPin
from evaluation.cycle.meeting.attendees.invitees import Invitee
from evaluation.cycle.meeting.models import AgendaItem, Attendee, Meeting, Remark
from evaluation.cycle.opinion.actions.arranging import Placing
from evaluation.cycle.opinion.actions.collecting import Heard
from evaluation.cycle.opinion.actions.importing import OpinionRow
from evaluation.cycle.opinion.actions.posters import make_poster, post_opinion
from evaluation.cycle.opinion.states import Nature
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.report.actions import save_draft, submit_report
from evaluation.cycle.report.models import ReportBatch
from tests.actions import actions_in
from tests.architecture.test_permissions import COLUMNS, _poll, _post, browser_of, table_of
from tests.factories import make_assessment, make_plan, make_result, open_report
from tests.people import People
from tests.walker.walker import writes
from voting.states import Role

pytestmark = pytest.mark.sweep
STAGES = ("plan", "report", "opinion", "meeting", "result", "rectification", "archive")
OF_THE_CONGRESS = {"HostWords", "OwnTopic", "OwnTemplate"}
CLOSED = (PlanState.CANCELLED, PlanState.SEALED, PlanState.FINISHED)
# what may still come, and why. An address is named like its action
AFTERWARDS = {
    "create_plan": "another year begins",
    "copy_plan": "another year begins",
    "create_meeting_plan": "another meeting begins",
    "report_upward": "a sealed year may be reported upward",
    "correct_upward": "so that record may be corrected; a new file is a supplement",
    "choose_addressee": "the report upward of a sealed year needs its addressee",
    "choose_names_upward": "and it needs the choice of whom it names",
    "withdraw_supplement": "a supplement may have been sealed by mistake",
    "restore_plan": "a plan may have been cancelled by mistake",
    "finish_plan": "the report upward ends a sealed year",
    "carry_over_items": "what was left open goes on to the next year",
    "file_paper": "a correction needs the papers that came late",
    "file_papers": "a correction needs the papers that came late",
    "correct_bundle": "a correction stands beside what was sealed",
    "destroy_material": "papers are destroyed when their time is over",
    "tie_names": "whose report it was is known only once there is a roster; no paper changes",
    "untie_name": "such a tie may be a mistake",
    "store_kit": "a file to download, no record",
    "letter": "the report upward of a sealed year is a letter",
    "prepare_letter": "the report upward of a sealed year is a letter",
    "issue_letter": "the report upward of a sealed year is a letter",
    "withdraw_letter": "the report upward of a sealed year is a letter",
    "accept_outdated": "a paper that was sent may prove outdated after sealing; the bundle stays",
    "correct_copy": "or it is corrected, beside the bundle",
    "take_back_acceptance": "so that decision may be taken back",
    "give_out": "a commendation may go out after sealing; its copy waits for a supplement",
    "take_back_giving": "so that record may be taken back",
    "file_supplement": "a supplement stands beside what was sealed",
    "final_version": "after sealing an upload is a supplement",
    "upload_final": "after sealing an upload is a supplement",
    "cite_passage": "the report upward of a sealed year quotes the deputies' reports",
    "remove_citation": "that passage may be the wrong one",
    "add_original": "after sealing a report's file is a supplement",
    "remove_original": "that file may be the wrong one",
    "store_final": "after sealing an upload is a supplement",
    "take_template": "the wording of papers is the congress's and no year's",
    "give_up_template": "the wording of papers is the congress's and no year's",
}
# open rectification outlives a year that is sealed or finished; tests/workflows/test_outliving.py has its limits
OUTLIVES = {
    "add_item", "plan_item", "suggest_item", "report_progress", "hand_in_item", "return_item", "sign_off_item",
    "end_item", "escalate_item", "close_list", "confirm_resolved", "talks",
    "decide_problem", "take_back_decision", "approve_item", "take_back_approval", "unlist_item",
    "finish_item", "confirm_item", "unconfirmed_sheet",
    "accept_dispute", "decide_problems", "rule_on_disputes", "uphold_item", "take_back_ruling",
    "correct_item", "delete_item", "correct_talk", "delete_talk", "take_back_publication",
    "matters_sheet", "measures_sheet", "progress_sheet", "telling_sheet", "second_report", "waive_second_report",
    # so does the deputy's word on a result, and the correction of a tally; the bundle stays as it is
    "feed_back", "announce_results", "acknowledge_result", "raise_objection", "answer_objection", "record_reply",
    "take_back_acknowledgement", "take_back_objection", "take_back_feedback", "correct_tally",
    # and so do the steps that the office added; tests/workflows/test_own_steps.py has the limits
    "own_step",
    # and so does an opinion that was not released; tests/evaluation/cycle/opinion/test_outstanding.py has the limits
    "refer_opinion", "set_aside_opinion", "put_back_opinion",
}  # fmt: skip


def actions_of(stage: str) -> Iterator[tuple[str, Callable[..., object]]]:
    """The public functions of the stage's actions that take `by=`."""
    for name, function in sorted(actions_in(f"evaluation.cycle.{stage}.actions").items()):
        if name not in AFTERWARDS:
            yield name, function


def rows_of_the_year() -> dict[str, list[Any]]:
    models = [model for stage in (*STAGES, "cases") for model in apps.get_app_config(stage).get_models()]
    tables = [model._meta.db_table for model in models if model.__name__ not in OF_THE_CONGRESS]
    with connection.cursor() as cursor:  # read after every attempt: the ORM would take ten times as long
        return {table: cursor.execute(f'SELECT * FROM "{table}" ORDER BY 1').fetchall() for table in tables}  # noqa: S608 - our own names


def given(people: People) -> dict[str, Any]:
    """A year with a row of every kind, and what actions are told besides, by the names of their arguments."""
    plan = make_plan(people.town, channels=["visit", "web"])
    about = make_assessment(plan, people.deputy_mandate)
    other = make_assessment(plan, people.other_mandate)
    report = open_report(assessment=about, by=people.insider)
    report = submit_report(
        report=save_draft(report=report, text="初稿", lock_version=0, by=people.deputy), by=people.deputy
    )
    poster = make_poster(plan=plan, assessment=about, by=people.insider)
    posted = post_opinion(poster=poster, assessment=about, text="路灯坏了", by=system_membership(people.town))
    meeting = Meeting.objects.create(plan=plan, group=people.first_group, title="述职评议会", starts_at=timezone.now())
    place = AgendaItem.objects.create(meeting=meeting, assessment=about, order=1)
    held = Meeting.objects.create(plan=plan, title="述职评议会", starts_at=timezone.now(), state="closed")
    minutes = AgendaItem.objects.create(meeting=held, assessment=other, order=1)
    attendee = Attendee.objects.create(meeting=meeting, name="卢采风", votes=True, order=1)
    result = make_result(about, ("优秀", 28), state="fed_back", notified_at=timezone.now())
    item = Item.objects.create(assessment=about, problem="走访偏少", source="opinion", state="under_way")
    form = plan.copies_kept.create(key="x", kind="name_cards", is_form=True, lines=[], by=people.insider)
    key, day = OfficerPin(1, "271828"), date(2026, 11, 8)
    return {
        "congress": people.town,
        "membership": people.colleague,
        "successor": people.other_leader.user,
        "plan": plan,
        "assessment": about,
        "report": report,
        "poster": poster,
        "opinion": posted.opinion,
        "meeting": meeting,
        "agenda_item": place,
        "attendee": attendee,
        "other": attendee,
        "result": result,
        "copy": form,
        "item": item,
        "raised": item,
        "dispute": item.disputes.create(opinion=posted.opinion),
        "decision": about.problem_decisions.create(problem="y", outcome="not_taken_up", by=people.insider),
        "speech": minutes.meeting.speeches.create(kind="leadership", text="抓好整改。"),
        "remark": Remark.objects.create(agenda_item=minutes, kind="question", text="路灯？", by=people.insider),
        "assessments": [about],
        "subjects": [other],
        "opinions": [posted.opinion],
        "code": posted.private_code,
        "mandate": people.leader_mandate,
        "mandates": [people.leader_mandate],
        "reviewer": people.insider,
        "first": key,
        "second": key,
        "people": [],
        "rows": [],
        "parameters": {"objection_days": {"value": 9}},
        "name": "x",
        "day": day,
        "lock_version": 0,
        "year": 2027,
        "reason": "x",
        "remarks": "x",
        "text": "x",
        "title": "x",
        "answer": "x",
        "problem": "x",
        "proposal": "x",
        "measure": "x",
        "responsible": "x",
        "source": "question",
        "channel": "visit",
        "kind": "question",
        "step": "sign_in",
        "address": "http://10.0.0.2",
        "due_on": date(2027, 1, 8),
        "heard_on": day,
        "starts_at": timezone.now(),
        "resolved": True,
        "votes": False,
        "same": True,
        "data": b"x",
        "file_name": "x.docx",
        "key": "mobilisation",
        "on_paper": {"drafting": day},
        "delivery": "written",
        "was": "卢采风",
        "now": "卢采枫",
        "content_items": ["x"],
        "schedule": {},
        "body": "x",
        "decided_on": day,
        "mine": "x",
        "chosen": "x",
        "names": [("县水利局", "")],
        "quote": "x",
        "files": [("x.docx", b"x")],
        "batch": ReportBatch.objects.create(plan=plan, by=people.insider),
        "opening": None,
        "page": 1,
        "place": "x",
        "words": {},
        "paper": None,
        "passed_on": [],
        "problems": [],
        "placings": [],
        "heard": [Heard("visit", timezone.localdate(), "路灯不亮")],
        "is_done": True,
        "officer": 1,
        "texts": {},
    }


def told(stage: str, name: str, action: Callable[..., object], known: dict[str, Any]) -> dict[str, Any]:
    """What this action needs, out of all that is known: copies, as an action may delete a row and is then undone."""
    parameters = [
        p
        for p in inspect.signature(action, annotation_format=Format.STRING).parameters.values()
        if p.kind is not p.VAR_KEYWORD
    ]
    facts = {p.name: copy(known[p.name]) for p in parameters if p.name != "by" and p.default is p.empty}
    fitting: dict[str, dict[str, Any]] = {
        "withdraw_final": {"plan": known["plan"]},
        "amend_plan": {"parameters": known["parameters"]},
        "agree_scrutineers": {"people": [AgreedOfficer(known["attendee"], Role.CHIEF, "271828", no_relative=True)]},
        "invite_attendees": {"people": [Invitee("来宾")]},
        "type_in_sheet": {"rows": [SheetRow("卢采风")]},
        "unmark_passage": {"remark": 0},
        "remove_remark": {"remark": 0} if stage == "report" else {},
        "add_topic_words": {"words": "渔港"},
        "add_opinion_about_nobody": {"heard": known["heard"][0]},
        "arrange_opinions": {"placings": [Placing([known["opinion"].pk], Nature.PROBLEM, "路灯")]},
        "import_opinions": {"rows": [OpinionRow(2, "唐小溪", "visit", date(2026, 11, 8), "路灯坏了")]},
    }
    return facts | fitting.get(name, {}) if stage else facts


def changed_by(people: People, known: dict[str, Any]) -> set[str]:
    """The actions that change the year, tried as the office, the deputy and the product itself."""
    before, found = rows_of_the_year(), set()
    everybody = (people.insider, people.deputy, system_membership(people.town))
    tried = [(stage, name, action) for stage in STAGES for name, action in actions_of(stage)]
    for stage, name, action in tried:
        for by in everybody:
            facts = told(stage, name, action, known)
            if "by" in inspect.signature(action, annotation_format=Format.STRING).parameters:
                facts["by"] = by
            with suppress(Refusal), transaction.atomic():
                with writes() as written:
                    action(**facts)
                if written and rows_of_the_year() != before:
                    found.add(name)
                transaction.set_rollback(True)
    return found


def test_no_action_changes_a_closed_year(people: People) -> None:
    known = given(people)
    open_year = changed_by(people, known)
    assert len(open_year) > 30, "else the actions are refused for another reason than the year"
    for state in CLOSED:
        Plan.objects.update(state=state)
        known |= {"plan": Plan.objects.get(), "assessment": Assessment.objects.get(pk=known["assessment"].pk)}
        assert changed_by(people, known) <= (set() if state == PlanState.CANCELLED else OUTLIVES), state


@pytest.mark.usefixtures("unrendered")
@pytest.mark.parametrize("stage", STAGES)
def test_no_request_changes_a_closed_year(people: People, stage: str) -> None:
    module = importlib.import_module(f"tests.architecture.permissions.{stage}")
    arguments: dict[str, dict[str, Any]] = module.arguments(people)
    posted: dict[str, dict[str, Any]] = module.posted(people) if hasattr(module, "posted") else {}
    sessions = {who: _poll(people, who) for who in COLUMNS}
    wrong: list[str] = []
    for turn, state in enumerate(CLOSED):  # another one of those who may tries it in each state
        Plan.objects.update(state=state)
        before = rows_of_the_year()
        for (name, method), row in table_of(module).items():
            may = [who for who, word in row.items() if word not in {"403", "404", "405", "in"}]
            if method != "POST" or name in AFTERWARDS or (name in OUTLIVES and state != PlanState.CANCELLED):
                continue
            address, data = reverse(name, kwargs=arguments.get(name)), posted.get(name, {})
            who = may[turn % len(may)] if may else "nobody"
            if _changes(address, sessions[who], data, before):
                wrong.append(f"POST {name} as {who} changes a year that is {state}")
    assert not wrong, "\n".join(wrong)


def _changes(address: str, session: str, data: dict[str, Any], before: dict[str, list[Any]]) -> bool:
    client = browser_of(session)
    with transaction.atomic():
        with writes() as written:
            _post(client, address, data)
        changed = bool(written) and rows_of_the_year() != before
        transaction.set_rollback(True)
    return changed
