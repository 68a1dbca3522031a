"""The rows that the walker starts from: one of every kind, and more where an action needs something done before."""

from collections.abc import Iterator
from datetime import date, time, timedelta
from functools import cached_property
from typing import Any, get_type_hints

from django.core.files.base import ContentFile
from django.db.models import Model
from django.utils import timezone

from evaluation.base.core.models import Call, GroupChat, Job, Notice, Recording
from evaluation.base.core.recording import Owner, recording
from evaluation.base.core.recording import recording as as_recorder
from evaluation.base.roster.actions.mandates import add_deputy
from evaluation.base.roster.actions.other_terms import record_other_term
from evaluation.base.roster.models import (
    Congress,
    Constituency,
    Department,
    Deputy,
    Mandate,
    OtherTerm,
    PriorReport,
    VoterRep,
)
from evaluation.base.roster.states import Level
from evaluation.cycle.archive.actions.seal_bundle import seal_bundle
from evaluation.cycle.archive.actions.supplements import file_supplement
from evaluation.cycle.archive.bundles.attachments import Attachment
from evaluation.cycle.archive.comparing.editions import edition
from evaluation.cycle.archive.models import KeptCopy, Paper, Supplement, UpwardReport
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.actions.bare_names import TypedName, add_name
from evaluation.cycle.plan.actions.single_meetings import create_meeting_plan, join_year
from evaluation.cycle.plan.models import Assessment, OwnStep, Plan
from evaluation.cycle.plan.steps import write_steps
from evaluation.cycle.rectification.matters.actions.entries import open_matter
from evaluation.cycle.rectification.matters.actions.handing import hand_over_matter
from evaluation.cycle.rectification.models import Item, PublicMatter
from evaluation.cycle.report.actions import add_original, extend_report, return_report, submit_report, waive_revision
from evaluation.cycle.report.models import DutyReport
from evaluation.cycle.result.actions import feed_back, make_results, raise_objection
from evaluation.cycle.result.models import Publication, Result, StepRecord, Talk
from evaluation.cycle.result.tally.actions import record_held_meeting
from evaluation.cycle.review.actions import start_review
from evaluation.cycle.review.models import RecordedStep
from evaluation.outcomes.appraisal.actions.appraising import begin_appraisal
from evaluation.outcomes.appraisal.commending.actions import commend
from evaluation.outcomes.appraisal.models import Appraisal, AppraisalObjection, Commendation, DeputyAppraisal
from evaluation.outcomes.figures.models import GivenTable, OfficeReturn, UnsentDownloads
from evaluation.outcomes.figures.returns.actions import release_return
from evaluation.outcomes.figures.returns.contents import Contents
from evaluation.outcomes.points import actions as points
from evaluation.outcomes.points.ledger.posting import count_year
from evaluation.outcomes.points.models import PointsTable, Quarter
from evaluation.outcomes.points.schemes import presets
from evaluation.outcomes.public.models import Article
from evaluation.outcomes.succession.actions import exits
from evaluation.outcomes.succession.actions.seats import record_by_election
from evaluation.outcomes.succession.models import ByElection, ExitCase, ExitStep
from evaluation.work.duty.actions.activities import answer_invitation
from evaluation.work.duty.actions.attendance import object_to_attendance
from evaluation.work.duty.actions.records import add_record, set_rules
from evaluation.work.duty.models import Activity, Attendance, Record, WorkPlan
from evaluation.work.library.actions import add_text, read_text
from evaluation.work.library.models import Reading, Text
from evaluation.work.station.actions.concerns import hear
from evaluation.work.station.actions.rota import announce_rota, plan_rota
from evaluation.work.station.models import Concern, Station
from evaluation.work.suggestion.actions.departments import answer
from evaluation.work.suggestion.actions.office import treat_as_letter
from evaluation.work.suggestion.actions.promises import move_promise
from evaluation.work.suggestion.actions.raisers import rate, record_paper, sign
from evaluation.work.suggestion.models import Suggestion
from tests import factories
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.evaluation.outcomes.points.office import keep_points
from tests.factories import open_report
from tests.people import make_deputy
from tests.walker.cycle import Cycle, update
from voting.models import Poll
from workflows.advancing import start_anew


