"""What the walker passes to an action besides its row and `by`."""

import inspect
from annotationlib import Format
from collections.abc import Callable
from datetime import time, timedelta
from functools import cache
from typing import Any

from django.db.models import Model
from django.utils import timezone

from documents.finals import Upload
from documents.templates import default_file
from evaluation.base.roster.actions.accounts import grant_role, make_personal_link
from evaluation.base.roster.actions.congress import create_congress, open_term, set_office
from evaluation.base.roster.actions.enrol import Contact, add_departments
from evaluation.base.roster.actions.importing import import_roster
from evaluation.base.roster.actions.listed import choose_voters
from evaluation.base.roster.actions.other_terms import change_other_term, record_other_term
from evaluation.base.roster.importing.read_for import read_for
from evaluation.base.roster.models import Mandate, User, VoterRep
from evaluation.base.table_reader.records import read_records
from evaluation.cycle.archive.actions.filing import file_paper
from evaluation.cycle.archive.actions.final_copies import give_out
from evaluation.cycle.archive.actions.final_versions import store_final, withdraw_final
from evaluation.cycle.archive.actions.issue_letter import issue_letter, prepare_letter, withdraw_letter
from evaluation.cycle.archive.actions.supplements import file_supplement
from evaluation.cycle.archive.actions.wording import take_template, type_sections, type_substance
from evaluation.cycle.archive.bundles.attachments import Attachment
from evaluation.cycle.archive.filing.substance import OPINIONS
from evaluation.cycle.meeting.actions.add_vote import add_vote
from evaluation.cycle.meeting.actions.attendees import (
    SheetRow,
    admit_voter,
    change_namesakes,
    invite_attendees,
    resolve_namesakes,
    type_in_sheet,
)
from evaluation.cycle.meeting.actions.change import change_meeting, correct_name, set_delivery
from evaluation.cycle.meeting.actions.prepare import set_agenda
from evaluation.cycle.meeting.actions.run_sheet import (
    add_remark,
    add_speech,
    change_speech,
    do_step,
    undo_step,
    word_host,
)
from evaluation.cycle.meeting.actions.vote import AgreedOfficer, agree_scrutineers
from evaluation.cycle.meeting.actions.ways_back import dismiss_officer
from evaluation.cycle.meeting.attendees.invitees import Invitee
from evaluation.cycle.meeting.models import AgendaItem, Attendee, Meeting, Remark, Speech
from evaluation.cycle.opinion.actions.arranging import Placing, arrange_about_nobody, arrange_opinions
from evaluation.cycle.opinion.actions.collecting import Heard, add_opinion_about_nobody, add_opinions
from evaluation.cycle.opinion.actions.correcting import add_subject, correct_opinion
from evaluation.cycle.opinion.actions.importing import import_opinions
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.states import Nature
from evaluation.cycle.plan.actions import (
    assessments,
    choosing,
    editing,
    publishing,
    read_plan,
    single_meetings,
    tie_names,
)
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.actions.single_meetings import joinable_years
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.own_steps.actions import StepTerms, add_own_step, change_own_step
from evaluation.cycle.plan.queries import taking_part
from evaluation.cycle.plan.selection.matching import bare_names, free_mandates
from evaluation.cycle.rectification.actions.deciding import decide_problem
from evaluation.cycle.rectification.actions.items import confirm_item
from evaluation.cycle.rectification.matters.actions.entries import join_matter, open_matter, split_matter
from evaluation.cycle.rectification.matters.queries import entries_in, public_matters
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.transitions import UNLIST
from evaluation.cycle.report import actions as report
from evaluation.cycle.report.models import PassageRemark
from evaluation.cycle.report.queries import citations
from evaluation.cycle.result.models import VoterRemark
from evaluation.cycle.result.raised.actions import reword_raised
from evaluation.cycle.result.raised.comments import add_comments
from evaluation.cycle.result.raised.gathering import RaisedState
from evaluation.cycle.result.raised.settling import Settlement, settle_raised, split_about_nobody, split_raised
from evaluation.cycle.result.tally import actions as tally_actions
from evaluation.cycle.result.tally.decisions import decide_shortfalls
from evaluation.cycle.review import actions as review
from evaluation.outcomes.appraisal.actions.appraising import begin_appraisal, edit_scheme
from evaluation.outcomes.appraisal.actions.checking import decide_cases, set_exemption
from evaluation.outcomes.appraisal.actions.spreadsheets import take_earlier_years, take_ratings
from evaluation.outcomes.appraisal.actions.taking_back import delete_appraisal
from evaluation.outcomes.appraisal.commending.actions import commend
from evaluation.outcomes.appraisal.sheets.columns import EARLIER_RESULTS, ratings_layout
from evaluation.outcomes.figures.county import offices, stated
from evaluation.outcomes.figures.returns import actions as returns
from evaluation.outcomes.figures.returns.contents import Contents
from evaluation.outcomes.figures.term.actions import import_reports
from evaluation.outcomes.points import actions as points
from evaluation.outcomes.points.schemes import presets as points_presets
from evaluation.outcomes.public import actions as public
from evaluation.outcomes.succession.actions import exits, seats
from evaluation.work.duty.actions.activities import edit_activity, plan_activity
from evaluation.work.duty.actions.attendance import sign_in_at_desk
from evaluation.work.duty.actions.records import add_record, refuse_record, reject_record
from evaluation.work.library import actions as library
from evaluation.work.station.actions import concerns, rota, stations
from evaluation.work.station.rules import Rules
from evaluation.work.suggestion.actions.departments import answer
from evaluation.work.suggestion.actions.importing import import_list
from evaluation.work.suggestion.actions.office import hand_over, merge, set_rules
from evaluation.work.suggestion.actions.promises import move_promise, postpone
from evaluation.work.suggestion.actions.raisers import edit, write
from evaluation.work.suggestion.schemes import presets as suggestion_presets
from tests.evaluation.base.roster.taking import TANG
from tests.evaluation.base.roster.taking import roster as roster_file
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.tables import workbook
from tests.walker.world import World
from voting.models import Officer
from voting.states import Role
from workflows.notices import actions as notices

