"""The first half of the walker's world: the people, the roster and the yearly cycle."""

from dataclasses import fields
from datetime import timedelta
from functools import cached_property
from typing import Any

from django.db.models import Model
from django.utils import timezone

from evaluation.base.core.recording import recording
from evaluation.base.roster import models as roster
from evaluation.base.roster.actions.table_imports import keep_upload, save_upload
from evaluation.base.roster.queries.people import system_membership
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.actions.filing import file_paper
from evaluation.cycle.archive.actions.final_versions import upload_final
from evaluation.cycle.archive.actions.issue_letter import issue_letter
from evaluation.cycle.archive.actions.seal_bundle import seal_bundle
from evaluation.cycle.archive.models import Bundle
from evaluation.cycle.meeting.actions.attendees import invite_attendees, sign_in
from evaluation.cycle.meeting.actions.practice import start_practice
from evaluation.cycle.meeting.actions.prepare import reopen_meeting
from evaluation.cycle.meeting.actions.run_sheet import add_remark, add_speech, start_clock
from evaluation.cycle.meeting.attendees.invitees import Invitee
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.states import RemarkKind
from evaluation.cycle.opinion.actions.collecting import close_collection
from evaluation.cycle.opinion.actions.posters import make_poster
from evaluation.cycle.opinion.models import Opinion, OpinionPoster
from evaluation.cycle.plan.actions.assessments import defer_assessment
from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.actions.publishing import record_approval
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.rectification.actions.deciding import approve_item
from evaluation.cycle.rectification.actions.lists import close_list
from evaluation.cycle.rectification.models import Decision, Dispute, Item
from evaluation.cycle.report import actions as report
from evaluation.cycle.report.models import DutyReport
from evaluation.cycle.result.actions import acknowledge_result
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.tally.actions import record_held_meeting
from evaluation.outcomes.appraisal.importers import EarlierResultsImporter
from evaluation.outcomes.points.models import PointsTable
from evaluation.outcomes.points.schemes import presets, table_data
from tests import factories
from tests.evaluation.base.roster.taking import NEW, take
from tests.evaluation.base.roster.taking import roster as roster_file
from tests.evaluation.cycle.meeting.hall import Hall
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.factories import open_report
from tests.people import People, join, make_deputy, make_user


class Cast:
    """`people`, and somebody in each role that they lack."""

    def __init__(self, people: People) -> None:
        self.people, self.years = people, iter(range(2026, 0, -1))
        self.lead_unit = factories.make_department(people.insider)
        self.supporting_unit = factories.make_department(people.insider, "财政局", "钱丰")
        self.keeper = join(make_user("zhanzhang", "詹章"), people.town, Role.KEEPER)
        self.auditor = join(make_user("shenji", "沈纪"), people.town, Role.AUDITOR)
        self.second_organiser = join(make_user("fuzhuren", "傅竹"), people.town, Role.ORGANISER)
        self.former_organiser = join(make_user("qianren", "钱任"), people.town, Role.ORGANISER, ended_at=timezone.now())
        self.system = system_membership(people.town)
        known = [*(getattr(people, one.name) for one in fields(people)), *vars(self).values()]
        self.everybody = [one for one in known if isinstance(one, roster.Membership)]