class World(Cycle):
    """Each property is a row to start from, made when it is first read. Its type says which actions are tried on it."""

    def rows(self, model: type[Model]) -> Iterator[Model]:
        for name, member in (vars(Cycle) | vars(World)).items():
            if isinstance(member, cached_property) and get_type_hints(member.func)["return"] is model:
                yield getattr(self, name)

    @cached_property
    def report_with_an_imported_problem(self) -> PriorReport:
        return PriorReport.objects.create(mandate=self.mandate, year=2018, is_listed=True, problem="走访偏少")

    @cached_property
    def meeting_with_an_outsider(self) -> Meeting:
        hall = self._make_hall()
        update(self.mandate, constituency=self.people.constituency)
        far = Constituency.objects.create(congress=self.people.town, name=f"第{Constituency.objects.count()}外选区")
        voter = VoterRep.objects.create(congress=self.people.town, name="路远", constituency=far, is_active=False)
        update(hall.voters[-1], voter=voter)
        return hall.fresh()

    @cached_property
    def meeting_with_officers(self) -> Meeting:
        return self._make_hall().call().arrive().enrol().fresh()

    @cached_property
    def on_an_agenda(self) -> Assessment:
        return Assessment.objects.filter(pk__in=self.meeting_with_officers.deputies.values("assessment")).earliest("pk")

    @cached_property
    def sitting_with_namesakes(self) -> Meeting:
        hall = self._make_hall()
        hall.voters[0].others.add(hall.voters[1])
        sitting = update(hall.meeting, title="述职评议会（东选区）")
        same = {name: getattr(sitting, name) for name in ("plan", "group", "starts_at", "place")}
        Meeting.objects.create(title="述职评议会（西选区）", **same)
        return sitting

    @cached_property
    def talk(self) -> Talk:
        return self.acknowledged_on_paper.talks.create(day=self.today, talked_by="何清", summary="已约谈", by=self.by)

    @cached_property
    def own_step(self) -> OwnStep:
        return self.plan.own_steps.create(number=8, name="座谈会", after="meeting", concerns="office")

    @cached_property
    def ended_own_step(self) -> OwnStep:
        ended = {"ended_on": self.today, "ended_because": "不再举行"}
        return self._make_plan().own_steps.create(number=1, name="培训", after="meeting", concerns="office", **ended)

    @cached_property
    def step_record(self) -> StepRecord:
        step = self._make_plan().own_steps.create(number=1, name="动员会", after="deployment", concerns="office")
        return step.records.create(day=self.today, by=self.by)

    @cached_property
    def opinion_about_two(self) -> Opinion:
        """Return one of its rows, in a plan that has a third deputy."""
        plan = self._make_plan()
        factories.make_assessment(plan, self.people.other_mandate)
        factories.make_assessment(plan, self.people.leader_mandate)
        facts = {"channel": "visit", "heard_on": self.today, "text": "走访少", "joint_code": "of two"}
        first, _second = (about.opinions.create(**facts) for about in plan.assessments.order_by("pk")[:2])
        return first

    @cached_property
    def plan_with_an_opinion_about_nobody(self) -> Plan:
        plan = self._make_plan()
        plan.opinions_about_nobody.create(channel="visit", heard_on=self.today, text="路灯不亮", state="unread")
        return plan

    def _say_public(self, plan: Plan, text: str) -> str:
        """Return the statement of a new public opinion about the plan's first deputy."""
        about = plan.assessments.earliest("pk")
        return f"opinion-{about.opinions.create(channel='visit', heard_on=self.today, text=text, is_public=True).pk}"

    def _make_matter(self) -> PublicMatter:
        """Return one of two opinions, in a plan that has another matter before it."""
        plan = self._make_plan()
        factories.make_assessment(plan, self.people.other_mandate)
        open_matter(plan=plan, statements=[self._say_public(plan, "路灯不亮")], by=self.by)
        statements = [self._say_public(plan, text) for text in ("自来水发黄", "水压偏低")]
        return open_matter(plan=plan, statements=statements, topic="饮水", by=self.by)

    @cached_property
    def matter_with_a_unit(self) -> PublicMatter:
        days = {"day": self.today, "due_on": self.today + timedelta(days=30)}
        return hand_over_matter(matter=self._make_matter(), unit="镇供水站", **days, by=self.by)

    @cached_property
    def worded_matter(self) -> PublicMatter:
        return self._make_matter()

    @cached_property
    def plan_with_a_public_entry(self) -> Plan:
        plan = self._make_plan()
        factories.make_assessment(plan, self.people.other_mandate)
        self._say_public(plan, "灌溉渠失修")
        return plan

    @cached_property
    def publication(self) -> Publication:
        return self.plan.publications.create(day=self.today, way="公告栏", by=self.by)

    @cached_property
    def reported_plan(self) -> Plan:
        later = factories.make_plan(self.people.town, year=next(self.cast.years))
        UpwardReport.objects.create(plan=later, addressee="临江市人大", reported_on=self.today, by=self.by)
        return later

    def _make_copy(self, **facts: Any) -> KeptCopy:
        later = factories.make_plan(self.people.town, year=next(self.cast.years))
        paper = Paper.objects.create(plan=later, kind="presidium_report", sha256="00", size=1, made_by=self.by)
        return later.copies_kept.create(
            paper=paper, lines=["旧"], edition=edition(), by=self.by, **{"key": "upward", "kind": paper.kind} | facts
        )

    @cached_property
    def printed_copy(self) -> KeptCopy:
        return self._make_copy()

    @cached_property
    def given_out_copy(self) -> KeptCopy:
        return self._make_copy(key="commendation", kind="commendation", is_sent=True, final_step="given_out")

    @cached_property
    def outdated_copy(self) -> KeptCopy:
        return self._make_copy(is_sent=True, outdated_digest="0", accepted_digest="0")

    @cached_property
    def outdated_final_copy(self) -> KeptCopy:
        return self._make_copy(is_sent=True, final_step="0", outdated_digest="0")

    @cached_property
    def given_table(self) -> GivenTable:
        return self.people.term.given_tables.create()

    @cached_property
    def unsent_downloads(self) -> UnsentDownloads:
        return UnsentDownloads.objects.create(congress=self.people.town, year=2026)

    @cached_property
    def ticked_by_mistake(self) -> Assessment:
        later = factories.make_plan(self.people.town, year=next(self.cast.years))
        factories.make_assessment(later, self.people.other_mandate)
        return factories.make_assessment(later, self.mandate)

    @cached_property
    def plan_of_a_bare_name(self) -> Plan:
        return add_name(factories.make_plan(self.people.town, year=next(self.cast.years)), "路无册").plan

    @cached_property
    def plan_of_a_single_meeting(self) -> Plan:
        day = self.today.replace(year=next(self.cast.years), day=1)
        draft = create_meeting_plan(congress=self.people.town, title="述职评议会", day=day, by=self.by)
        add_name(draft, "路无册")
        write_steps(draft)
        start_anew(update(draft, state="running"))
        return draft

    def _make_held_meeting(self) -> Plan:
        """A single meeting with its result, in a year that has a plan."""
        year = factories.make_plan(self.people.town, year=next(self.cast.years))
        factories.make_assessment(year, self.people.other_mandate)
        start_anew(year)
        day = self.today.replace(year=year.year, day=1)
        draft = create_meeting_plan(congress=self.people.town, title="述职评议会", day=day, by=self.by)
        factories.make_result(add_name(draft, self.people.other_mandate.deputy.name), ("满意", 28))
        held = Meeting.objects.create(plan=draft, title=draft.title, starts_at=timezone.now(), state="closed")
        held.deputies.create(assessment=draft.assessments.get(), order=1)
        Assessment.objects.filter(plan__in=[year, draft]).update(reports_in=year.year)
        write_steps(draft)
        start_anew(update(draft, state="running"))
        return draft

    @cached_property
    def plan_of_a_held_meeting(self) -> Plan:
        return self._make_held_meeting()

    @cached_property
    def plan_of_a_joined_meeting(self) -> Plan:
        held = self._make_held_meeting()
        return join_year(plan=held, year=Plan.objects.years().get(year=held.year), by=self.by)

    @cached_property
    def recorded_step(self) -> RecordedStep:
        return self.reviewed_unit.review_steps.create(step="circulation", day=self.today, by=self.by)

    @cached_property
    def deputy_entered_by_mistake(self) -> Deputy:
        return add_deputy(congress=self.people.town, name="路误录", level="town", namesake=True, by=self.by).deputy

    @cached_property
    def other_term(self) -> OtherTerm:
        return record_other_term(congress=self.people.town, level=Level.CITY, number=9, by=self.people.insider)

    @cached_property
    def commendation(self) -> Commendation:
        people, meeting = self.people, {"decided_by": "镇人大主席团", "decided_on": date(2025, 12, 10)}
        return commend(
            congress=people.town, year=2025, term=people.term, mandates=[self.mandate], by=people.insider, **meeting
        )

    @cached_property
    def unit_entered_by_mistake(self) -> Department:
        return Department.objects.create(congress=self.people.town, name=f"误录{Department.objects.count()}局")

    @cached_property
    def congress_set_up_by_mistake(self) -> Congress:
        code = f"wujian{Congress.objects.count()}"
        return Congress.objects.create(code=code, name="误建镇人大", level="town", parent=self.people.town)

    @cached_property
    def released_return(self) -> OfficeReturn:
        town = self.people.town
        return release_return(sender=town, contents=Contents(town.name, 2020), by=self.people.insider)

    def _make_review(self) -> Plan:
        names = [TypedName("镇水利站")]
        return start_review(
            congress=self.people.town, scheme="department", names=names, meeting_on=self.today, by=self.by
        )

    @cached_property
    def draft_review(self) -> Plan:
        return self._make_review()

    @cached_property
    def reviewed_unit(self) -> Assessment:
        draft = self._make_review()
        write_steps(draft)
        return update(draft, state="running").assessments.get()

    @cached_property
    def tied_name(self) -> Assessment:
        later = factories.make_plan(self.people.town, year=next(self.cast.years))
        return update(add_name(later, "唐晓溪"), mandate=self.mandate)

    # -- duty, points and appraisal

    @cached_property
    def activity(self) -> Activity:
        return factories.make_activity(self.people.colleague, hours=-1)

    @cached_property
    def invitation(self) -> Attendance:
        invited = factories.make_activity(self.by, days=3).attendances.get(mandate=self.mandate)
        return answer_invitation(attendance=invited, comes=False, reason="出差", by=self.people.deputy)

    @cached_property
    def disputed_attendance(self) -> Attendance:
        held = update(factories.make_activity(self.by, days=-2), state="held")
        absent = held.attendances.get(mandate=self.mandate)
        return object_to_attendance(attendance=absent, words="我到会了", by=self.people.deputy)

    @cached_property
    def record(self) -> Record:
        set_rules(congress=self.people.town, one_check=True, reminds=False, basis="", by=self.by)
        title = f"走访第{Record.objects.count()}户"
        return add_record(mandate=self.mandate, kind="visit_voters", day=self.today, title=title, by=self.people.deputy)

    @cached_property
    def points_table(self) -> PointsTable:
        return points.draw_up_table(congress=self.people.town, rules=presets()["default"], by=self.by)

    @cached_property
    def quarter(self) -> Quarter:
        facts = {"year": next(self.cast.years), "number": 1, "check_until": self.today - timedelta(days=30)}
        return Quarter.objects.create(congress=self.people.town, **facts)

    @cached_property
    def appraisal(self) -> Appraisal:
        self._adopt_points()
        keep_points(self.people, year := next(self.cast.years))
        count_year(self.people.town, year)
        return begin_appraisal(congress=self.people.town, year=year, scheme="rongchang", by=self.by)

    @cached_property
    def appraisal_with_ratings(self) -> Appraisal:
        year = next(self.cast.years)
        return begin_appraisal(congress=self.people.town, year=year, scheme="tianhuangping", by=self.by)

    @cached_property
    def deputy_appraisal(self) -> DeputyAppraisal:
        year = 4060 - next(self.cast.years)  # one that the term has
        begun = begin_appraisal(congress=self.people.town, year=year, scheme="rongchang", by=self.by)
        return update(begun, check_until=self.today).deputy_appraisals.get(mandate=self.mandate)

    @cached_property
    def appraisal_objection(self) -> AppraisalObjection:
        return self.deputy_appraisal.appraisal.objections.create(mandate=self.people.other_mandate, words="漏记")

    # -- resignations and by-elections

    def _make_seat(self) -> Mandate:
        return make_deputy(self.people.town, self.people.term, f"路{Mandate.objects.count()}")

    @cached_property
    def exit_case(self) -> ExitCase:
        return exits.open_case(mandate=self._make_seat(), grounds=["health"], by=self.by)

    @cached_property
    def case_of_a_move(self) -> ExitCase:
        return exits.open_case(mandate=self._make_seat(), grounds=["moved"], by=self.by)

    @cached_property
    def exit_step(self) -> ExitStep:
        case = exits.open_case(mandate=self._make_seat(), grounds=["health"], by=self.by)
        return exits.record_talk(case=case, people="祝溪", text="已约谈", by=self.by)

    @cached_property
    def by_election(self) -> ByElection:
        vacancy = update(self._make_seat(), ended_on=self.today)
        return record_by_election(mandate=vacancy, name=f"补{vacancy.pk}", elected_on=self.today, by=self.by)

    # -- suggestions and stations

    def _make_suggestion(self, **text: Any) -> Suggestion:
        """Signed by two deputies, and submitted."""
        draft = factories.make_suggestion(self.people.deputy, self.people.other_mandate, **text)
        sign(suggestion=draft, by=self.people.other_deputy)
        return update(draft, state="submitted")

    @cached_property
    def draft_suggestion(self) -> Suggestion:
        return factories.make_suggestion(self.people.deputy, self.people.other_mandate, delegation=self.group)

    @cached_property
    def motion(self) -> Suggestion:
        return self._make_suggestion(kind="motion")

    @cached_property
    def suggestion_in_hand(self) -> Suggestion:
        submitted = self._make_suggestion()
        return factories.hand_over(submitted, self.by, self.cast.lead_unit, number=submitted.pk)

    @cached_property
    def suggestion_with_delay(self) -> Suggestion:
        submitted, unit = self._make_suggestion(), self.cast.lead_unit
        factories.hand_over(submitted, self.people.insider, unit, number=submitted.pk)
        answer(suggestion=submitted, text="将更换", contact="路平", promise="更换", due_on=self.today, by=unit)
        return move_promise(suggestion=submitted, reason="缺料", due_on=self.today + timedelta(9), by=unit)

    @cached_property
    def half_rated_suggestion(self) -> Suggestion:
        submitted, unit = self._make_suggestion(), self.cast.lead_unit
        factories.hand_over(submitted, self.by, unit, number=submitted.pk)
        answer(suggestion=submitted, text="已更换", contact="路平", by=unit)
        return rate(suggestion=submitted, process="satisfied", result="satisfied", by=self.people.deputy)

    @cached_property
    def station(self) -> Station:
        made = factories.make_station(self.by, self.mandate, name=f"第{Station.objects.count() + 1}联络站")
        for first in (self.today - timedelta(days=30), self.today + timedelta(days=30)):
            plan_rota(
                station=made, first=first, every="week", times=1, begins=time(9), ends=time(11), people=1, by=self.by
            )
        return update(made, keeper=self.cast.keeper)

    @cached_property
    def concern(self) -> Concern:
        return hear(station=self.station, text="路灯坏了三盏。", by=self.by).concern

    # -- what can be taken back

    @cached_property
    def sealed_supplement(self) -> Supplement:
        plan = seal_bundle(plan=self._make_plan(), by=self.by).plan
        attached = [Attachment("duty_report", "述职报告", "唐小溪", self.today, None)]
        return file_supplement(plan=plan, reason="迟交", attached=attached, by=self.by)

    @cached_property
    def unconfirmed_item(self) -> Item:
        about = factories.make_assessment(self._make_plan(sign_off=False), self.mandate)
        return about.items.create(problem="走访偏少", source="self", state="under_way", is_unconfirmed=True)

    @cached_property
    def carried_item(self) -> Item:
        later, earlier = (factories.make_assessment(self._make_plan(), self.mandate) for _year in range(2))
        old = earlier.items.create(problem="走访偏少", source="self", state="carried_over")
        return later.items.create(problem=old.problem, source="last_year", came_from=old)

    @cached_property
    def meeting_announced_from_a_tally(self) -> Meeting:
        about = factories.make_assessment(self._make_plan(announce="on_the_spot"), self.mandate)
        sheet = signed_sheet([about], announced_at_meeting=True, notified_on=self.today)
        return record_held_meeting(plan=about.plan, sheet=sheet, by=self.by).meeting

    @cached_property
    def meeting_with_void_count(self) -> Meeting:
        held = self._make_certified("private")
        make_results(meeting=held, by=self.by)
        Poll.objects.filter(code=held.poll_code).update(state="void")
        held.steps_done.create(step="close", by=self.by)
        return update(held, state="closed")

    @cached_property
    def work_plan(self) -> WorkPlan:
        facts = {"published_at": timezone.now(), "published_by": self.by}
        return WorkPlan.objects.create(congress=self.people.town, year=self.today.year - 1, **facts)

    @cached_property
    def appraisal_being_checked(self) -> Appraisal:
        return self.deputy_appraisal.appraisal

    @cached_property
    def answered_recording(self) -> Recording:
        twin = Recording.objects.get(pk=self.recording.pk)
        twin.pk, twin.code, twin.dispute, twin.answer = None, "ANSWERED", "日期不对", "已核对"
        twin.disputed_at = twin.answered_at = timezone.now()
        twin.save()
        return twin

    @cached_property
    def call_made(self) -> Call:
        notice = Notice.objects.create(congress=self.people.town, user=self.user, about="called", text="Good day")
        return Call.objects.create(notice=notice, made_at=timezone.now(), made_by=self.by)

    @cached_property
    def resolved_job(self) -> Job:
        facts = {"key": "resolved", "facts": {"resolved_from": "failed"}, "finished_at": timezone.now()}
        return Job.objects.create(kind="points.count", congress=self.people.town, state=Job.State.DONE, **facts)

    @cached_property
    def granted_leave(self) -> Attendance:
        invited = factories.make_activity(self.by, days=4).attendances.get(mandate=self.mandate)
        return update(invited, answer="excused", leave_reason="出差")

    @cached_property
    def record_by_office(self) -> Record:
        title = f"接待第{Record.objects.count()}人"
        return add_record(mandate=self.mandate, kind="visit_voters", day=self.today, title=title, by=self.by)

    @cached_property
    def answered_objection(self) -> AppraisalObjection:
        reply = {"reply": "已核对", "replied_at": timezone.now(), "replied_by": self.by}
        return self.deputy_appraisal.appraisal.objections.create(
            mandate=self.people.leader_mandate, words="少计", **reply
        )

    @cached_property
    def recorded_objection(self) -> AppraisalObjection:
        mandate = Mandate.objects.get(deputy=self.people.other_leader.deputy_id)
        made = self.deputy_appraisal.appraisal.objections.create(mandate=mandate, words="漏记")
        Recording.objects.create(
            congress=self.people.town,
            action="appraisal.object",
            target_type="appraisal.appraisalobjection",
            target_id=made.pk,
            happened_on=self.today,
            entered_by=self.by,
            deputy=mandate.deputy,
        )
        return made

    @cached_property
    def extended_report(self) -> DutyReport:
        later = factories.make_plan(self.people.town, year=next(self.cast.years))
        opened = open_report(assessment=factories.make_assessment(later, self.mandate), by=self.by)
        return extend_report(report=opened, due_on=self.today + timedelta(days=400), reason="住院", by=self.by)

    def _make_returned_report(self) -> DutyReport:
        later = factories.make_plan(self.people.town, year=next(self.cast.years))
        opened = open_report(assessment=factories.make_assessment(later, self.mandate), by=self.by)
        submit_report(report=opened, on_paper=True, by=recording(self.by, on=self.today))
        return return_report(report=opened, remarks="请补充不足", by=self.by)

    @cached_property
    def returned_report(self) -> DutyReport:
        return self._make_returned_report()

    @cached_property
    def waived_report(self) -> DutyReport:
        return waive_revision(report=self._make_returned_report(), reason="住院", by=self.by)

    def _make_poor_result(self) -> Result:
        about = factories.make_assessment(self._make_plan(after_poor=["second_report"]), self.mandate)
        poor = factories.make_result(about, ("不称职", 28), grade="不称职", state="fed_back")
        return update(poor, made_at=timezone.now() - timedelta(days=2), notified_at=timezone.now())

    @cached_property
    def poor_result(self) -> Result:
        return self._make_poor_result()

    @cached_property
    def poor_result_without_second_report(self) -> Result:
        return update(self._make_poor_result(), second_report_waiver="长期住院")

    def _make_corrected_result(self) -> Result:
        later = factories.make_plan(self.people.town, year=next(self.cast.years))
        told = factories.make_result(factories.make_assessment(later, self.mandate), ("优秀", 28), state="fed_back")
        return update(told, notified_at=timezone.now() - timedelta(days=2), corrected_at=timezone.now())

    @cached_property
    def corrected_result(self) -> Result:
        return self._make_corrected_result()

    @cached_property
    def corrected_result_that_was_given(self) -> Result:
        return update(self._make_corrected_result(), correction_given_on=self.today)

    @cached_property
    def announced_station(self) -> Station:
        made = factories.make_station(self.by, self.mandate, name=f"第{Station.objects.count() + 1}联络站")
        times = {"every": "week", "times": 1, "begins": time(9), "ends": time(11), "people": 1}
        plan_rota(station=made, first=self.today + timedelta(days=30), by=self.by, **times)
        announce_rota(station=made, by=self.by)
        return made

    @cached_property
    def reading(self) -> Reading:
        text = add_text(
            congress=self.people.town, shelf="law", text="办法\n第一条 内容", read_by=self.today, by=self.by
        )
        return read_text(text=text, by=self.people.deputy)

    @cached_property
    def recorded_reading(self) -> Reading:
        reader = Owner.of_deputy(self.people.other_mandate.deputy)
        return read_text(text=self.reading.text, by=as_recorder(self.by, on=self.today, owner=reader))

    @cached_property
    def suggestion_on_paper(self) -> Suggestion:
        text = {
            "title": "关于水渠的建议",
            "situation": "水渠堵了。",
            "proposal": "请清淤。",
            "wished": "",
            "others": [],
        }
        paper = record_paper(mandate=self.mandate, by=as_recorder(self.by, on=self.today), **text)
        return treat_as_letter(suggestion=paper, reason="属于个人诉求", by=self.by)

    @cached_property
    def text_with_reader(self) -> Text:
        return self.reading.text

    # -- library, public site and notifications

    @cached_property
    def recording(self) -> Recording:
        return Recording.objects.create(
            congress=self.people.town,
            action="report.submit_report",
            target_type="report.dutyreport",
            target_id=0,
            happened_on=timezone.localdate(),
            entered_by=self.by,
            deputy=self.mandate.deputy,
        )

    @cached_property
    def fed_back_on_paper(self) -> Result:
        later = factories.make_plan(self.people.town, year=next(self.cast.years))
        graded = factories.make_result(factories.make_assessment(later, self.mandate), ("优秀", 28))
        return feed_back(result=graded, text="", by=as_recorder(self.by, on=timezone.localdate(), note="当面"))

    @cached_property
    def objected_on_paper(self) -> Result:
        later = factories.make_plan(self.people.town, year=next(self.cast.years))
        told = factories.make_result(factories.make_assessment(later, self.mandate), ("优秀", 28), state="fed_back")
        return raise_objection(result=told, text="票数有误", by=as_recorder(self.by, on=timezone.localdate())).result

    @cached_property
    def report_with_original(self) -> DutyReport:
        later = factories.make_plan(self.people.town, year=next(self.cast.years))
        opened = open_report(assessment=factories.make_assessment(later, self.mandate), by=self.by)
        report = submit_report(report=opened, on_paper=True, by=as_recorder(self.by, on=timezone.localdate()))
        add_original(report=report, data=b"%PDF-1.4", file_name="原件.pdf", by=self.by)
        return report

    @cached_property
    def report_on_paper(self) -> DutyReport:
        later = factories.make_plan(self.people.town, year=next(self.cast.years))
        opened = open_report(assessment=factories.make_assessment(later, self.mandate), by=self.by)
        return submit_report(report=opened, on_paper=True, by=as_recorder(self.by, on=timezone.localdate()))

    @cached_property
    def disputed_recording(self) -> Recording:
        twin = Recording.objects.get(pk=self.recording.pk)
        twin.pk, twin.code, twin.disputed_at = None, "DISPUTED", timezone.now()
        twin.dispute = "日期不对"
        twin.save()
        return twin

    @cached_property
    def text(self) -> Text:
        file = ContentFile(b"x", name="登记表.docx")
        return add_text(congress=self.people.town, shelf="template", title="登记表", file=file, by=self.by)

    @cached_property
    def article(self) -> Article:
        return Article.objects.create(congress=self.people.town, title="会议召开", text="今日召开。")

    @cached_property
    def call(self) -> Call:
        notice = Notice.objects.create(congress=self.people.town, user=self.user, about="hello", text="Good day")
        return Call.objects.create(notice=notice)

    @cached_property
    def job(self) -> Job:
        key = f"mail:{Job.objects.count()}"
        return Job.objects.create(
            kind="notice.mail", key=key, facts={"notice": 0}, congress=self.people.town, state=Job.State.FAILED
        )

    @cached_property
    def chat(self) -> GroupChat:
        return GroupChat.objects.create(congress=self.people.town, name="工作群", address="json://127.0.0.1")