Action = Callable[..., object]
SCHEME = "述职报告不超过2000字，述职不超过10分钟。测评分满意、基本满意、不满意三个等次。测评结果当场宣布。"


def _untouched_proposals(assessment):
    """One with reported work stays on the list: rectification/test_account.py has that refusal."""
    return assessment.items.filter(*(need.holds for need in UNLIST.needs), is_proposal=True, state__in=UNLIST.within)


class Arguments:
    """A value that is callable is given the row. An argument that has no value here is some text."""

    def __init__(self, world: World) -> None:
        self.by_name, self.by_action = _by_name(world), _by_action(world)

    def of(self, action: Action, row: Model) -> dict[str, Any]:
        subject, *others = _required(action)
        values = {one.name: self.by_name.get(one.name, "初稿") for one in others}
        values[subject.name] = row if type(row).__name__ in str(subject.annotation) else self.by_name[subject.name]
        values |= self.by_action.get(action, {})
        return {name: value(row) if callable(value) else value for name, value in values.items()}

    def missing(self, action: Action) -> list[str]:
        known = self.by_name | self.by_action.get(action, {})
        others = _required(action)[1:]
        return [one.name for one in others if one.name not in known and one.annotation != "str"]


@cache
def _required(action: Action) -> list[inspect.Parameter]:
    parameters = inspect.signature(action, annotation_format=Format.STRING).parameters.values()
    return [one for one in parameters if one.name != "by" and one.default is one.empty and one.kind is one.KEYWORD_ONLY]


