"""What the walker passes to an action besides its row and `by`."""

import inspect
from collections.abc import Callable
from datetime import time, timedelta
from functools import cache
from typing import Any

from django.db.models import Model
from django.utils import timezone

from documents.finals import Upload
from documents.templates import default_file
from evaluation.base.roster import actions as roster
from evaluation.base.roster.importing.read_for import read_for
from evaluation.base.roster.models import Mandate, User, VoterRep
from evaluation.base.table_reader.records import read_records
from evaluation.cycle.archive import actions as archive
from evaluation.cycle.archive.bundles.attachments import Attachment
from evaluation.cycle.meeting import actions as meeting
from evaluation.cycle.meeting.models import AgendaItem, Attendee, Remark, Speech
from evaluation.cycle.opinion import actions as opinion
from evaluation.cycle.opinion.states import Nature
from evaluation.cycle.plan import actions as plan
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.actions.join_year import joinable_years
from evaluation.cycle.plan.selection.matching import bare_names, free_mandates
from evaluation.cycle.rectification import actions as rectification
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.transitions import UNLIST
from evaluation.cycle.report import actions as report
from evaluation.cycle.report.models import PassageRemark
from evaluation.cycle.result.models import VoterRemark
from evaluation.cycle.result.raised.actions import reword_raised
from evaluation.cycle.result.raised.comments import add_comments
from evaluation.cycle.result.raised.gathering import RaisedState
from evaluation.cycle.result.raised.settling import Settlement, settle_raised, split_raised
from evaluation.cycle.result.tally import actions as tally_actions
from evaluation.cycle.result.tally.decisions import decide_shortfalls
from evaluation.cycle.review import actions as review
from evaluation.outcomes.appraisal import actions as appraisal
from evaluation.outcomes.appraisal.sheets.columns import EARLIER_RESULTS, ratings_layout
from evaluation.outcomes.figures.county import offices, stated
from evaluation.outcomes.figures.returns import actions as returns
from evaluation.outcomes.figures.returns.contents import Contents
from evaluation.outcomes.figures.term.actions import import_reports
from evaluation.outcomes.points import actions as points
from evaluation.outcomes.points.schemes import presets as points_presets
from evaluation.outcomes.public import actions as public
from evaluation.outcomes.succession.actions import exits, seats
from evaluation.work.duty import actions as duty
from evaluation.work.library import actions as library
from evaluation.work.station import actions as station
from evaluation.work.station.rules import Rules
from evaluation.work.suggestion import actions as suggestion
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
        return [one.name for one in others if one.name not in known and one.annotation not in {str, "str"}]


@cache
def _required(action: Action) -> list[inspect.Parameter]:
    parameters = inspect.signature(action).parameters.values()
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
        "deputy": people.deputy_mandate.deputy, "user": people.deputy.user,
        "mandates": [people.deputy_mandate], "group": people.second_group, "constituency": people.constituency,
        "successor": people.teller.user, "witness": people.administrator, "reviewer": people.other_leader,
        "lead": world.cast.lead_unit.department,
        "lock_version": lambda row: row.lock_version, "number": lambda row: row.pk, "year": today.year, "page": 1,
        "day": today, "heard_on": today, "decided_on": today, "ended_on": today, "started_on": today,
        "reported_on": today,
        "due_on": soon, "until": soon, "check_until": soon, "starts_at": now, "expires_at": now + timedelta(days=9),
        "scheme": "town", "level": "town", "channel": "visit", "series": "十五届人大三次会议", "role": "teller",
        "group_role": "member", "process": "satisfied", "result": "satisfied", "decision": "agenda",
        "supervision": "chair", "retention_class": "notice", "address": "http://10.0.0.2", "field": "name",
        "data": b"x", "file_name": "x.docx", "files": [("x.docx", b"x")], "unpacked": [],
        "sheet": {}, "marks": {}, "answers": {}, "facts": {}, "parameters": {}, "opinions": [], "passed_on": [],
        "problems": [], "lines": [], "todos": [], "parts": ["news"], "content_items": ["履职情况"], "schedule": None,
        "comes": True, "granted": True, "there": True, "one_check": True, "reminds": True, "resolved": True,
        "opened": False, "active": False, "votes": False, "same": False, "shows_post": True, "is_confidential": False,
    }  # fmt: skip