class Cycle:
    def __init__(self, cast: Cast) -> None:
        self.cast, self.people, self.by, self.today = cast, cast.people, cast.people.insider, timezone.localdate()

    # -- roster

    @cached_property
    def congress(self) -> roster.Congress:
        town, by = self.people.town, self.by
        self._adopt_points()
        factories.make_activity(by, days=0)
        sheet = {"signed_by": "何清"}
        issue_letter(
            congress=town, plan=self.plan, key="mobilisation", code="青人", year=2026, number=1, sheet=sheet, by=by
        )
        upload_final(congress=town, plan=self.plan, key="upward", files=[("报告.pdf", b"%PDF-1.4")], by=by)
        return town

    def _adopt_points(self) -> None:
        facts = {"data": table_data(presets()["default"]), "state": "adopted"}
        PointsTable.objects.get_or_create(congress=self.people.town, year=1900, defaults=facts)

    @cached_property
    def congress_between_terms(self) -> roster.Congress:
        roster.Term.objects.filter(congress=self.people.neighbour).update(ended_on=self.today - timedelta(days=9))
        return self.people.neighbour

    @cached_property
    def term(self) -> roster.Term:
        return self.people.term

    @cached_property
    def closed_term_without_roster(self) -> roster.Term:
        days = {"started_on": self.today - timedelta(days=90), "ended_on": self.today + timedelta(days=9)}
        return roster.Term.objects.create(congress=self.people.district, number=roster.Term.objects.count(), **days)

    @cached_property
    def group(self) -> roster.DeputyGroup:
        return self.people.first_group

    @cached_property
    def deputy(self) -> roster.Deputy:
        return self.mandate.deputy

    @cached_property
    def mandate(self) -> roster.Mandate:
        self._adopt_points()
        return self.people.deputy_mandate

    @cached_property
    def ended_mandate(self) -> roster.Mandate:
        return update(make_deputy(self.people.town, self.term, "离任者"), ended_on=self.today)

    @cached_property
    def mandate_that_ends_before_it_begins(self) -> roster.Mandate:
        seat = make_deputy(self.people.town, self.term, "误录者")
        return update(seat, started_on=self.today, ended_on=self.today - timedelta(days=1))

    @cached_property
    def user(self) -> roster.User:
        return self.people.deputy.user

    @cached_property
    def closed_user(self) -> roster.User:
        return update(self.cast.former_organiser.user, is_active=False)

    @cached_property
    def membership(self) -> roster.Membership:
        return self.people.other_leader

    @cached_property
    def link(self) -> roster.PersonalLink:
        facts = {"digest": "0" * 64, "made_by": self.by.user, "expires_at": timezone.now() + timedelta(days=9)}
        return roster.PersonalLink.objects.create(user=self.user, congress=self.people.town, **facts)

    @cached_property
    def roster_import(self) -> roster.RosterImport:
        take(self.people, roster_file(NEW))
        return roster.RosterImport.objects.get()

    @cached_property
    def table_import(self) -> roster.TableImport:
        importer = EarlierResultsImporter(self.by)
        data = "姓名,年度,得分\n唐小溪,2017,80".encode()
        table = keep_upload(importer, "往年.csv", data)
        save_upload(importer, table, importer.read(data))
        return roster.TableImport.objects.get(pk=table.pk)

    # -- the year

    def _make_plan(self, **rules: Any) -> Plan:
        return factories.make_plan(self.people.town, year=next(self.cast.years), **rules)

    @cached_property
    def draft_plan(self) -> Plan:
        draft = create_plan(congress=self.people.town, scheme="town", year=next(self.cast.years), by=self.by)
        choose_deputies(plan=draft, mandates=[self.mandate], by=self.by)
        record_approval(plan=draft, body="主席团", decided_on=self.today, by=self.by)
        return draft

    @cached_property
    def draft_for_the_towns(self) -> Plan:
        by = self.people.superior
        draft = create_plan(congress=self.people.district, scheme="town", year=next(self.cast.years), by=by)
        record_approval(plan=draft, body="主任会议", decided_on=self.today, by=by)
        return draft

    @cached_property
    def plan_to_seal(self) -> Plan:
        return factories.make_plan(self.people.town, year=next(self.cast.years) - 100)  # its papers may be destroyed

    @cached_property
    def plan(self) -> Plan:
        return self._make_plan(channels=["visit", "web"], announce="private", escalate_after_days=1)

    @cached_property
    def bundle(self) -> Bundle:
        sealed = seal_bundle(plan=self._make_plan(), by=self.by)
        late = {"kind": "agenda", "file_name": "议程.pdf", "data": b"%PDF-1.4", "uploaded": True}
        file_paper(plan=sealed.plan, by=self.by, **late)  # or a correction would not differ
        return sealed

    @cached_property
    def assessment(self) -> Assessment:
        return factories.make_assessment(self.plan, self.mandate)

    @cached_property
    def closed_assessment(self) -> Assessment:
        about = factories.make_assessment(self.plan, self.people.leader_mandate)
        close_collection(assessment=about, by=self.by)
        return close_list(assessment=about, by=self.by)

    @cached_property
    def deferred_assessment(self) -> Assessment:
        about = factories.make_assessment(self._make_plan(), self.mandate)
        return defer_assessment(assessment=about, reason="住院", by=self.by)

    @cached_property
    def report(self) -> DutyReport:
        opened = open_report(assessment=self.assessment, by=self.by)
        return report.save_draft(report=opened, text="初稿", lock_version=0, by=self.people.deputy)

    @cached_property
    def poster(self) -> OpinionPoster:
        return make_poster(plan=self.plan, assessment=self.assessment, by=self.by)

    @cached_property
    def opinion(self) -> Opinion:
        facts = {"channel": "web", "heard_on": self.today, "text": "路灯坏了", "state": "quarantined"}
        return Opinion.objects.create(assessment=self.assessment, collector=self.by, **facts)

    @cached_property
    def result(self) -> Result:
        return factories.make_result(self.assessment, ("优秀", 28))

    @cached_property
    def acknowledged_on_paper(self) -> Result:
        later = factories.make_plan(self.people.town, year=next(self.cast.years))
        told = factories.make_result(factories.make_assessment(later, self.mandate), ("优秀", 28), state="fed_back")
        return acknowledge_result(result=told, by=recording(self.by, on=timezone.localdate()))

    @cached_property
    def plan_to_publish(self) -> Plan:
        later = factories.make_plan(self.people.town, year=next(self.cast.years), published_later=True)
        factories.make_result(factories.make_assessment(later, self.mandate), ("优秀", 28), state="fed_back")
        return later

    @cached_property
    def item(self) -> Item:
        return Item.objects.create(assessment=self.assessment, problem="走访偏少", source="opinion")

    @cached_property
    def overdue_item(self) -> Item:
        facts = {"source": "opinion", "state": "under_way", "due_on": self.today - timedelta(days=9)}
        return Item.objects.create(assessment=self.assessment, problem="答复偏慢", **facts)

    @cached_property
    def stranded_item(self) -> Item:
        mandate = update(make_deputy(self.people.town, self.term, "辞职者"), ended_on=self.today)
        about = factories.make_assessment(self.plan, mandate)
        return Item.objects.create(assessment=about, problem="走访偏少", source="opinion")

    @cached_property
    def proposed_item(self) -> Item:
        return Item.objects.create(assessment=self.assessment, problem="学习不够", source="self", is_proposal=True)

    @cached_property
    def assessment_with_a_proposal(self) -> Assessment:
        about = factories.make_assessment(self._make_plan(), self.mandate)
        about.items.create(problem="学习不够", source="self", is_proposal=True)
        return about

    @cached_property
    def decision(self) -> Decision:
        words = {"problem": "高速没有出口", "outcome": "not_taken_up", "reason": "属省级规划事项"}
        return Decision.objects.create(assessment=self.assessment, by=self.by, **words)

    @cached_property
    def dispute(self) -> Dispute:
        item = Item.objects.create(assessment=self.assessment, problem="路面积水", source="opinion", state="closed")
        return item.disputes.create(opinion=self.opinion)

    @cached_property
    def approved_item(self) -> Item:
        item = Item.objects.create(assessment=self.assessment, problem="调研不深", source="self", is_proposal=True)
        return approve_item(item=item, by=self.by)

    # -- meetings

    def _make_hall(self, **rules: Any) -> Hall:
        first = not roster.VoterRep.objects.filter(name="选民02").exists()
        return Hall.make(self.people, "town", 7 if first else 0, year=next(self.cast.years), **rules).prepare()

    @cached_property
    def meeting(self) -> Meeting:
        hall = self._make_hall()
        sign_in(attendee=hall.voters[0], by=self.by)
        return reopen_meeting(meeting=hall.meeting, by=self.by)

    @cached_property
    def meeting_of_two_halls(self) -> Meeting:
        return self._make_hall(voter_groups=[{"name": name, "weight": "0"} for name in ("主会场", "分会场")]).meeting

    @cached_property
    def practice(self) -> Meeting:
        hall = self._make_hall()
        copy = start_practice(meeting=hall.meeting, by=self.by)
        invite_attendees(meeting=copy, people=[Invitee(hall.voters[-1].name, "来宾")], by=self.by)
        return copy

    @cached_property
    def meeting_with_speaker(self) -> Meeting:
        hall = self._make_hall().call().arrive().do("sign_in")
        start_clock(agenda_item=hall.place(), by=self.by)
        add_remark(agenda_item=hall.place(), kind=RemarkKind.QUESTION, text="路灯？", by=self.by)
        add_speech(meeting=hall.fresh(), kind="leadership", text="抓好整改。", by=self.by)
        return hall.hand_out().fresh()

    @cached_property
    def meeting_to_announce(self) -> Meeting:
        return self._make_certified("on_the_spot")

    @cached_property
    def meeting_to_keep_private(self) -> Meeting:
        return self._make_certified("private")

    @cached_property
    def meeting_counted_by_hand(self) -> Meeting:
        about = factories.make_assessment(self._make_plan(), self.mandate)
        return record_held_meeting(plan=about.plan, sheet=signed_sheet([about]), by=self.by).meeting

    def _make_certified(self, announce: str) -> Meeting:
        hall = self._make_hall(announce=announce).call().arrive().do("sign_in", "quorum").enrol()
        return hall.do("scrutineers", "box").speak().hand_out().do("slips").vote(*["00"] * 7).certify().fresh()


def update[M: Model](row: M, **values: object) -> M:
    type(row)._base_manager.filter(pk=row.pk).update(**values)
    row.refresh_from_db()
    return row