def _by_name(world: World) -> dict[str, Any]:
    people, today, now = world.people, world.today, timezone.now()
    soon = today + timedelta(days=100)
    return {
        # what belongs to the row is unsaved if it has none, which is enough to be refused
        "attendee": lambda row: row.attendees.filter(votes=True).last() or Attendee(meeting=row),
        "agenda_item": lambda row: row.deputies.first() or AgendaItem(meeting=row),
        "remark": lambda row: (
            Remark.objects.filter(agenda_item__meeting=row).last() or Remark(agenda_item=AgendaItem(meeting=row))
        ),
        "speech": lambda row: row.speeches.first() or Speech(meeting=row),
        "person": lambda row: VoterRep.objects.filter(congress=row).first() or VoterRep(congress=row),
        "deputy": people.deputy_mandate.deputy,
        "user": people.deputy.user,
        "mandates": [people.deputy_mandate],
        "group": people.second_group,
        "constituency": people.constituency,
        "successor": people.teller.user,
        "witness": people.administrator,
        "reviewer": people.other_leader,
        "lead": world.cast.lead_unit.department,
        "lock_version": lambda row: row.lock_version,
        "number": lambda row: row.pk,
        "year": today.year,
        "page": 1,
        "day": today,
        "heard_on": today,
        "decided_on": today,
        "ended_on": today,
        "started_on": today,
        "reported_on": today,
        "due_on": soon,
        "until": soon,
        "check_until": soon,
        "starts_at": now,
        "expires_at": now + timedelta(days=9),
        "scheme": "town",
        "level": "town",
        "channel": "visit",
        "series": "十五届人大三次会议",
        "role": "teller",
        "group_role": "member",
        "process": "satisfied",
        "result": "satisfied",
        "decision": "agenda",
        "supervision": "chair",
        "retention_class": "notice",
        "address": "http://10.0.0.2",
        "field": "name",
        "data": b"x",
        "file_name": "x.docx",
        "files": [("x.docx", b"x")],
        "unpacked": [],
        "sheet": {},
        "marks": {},
        "answers": {},
        "facts": {},
        "parameters": {},
        "opinions": [],
        "passed_on": [],
        "problems": [],
        "lines": [],
        "todos": [],
        "parts": ["news"],
        "content_items": ["履职情况"],
        "schedule": None,
        "comes": True,
        "granted": True,
        "there": True,
        "one_check": True,
        "reminds": True,
        "resolved": True,
        "opening": None,
        "active": False,
        "votes": False,
        "same": False,
        "shows_post": True,
        "is_confidential": False,
    }


def _sheet(row: Any) -> Any:
    return signed_sheet([item.assessment for item in row.deputies.all()], best=row.tallies.count())


def _about_nobody(plan):
    return plan.opinions_about_nobody.first() or Opinion()


def _something_raised(assessment):
    """A remark in the hall that the reviewer typed; unsaved where the deputy is on no agenda."""
    turn = AgendaItem.objects.filter(assessment=assessment, meeting__practice_of=None).first()
    if turn is None:
        return Remark()
    by = assessment.reviewer or assessment.plan.congress.memberships.filter(role="organiser").first()
    return Remark.objects.create(agenda_item=turn, kind="comment", text="路灯不亮", by=by)


def _a_deputy_of(congress):
    """Unsaved where no deputy has an account: there is nobody to do it to."""
    return (
        User.objects.filter(memberships__congress=congress, memberships__role="deputy").order_by("pk").first() or User()
    )