def _sheet(row: Any) -> Any:
    return signed_sheet([item.assessment for item in row.deputies.all()], best=row.tallies.count())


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
        "kind": "training", "title": "培训", "place": "代表之家", "begins_at": now, "ends_at": now + timedelta(hours=1),
        "notes": "", "in_plan": True, "groups": [],
    }  # fmt: skip
    article = {"kind": "news", "title": "会议召开", "text": "今日召开。", "is_public": True}
    text = {"title": "关于路灯的建议", "situation": "路灯坏了。", "proposal": "请更换。", "wished": "", "others": []}
    desk = {"name": "新联络站", "address": "村委会", "phone": "", "hours": "", "keeper": None, "deputies": ()}
    letter = {"key": "hand_over-20260330"}
    template = {"kind": "mobilisation_notice"}
    return {
        plan.choose_subjects: {"names": [TypedName("镇农技站", "田守望")]},
        review.record_step: {"step": "investigation", "day": today, "text": "调查情况。"},
        appraisal.begin_appraisal: {"scheme": "rongchang"},
        appraisal.decide_cases: {"unreported": {}, "tie": {}},
        appraisal.delete_appraisal: {"reason": "年度有误"},
        appraisal.edit_scheme: {"rules": lambda row: row.scheme},
        appraisal.set_exemption: {"is_exempt": True},
        appraisal.take_earlier_years: {
            "reading": lambda _row: read_records(
                workbook(("姓名", "年度", "得分"), ("唐小溪", 2018, 80)), EARLIER_RESULTS
            )
        },
        appraisal.take_ratings: {
            "reading": lambda row: read_records(
                workbook(("姓名", "主席团评分"), ("唐小溪", 90)), ratings_layout(row.scheme.handed_in)
            )
        },
        import_reports: {"reports": []},
        archive.issue_letter: letter | {"number": 1},
        archive.file_paper: {"kind": "agenda"},
        archive.prepare_letter: letter,
        archive.store_final: letter | {"upload": Upload((("pdf", b"%PDF-1.4"),))},
        archive.type_sections: {"key": "upward", "texts": {"effects": "代表联系选民更经常了。"}},
        archive.withdraw_final: {"plan": lambda _row: world.plan, "key": "upward"},
        archive.file_supplement: {"attached": [Attachment("duty_report", "述职报告", "唐小溪", today, None)]},
        archive.take_template: template | {"data": default_file(template["kind"])},
        archive.withdraw_letter: {"plan": lambda _row: world.plan, "key": "mobilisation"},
        duty.add_record: {"kind": "visit_voters"},
        duty.edit_activity: activity,
        duty.plan_activity: activity,
        duty.refuse_record: {"reason": "own_job"},
        duty.reject_record: {"reason": "own_job"},
        duty.sign_in_at_desk: {"mandate": people.deputy_mandate.pk},
        returns.confirm_deputies: {"answers": {}},
        stated.state_figures: {"figures": {"problems_raised": 7}},
        offices.list_offices: {"names": ["石桥乡"]},
        returns.release_return: {"contents": Contents("青禾镇人大", today.year, meetings=1)},
        returns.store_return: {"contents": Contents("误建镇人大", today.year, meetings=2)},
        library.add_text: {"shelf": "law", "text": "办法\n第一条 内容"},
        meeting.add_remark: {"kind": "question"},
        meeting.add_speech: {"kind": "leadership", "text": "要求"},
        meeting.change_speech: {"kind": "pledge", "text": "表态"},
        meeting.admit_voter: {"name": "迟到"},
        meeting.add_vote: {"group": "分会场", "voters": 5},
        meeting.agree_scrutineers: {
            "people": lambda row: [
                meeting.AgreedOfficer(one, Role.CHIEF, "271828", no_relative=True) for one in row.attendees.all()[:1]
            ]
        },
        meeting.dismiss_officer: {
            "officer": lambda row: getattr(Officer.objects.filter(poll__code=row.poll_code).last(), "pk", 0)
        },
        meeting.change_namesakes: {
            "attendee": lambda row: row.attendees.exclude(others=None).first() or Attendee(meeting=row),
            "other": lambda row: row.attendees.exclude(others=None).last(),
        },
        decide_shortfalls: {"keys": ["group::分会场"], "repeats": False, "officers": "简票"},
        meeting.change_meeting: {"place": "石桥村礼堂"},
        meeting.correct_name: {
            "was": lambda row: row.host_name or getattr(row.attendees.first(), "name", ""),
            "now": "路明",
        },
        meeting.set_delivery: {"delivery": "written"},
        meeting.do_step: {"step": "sign_in"},
        meeting.invite_attendees: {"people": [meeting.Invitee("来宾")]},
        meeting.set_agenda: {"assessments": lambda row: row.plan.assessments.all()},
        meeting.resolve_namesakes: {"other": lambda row: row.attendees.last()},
        meeting.type_in_sheet: {"rows": [meeting.SheetRow("选民02")]},
        meeting.undo_step: {"step": "sign_in"},
        meeting.word_host: {"words": {}},
        notices.add_group_chat: {
            "address": "https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=693a91f6-7000-4bc4-97a0-0ec2aaaa5aaa"
        },
        opinion.arrange_opinions: {"placings": [opinion.Placing([], Nature.PROBLEM, "路灯")]},
        opinion.correct_opinion: {"text": "路灯不亮"},
        reword_raised: {"origin": _something_raised},
        settle_raised: {"origin": _something_raised, "settlement": Settlement(RaisedState.PASSED_ON, "problem")},
        split_raised: {"origin": _something_raised, "parts": ["路不平"]},
        add_comments: {"comments": lambda _row: [VoterRemark(text="多走访", state="unread")]},
        opinion.import_opinions: {"rows": []},
        plan.add_assessment: {"name": "路增补"},
        plan.add_step: {"name": "report_upward"},
        plan.drop_step: {"name": "report_upward"},
        plan.join_year: {"year": lambda row: joinable_years(row).last() or row},
        plan.amend_plan: {"parameters": {"objection_days": {"value": 9}}},
        plan.publish_plan: {"reason": "其余代表明年述职"},
        plan.read_plan: {"text": SCHEME},
        plan.record_paper_stages: {"on_paper": {"deployment": today}},
        plan.replace_assessment: {"mandate": Mandate.objects.get(deputy=people.other_leader.deputy_id)},
        plan.set_delivery: {"delivery": "written", "reason": "住院"},
        plan.tie_names: {"ties": lambda row: dict(zip(bare_names(row), free_mandates(row), strict=False))},
        points.draw_up_table: {"rules": points_presets()["default"]},
        points.edit_table: {"rules": points_presets()["default"]},
        points.enter_points: {"line": "station_duty"},
        points.import_ledger: {"rows": []},
        points.show_quarter: {"year": 2026, "number": 1},
        public.delete_article: {"reason": "重复发布"},
        public.edit_article: article,
        public.write_article: article,
        rectification.confirm_item: {"is_done": True},
        rectification.decide_problem: {
            "raised": lambda row: _untouched_proposals(row).first() or Item(assessment=row),
            "reason": "过于笼统",
        },
        report.remove_remark: {
            "remark": lambda row: getattr(PassageRemark.objects.filter(version__report=row).last(), "pk", 0)
        },
        report.resolve_remark: {"remark": 0},
        tally_actions.correct_tally: {"sheet": _sheet, "corrects": lambda row: getattr(row.tallies.last(), "pk", 0)},
        tally_actions.record_tally: {"sheet": _sheet},
        roster.add_departments: {"contacts": [roster.Contact("水利局", "江河")]},
        roster.choose_voters: {"chosen": [people.voter_rep]},
        roster.create_congress: {"code": "xinzhen"},
        roster.import_roster: {"parsed": read_for(people.town, roster_file(TANG))},
        roster.grant_role: {"user": world.cast.auditor.user},
        roster.make_personal_link: {"user": _a_deputy_of},
        roster.open_term: {"number": 16},
        roster.set_office: {"contact": "何清"},
        exits.close_case: {"untrue": True},
        exits.correct_step: {"people": "祝溪", "text": "已约谈"},
        exits.open_case: {"grounds": ["health"]},
        exits.set_grounds: {"used": ["health"]},
        seats.change_term: {"number": 16, "started_on": today + timedelta(days=1)},
        seats.record_by_election: {"elected_on": today, "namesake": True},
        seats.restaff_stations: {"teams": {}},
        station.add_station: desk,
        station.edit_station: desk,
        station.pass_on: {"department": world.cast.lead_unit.department},
        station.plan_rota: {
            "first": today,
            "every": "week",
            "times": 1,
            "begins": time(9),
            "ends": time(11),
            "people": 1,
        },
        station.set_rules: {"rules": Rules()},
        suggestion.answer: {"promise": "更换路灯", "due_on": today + timedelta(days=100)},
        suggestion.edit: text,
        suggestion.hand_over: {"others": [world.cast.supporting_unit.department]},
        suggestion.import_list: {"rows": []},
        suggestion.move_promise: {"due_on": today + timedelta(days=130)},
        suggestion.postpone: {"due_on": today + timedelta(days=130)},
        suggestion.merge: {"into": lambda _row: world.suggestion_in_hand.pk},
        suggestion.set_rules: {"rules": suggestion_presets()["shanghai"]},
        suggestion.write: text,
    }