def _by_action(world: World) -> dict[Action, dict[str, Any]]:
    people, today, now = world.people, world.today, timezone.now()
    activity = {
        "kind": "training",
        "title": "培训",
        "place": "代表之家",
        "begins_at": now,
        "ends_at": now + timedelta(hours=1),
        "notes": "",
        "in_plan": True,
        "groups": [],
    }
    article = {"kind": "news", "title": "会议召开", "text": "今日召开。", "is_public": True}
    text = {"title": "关于路灯的建议", "situation": "路灯坏了。", "proposal": "请更换。", "wished": "", "others": []}
    desk = {"name": "新联络站", "address": "村委会", "phone": "", "hours": "", "keeper": None, "deputies": ()}
    letter = {"key": "hand_over-20260330"}
    template = {"kind": "mobilisation_notice"}
    return {
        choosing.choose_subjects: {"names": [TypedName("镇农技站", "田守望")]},
        review.record_step: {"step": "investigation", "day": today, "text": "调查情况。"},
        begin_appraisal: {"scheme": "rongchang"},
        decide_cases: {"unreported": {}},
        commend: {"term": people.term, "decided_by": "镇人大主席团"},
        delete_appraisal: {"reason": "年度有误"},
        edit_scheme: {"rules": lambda row: row.scheme},
        set_exemption: {"is_exempt": True},
        take_earlier_years: {
            "reading": lambda _row: read_records(
                workbook(("姓名", "年度", "得分"), ("唐小溪", 2018, 80)), EARLIER_RESULTS
            )
        },
        take_ratings: {
            "reading": lambda row: read_records(
                workbook(("姓名", "主席团评分"), ("唐小溪", 90)), ratings_layout(row.scheme.handed_in)
            )
        },
        import_reports: {"reports": []},
        issue_letter: letter | {"number": 1},
        give_out: {"key": lambda _row: f"commendation-{world.commendation.year}-{people.term.number}"},
        file_paper: {"kind": "agenda"},
        prepare_letter: letter,
        store_final: letter | {"upload": Upload((("pdf", b"%PDF-1.4"),))},
        type_sections: {"key": "upward", "texts": {"effects": "代表联系选民更经常了。"}},
        type_substance: {
            "meeting": lambda row: row.meetings.first() or Meeting(plan=row),
            "texts": lambda row: {(meeting.code, OPINIONS): "走访偏少。" for meeting in row.meetings.all()[:1]},
        },
        withdraw_final: {"plan": lambda _row: world.plan, "key": "upward"},
        file_supplement: {"attached": [Attachment("duty_report", "述职报告", "唐小溪", today, None)]},
        take_template: template | {"data": default_file(template["kind"])},
        withdraw_letter: {"plan": lambda _row: world.plan, "key": "mobilisation"},
        add_record: {"kind": "visit_voters"},
        edit_activity: activity,
        plan_activity: activity,
        refuse_record: {"reason": "own_job"},
        reject_record: {"reason": "own_job"},
        sign_in_at_desk: {"mandate": people.deputy_mandate.pk},
        returns.confirm_deputies: {"answers": {}},
        stated.state_figures: {"figures": {"problems_raised": 7}},
        offices.list_offices: {"names": ["石桥乡"]},
        returns.release_return: {"contents": Contents("青禾镇人大", today.year, meetings=1)},
        returns.store_return: {"contents": Contents("误建镇人大", today.year, meetings=2)},
        library.add_text: {"shelf": "law", "text": "办法\n第一条 内容"},
        add_remark: {"kind": "question"},
        add_speech: {"kind": "leadership", "text": "要求"},
        change_speech: {"kind": "pledge", "text": "表态"},
        admit_voter: {"name": "迟到"},
        add_vote: {"group": "分会场", "voters": 5},
        agree_scrutineers: {
            "people": lambda row: [
                AgreedOfficer(one, Role.CHIEF, "271828", no_relative=True) for one in row.attendees.all()[:1]
            ]
        },
        dismiss_officer: {
            "officer": lambda row: getattr(Officer.objects.filter(poll__code=row.poll_code).last(), "pk", 0)
        },
        change_namesakes: {
            "attendee": lambda row: row.attendees.exclude(others=None).first() or Attendee(meeting=row),
            "other": lambda row: row.attendees.exclude(others=None).last(),
        },
        decide_shortfalls: {"keys": ["group::分会场"], "repeats": False, "officers": "简票"},
        change_meeting: {"place": "石桥村礼堂"},
        correct_name: {
            "was": lambda row: row.host_name or getattr(row.attendees.first(), "name", ""),
            "now": "路明",
        },
        set_delivery: {"delivery": "written"},
        do_step: {"step": "sign_in"},
        invite_attendees: {"people": [Invitee("来宾")]},
        set_agenda: {"assessments": lambda row: row.plan.assessments.all()},
        resolve_namesakes: {"other": lambda row: row.attendees.last()},
        type_in_sheet: {"rows": [SheetRow("选民02")]},
        undo_step: {"step": "sign_in"},
        word_host: {"words": {}},
        notices.add_group_chat: {
            "address": "https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=693a91f6-7000-4bc4-97a0-0ec2aaaa5aaa"
        },
        add_opinions: {"heard": [Heard("visit", timezone.localdate(), "路灯不亮")]},
        arrange_opinions: {"placings": [Placing([], Nature.PROBLEM, "路灯")]},
        add_opinion_about_nobody: {"heard": Heard("visit", timezone.localdate(), "路灯不亮")},
        arrange_about_nobody: {"placings": [Placing([], Nature.PUBLIC, label="路灯")]},
        split_about_nobody: {"origin": _about_nobody, "parts": ["路不平"]},
        add_subject: {
            "assessment": lambda row: taking_part(row.plan).exclude(pk=row.assessment_id).last() or Assessment(),
        },
        correct_opinion: {"text": "路灯不亮"},
        reword_raised: {"origin": _something_raised},
        settle_raised: {"origin": _something_raised, "settlement": Settlement(RaisedState.PASSED_ON, "problem")},
        split_raised: {"origin": _something_raised, "parts": ["路不平"]},
        add_comments: {"comments": lambda _row: [VoterRemark(text="多走访", state="unread")]},
        import_opinions: {"rows": []},
        assessments.add_assessment: {"name": "路增补"},
        add_own_step: {"terms": lambda row: StepTerms(f"鉴定{row.own_steps.count()}", "meeting")},
        change_own_step: {"terms": StepTerms("选民座谈会", "meeting")},
        editing.add_step: {"name": "report_upward"},
        editing.drop_step: {"name": "report_upward"},
        single_meetings.join_year: {"year": lambda row: joinable_years(row).last() or row},
        editing.amend_plan: {"parameters": {"objection_days": {"value": 9}}},
        publishing.publish_plan: {"reason": "其余代表明年述职"},
        read_plan.read_plan: {"text": SCHEME},
        editing.record_paper_stages: {"on_paper": {"deployment": today}},
        assessments.replace_assessment: {"mandate": Mandate.objects.get(deputy=people.other_leader.deputy_id)},
        assessments.set_delivery: {"delivery": "written", "reason": "住院"},
        tie_names.tie_names: {"ties": lambda row: dict(zip(bare_names(row), free_mandates(row), strict=False))},
        points.choose_sources: {"year": 2026, "sources": {}, "claims": {}},
        points.draw_up_table: {"rules": points_presets()["default"]},
        points.edit_table: {"rules": points_presets()["default"]},
        points.enter_points: {"line": "station_duty"},
        points.import_ledger: {"rows": []},
        points.show_quarter: {"year": 2026, "number": 1},
        public.delete_article: {"reason": "重复发布"},
        public.edit_article: article,
        public.write_article: article,
        confirm_item: {"is_done": True},
        open_matter: {"statements": lambda row: [entry.statement for entry in public_matters([row.pk]).loose]},
        split_matter: {"statements": lambda row: [entry.statement for entry in entries_in(row)[:1]]},
        join_matter: {"other": lambda row: row.plan.matters.earliest("pk")},
        decide_problem: {
            "raised": lambda row: _untouched_proposals(row).first() or Item(assessment=row),
            "reason": "过于笼统",
        },
        report.remove_remark: {
            "remark": lambda row: getattr(PassageRemark.objects.filter(version__report=row).last(), "pk", 0)
        },
        report.cite_passage: {"quote": lambda row: row.text.partition("\n")[0]},
        report.remove_citation: {
            "remark": lambda row: getattr(citations().filter(version__report=row).last(), "pk", 0)
        },
        report.resolve_remark: {"remark": 0},
        tally_actions.correct_tally: {"sheet": _sheet, "corrects": lambda row: getattr(row.tallies.last(), "pk", 0)},
        tally_actions.record_tally: {"sheet": _sheet},
        add_departments: {"contacts": [Contact("水利局", "江河")]},
        choose_voters: {"chosen": [people.voter_rep]},
        create_congress: {"code": "xinzhen"},
        import_roster: {"parsed": read_for(people.town, roster_file(TANG))},
        grant_role: {"user": world.cast.auditor.user},
        make_personal_link: {"user": _a_deputy_of},
        open_term: {"number": 16},
        record_other_term: {"level": "district", "number": 11},
        change_other_term: {"level": "district", "number": 12, "re_elected": []},
        set_office: {"contact": "何清"},
        exits.close_case: {"untrue": True},
        exits.correct_step: {"people": "祝溪", "text": "已约谈"},
        exits.open_case: {"grounds": ["health"]},
        exits.set_grounds: {"used": ["health"]},
        seats.change_term: {"number": 16, "started_on": today + timedelta(days=1)},
        seats.record_by_election: {"elected_on": today, "namesake": True},
        seats.restaff_stations: {"teams": {}},
        stations.add_station: desk,
        stations.edit_station: desk,
        concerns.pass_on: {"department": world.cast.lead_unit.department},
        rota.plan_rota: {
            "first": today,
            "every": "week",
            "times": 1,
            "begins": time(9),
            "ends": time(11),
            "people": 1,
        },
        stations.set_rules: {"rules": Rules()},
        answer: {"promise": "更换路灯", "due_on": today + timedelta(days=100)},
        edit: text,
        hand_over: {"others": [world.cast.supporting_unit.department]},
        import_list: {"rows": []},
        move_promise: {"due_on": today + timedelta(days=130)},
        postpone: {"due_on": today + timedelta(days=130)},
        merge: {"into": lambda _row: world.suggestion_in_hand.pk},
        set_rules: {"rules": suggestion_presets()["shanghai"]},
        write: text,
    }
