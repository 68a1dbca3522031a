"""A town's year, lived through the real actions, with a marker in every private fact.

A new private fact gets a line in `MARKERS`, under the name of its row in docs/reference/roles.md, and is planted here.
"""

from dataclasses import dataclass, replace
from decimal import Decimal

from django.utils import timezone

from evaluation.base.core.forms.scans import ScannedFile
from evaluation.base.core.recording import recording
from evaluation.base.roster.actions.mandates import grant_leave
from evaluation.base.roster.models import Deputy, Mandate, Membership, User
from evaluation.base.roster.models.deputy import TERM_DETAILS
from evaluation.base.roster.saving.rows import mark_namesakes
from evaluation.base.roster.states import Level, Role
from evaluation.cycle.archive.actions.final_versions import upload_final
from evaluation.cycle.archive.actions.seal_bundle import ask_for_kit
from evaluation.cycle.archive.actions.supplements import file_supplement
from evaluation.cycle.opinion.actions.collecting import add_opinion
from evaluation.cycle.opinion.actions.settling import refer_opinion, reword_opinion, set_aside_opinion
from evaluation.cycle.opinion.states import Channel
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.own_steps.actions import StepTerms, add_own_step
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.selection.proposal import proposed_mandates
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.rectification.actions.disputes import accept_dispute
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.matters.actions.entries import open_matter
from evaluation.cycle.rectification.matters.actions.handing import hand_over_matter
from evaluation.cycle.report.actions import save_draft
from evaluation.cycle.result import actions as results
from evaluation.cycle.result.follow_up.actions import record_talk
from evaluation.cycle.result.models import Result, VoterRemark
from evaluation.cycle.result.own_steps.actions import record_step
from evaluation.cycle.result.tally.actions import record_held_meeting
from evaluation.outcomes.appraisal.actions.appraising import begin_appraisal
from evaluation.outcomes.appraisal.actions.term_change import ask_for_files
from evaluation.outcomes.points.models import YearScore
from evaluation.outcomes.succession.actions import exits
from evaluation.work.station.actions.concerns import hear, pass_on
from evaluation.work.suggestion.actions.departments import answer, receive
from evaluation.work.suggestion.actions.office import accept, hand_over
from evaluation.work.suggestion.actions.raisers import submit
from tests.evaluation.cycle.result.raised.town import pass_comment_on, withhold_comment
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.factories import (
    make_assessment,
    make_department,
    make_plan,
    make_station,
    make_suggestion,
    open_report,
    release_opinion,
)
from tests.people import PASSWORD, join, make_deputy, make_user
from voting.count.totals import SheetTotals, TotalsRow
from workflows.jobs.run import run_due
from workflows.rehearsal.duty_year import live_a_year
from workflows.rehearsal.play import play
from workflows.rehearsal.stations import publish
from workflows.rehearsal.world import OFFICES
from workflows.rehearsal.year import begin

SEARCH = "密语"  # in every text that holds a marker
UNTOLD, TOLD, SHEET, WORDS, UNREAD, SHARED, RECORDED, TALK, REPORT, PLAN, OPINION, ITEM, PARTY = (
    f"QZ{number}X" for number in range(10, 23)
)
BAND, CONFIDENTIAL, NOTE, VOTER, FINAL, SUPPLEMENT = (f"QZ{number}X" for number in range(30, 36))
MATTER, TOPIC = "QZ61X", "QZ62X"
STEP, EXIT, DISPUTE = "QZ57X", "QZ47X", "QZ48X"
EMPLOYER = "QZ49X"  # tells `subject` from a namesake for all who sign in, and for nobody else
UNTOLD_VOTES, TOLD_VOTES, POINTS, TOTAL = "8467", "7391", "613.57", "529.43"
DEPUTY_PHONE, VOTER_PHONE = "13977391846", "13955284617"
MARKERS = {
    "A result before the deputy is told": (UNTOLD, UNTOLD_VOTES),
    "A result given in private, a recorded tally too": (TOLD, TOLD_VOTES),
    "The scan of a signed tally sheet": (SHEET,),
    "Feedback, objection and answer": (WORDS,),
    "Note and scans of a reply that the office recorded": (RECORDED,),
    "Ballot comments that are unread or held back": (UNREAD,),
    "Ballot comments that were shared": (SHARED,),
    "A talk and its scans": (TALK,),
    "A deputy's outcome, note and files on an office's own step": (STEP,),
    "A case of talk and resignation, with its papers": (EXIT,),
    "A draft report": (REPORT,),
    "A draft plan": (PLAN,),
    "An opinion that is not released, and the original of a reworded one": (OPINION,),
    "A rectification item": (ITEM,),
    "The topic and villages of a public matter, and the letter to its unit": (MATTER, TOPIC),
    "A voter's note on an item, and what the office found": (DISPUTE,),
    "The final version of a feedback letter": (FINAL,),
    "A supplement to the archive": (SUPPLEMENT,),
    "A deputy's telephone number": (DEPUTY_PHONE,),
    "A deputy's party, ethnic group, education and reason for leave": (PARTY,),
    "Points before publication": (POINTS,),
    "An appraisal that is not final": (BAND, TOTAL),
    "A confidential suggestion": (CONFIDENTIAL,),
    "A note between station or office and unit": (NOTE,),
    "A voter's words at a station": (VOTER,),
    "A voter's telephone number": (VOTER_PHONE,),
}


@dataclass(frozen=True)
class Reader:
    """`column` of the table in roles.md. `is_concerned`: the planted facts are this person's own in that role."""

    name: str
    column: str
    member: Membership | None
    is_concerned: bool = False


def text(marker):
    return f"{SEARCH} {marker}"


def scan(marker):
    return ScannedFile(f"{marker}.pdf", f"%PDF-1.4 {marker}".encode())


def three_deputies(world, plan):
    """For the rehearsal's choice: a member of the first group, the leader of the second and one of its members."""
    proposed = proposed_mandates(plan)
    world.left_out = ["其余代表明年述职"]
    return [proposed[1], proposed[3], proposed[4]]


class MarkedYear:
    """The facts are about `subject`. `untold` leads another group, and `peer` reports in that group."""

    def __init__(self, clock, chance, out):
        office = replace(OFFICES["town"], rules={"ballot_remarks": True})
        self.world = world = begin(office, clock, chance, out, PASSWORD)
        world.remarks = (text(UNREAD), text(SHARED))
        self.plan, self.congress, self.office = world.plan, world.congress, world.organiser
        self.subject, self.untold, self.peer = self.plan.assessments.order_by("pk")
        self.leader, self.deputy = self.subject.reviewer, world.as_deputy(self.subject)
        Deputy.objects.filter(pk=self.deputy.deputy_id).update(
            phone=DEPUTY_PHONE, party=text(PARTY), ethnicity=text(PARTY), education=text(PARTY)
        )
        kept = Deputy.objects.values(*TERM_DETAILS).get(pk=self.deputy.deputy_id)  # as the end of a term keeps them
        Mandate.objects.filter(deputy=self.deputy.deputy_id).update(last_details=kept)
        User.objects.filter(pk=self.deputy.user_id).update(phone=DEPUTY_PHONE)
        self.readers = {reader.name: reader for reader in self._readers()}

    def member(self, name):
        return self.readers[name].member

    def _readers(self):
        def new(name, role, congress=self.congress, **links):
            return join(make_user(name, f"读者{name}"), congress, role, **links)

        above = type(self.congress).objects.create(code="yunlan", name="云岚区人大", level=Level.DISTRICT)
        type(self.congress).objects.filter(pk=self.congress.pk).update(parent=above)
        other = self.world.as_deputy(self.untold)
        other_leader = other.user.memberships.get(role=Role.GROUP_LEADER, group=self.peer.group)
        group = self.subject.group
        return [
            Reader("organiser", "Organiser", self.office),
            Reader("administrator", "Administrator", new("admin", Role.ADMINISTRATOR)),
            Reader("presidium", "Presidium", new("presidium", Role.PRESIDIUM)),
            Reader("leader", "Group leader", self.leader, is_concerned=True),
            Reader("other leader", "Group leader", other_leader),
            Reader("deputy", "Deputy", self.deputy, is_concerned=True),
            Reader("other deputy", "Deputy", other),
            Reader("collector", "Collector", new("collector", Role.COLLECTOR, group=group), is_concerned=True),
            Reader("teller", "Teller", new("teller", Role.TELLER)),
            Reader("unit", "Unit", make_department(self.office), is_concerned=True),
            Reader("other unit", "Unit", make_department(self.office, "教育局", "文晓")),
            Reader("liaison officer", "Liaison officer", new("keeper", Role.KEEPER), is_concerned=True),
            Reader("other liaison officer", "Liaison officer", new("keeper2", Role.KEEPER)),
            Reader("auditor", "Auditor", new("auditor", Role.AUDITOR)),
            Reader("superior", "Superior office", new("superior", Role.ORGANISER, above)),
            Reader("nobody", "Public", None),
        ]

    def live(self):
        publish(self.world)
        play(self.world, until="cycle.opinions")
        self._opinion()
        self._matter()
        play(self.world, until="outcome.feed_back")
        self._results()
        self._own_step()
        play(self.world, until="cycle.archive")
        self._final(f"feedback_letter-{self.subject.code}", FINAL)
        play(self.world)
        file_supplement(plan=self.plan, reason=text(SUPPLEMENT), papers=self.plan.papers.all()[:1], by=self.office)
        # as before sealing, so that the working pages are looked at together with the archive
        Plan.objects.filter(pk=self.plan.pk).update(state=PlanState.RUNNING)
        self._untold()
        self._dispute()
        self._other_years()
        self._suggestion()
        self._concern()
        live_a_year(self.world)
        self._scores()
        self._exit_case()
        self._namesake()
        grant_leave(mandate=self.subject.mandate, reason=text(PARTY), by=self.office)
        ask_for_files(congress=self.congress, by=self.office)
        ask_for_kit(meeting=self.subject.agenda_items.get().meeting, by=self.office)
        run_due()
        return self

    def _opinion(self):
        channel, today = rules_of(self.plan).channels[0], timezone.localdate()
        said = {"assessment": self.subject, "channel": channel, "heard_on": today, "text": text(OPINION)}
        aside, referred, reworded = (add_opinion(**said, by=self.member("collector")) for _ in range(3))
        assert self.subject.reviewer == self.leader  # who reviews, and must find none of these words
        set_aside_opinion(opinion=aside, reason="与履职无关", by=self.office)
        refer_opinion(opinion=referred, body="镇纪委", by=self.office)
        release_opinion(reword_opinion(opinion=reworded, text="希望多走访", by=self.office), self.office)

    def _matter(self):
        """It is raised with `subject`, who reads the words but not the village. A referred opinion gets a topic too."""
        today, by = timezone.localdate(), self.office
        said = {"channel": Channel.SURVEY, "heard_on": today, "text": "自来水发黄", "nature": "public"}
        opinion = release_opinion(add_opinion(assessment=self.subject, place=text(MATTER), **said, by=by), by)
        self.subject.opinions.filter(state="referred", text=text(OPINION)).update(label=text(OPINION))
        matter = open_matter(plan=self.plan, statements=[f"opinion-{opinion.pk}"], topic=text(TOPIC), by=by)
        hand_over_matter(matter=matter, unit="镇供水站", day=today, due_on=today, by=by)

    def _results(self):
        """Every ballot carries one of two comments; only `subject` is told one of them."""
        by, today = self.office, timezone.localdate()
        shared = self.subject.voter_remarks.filter(text=text(SHARED)).values_list("pk", flat=True)[:1]
        shared = set(shared)
        for comment in VoterRemark.objects.all():
            (pass_comment_on if comment.pk in shared else withhold_comment)(comment, by)
        Result.objects.filter(assessment=self.subject).update(grade=TOLD)
        for about in (self.peer, self.subject):
            result = results.feed_back(result=Result.objects.get(assessment=about), text=text(WORDS), by=by)
            clerk = recording(by, on=today, note=text(RECORDED), scans=[scan(RECORDED)])
            results.raise_objection(result=result, text=text(WORDS), by=clerk)
            results.answer_objection(result=result, answer=text(WORDS), by=by)
            talker = recording(by, on=today, scans=[scan(TALK)])
            record_talk(result=result, day=today, talked_by="何清", summary=text(TALK), by=talker)
        add_item(assessment=self.subject, problem=text(ITEM), by=by)

    def _own_step(self):
        step = add_own_step(plan=self.plan, terms=StepTerms("鉴定", "meeting", "deputies"), by=self.office)
        today = timezone.localdate()
        clerk = recording(self.office, on=today, scans=[scan(STEP)])
        record_step(step=step, about=self.subject, day=today, note=text(STEP), by=clerk)

    def _final(self, key, marker):
        file = scan(marker)
        upload_final(congress=self.congress, plan=self.plan, key=key, files=[(file.name, file.data)], by=self.office)

    def _untold(self):
        """No year is sealed with such a result, so it is put back afterwards. `leader` is named to give it."""
        result = Result.objects.filter(assessment=self.untold)
        result.update(state="graded", grade=UNTOLD, notified_at=None, notified_entered_at=None, acknowledged_at=None)
        result.get().grades.filter(order=1).update(count=UNTOLD_VOTES)
        self.plan.assessments.filter(pk=self.untold.pk).update(reviewer=self.leader)

    def _dispute(self):
        """It reopens the item and its list, so that both histories are looked at."""
        opinion = self.subject.opinions.get(original=text(OPINION))
        items = self.subject.items.filter(problem=text(ITEM))
        items.update(state="closed")
        dispute = items.get().disputes.create(opinion=opinion, note=text(DISPUTE))
        self.subject.opinions.filter(pk=opinion.pk).update(resolved=False, resolved_note=dispute.note)
        accept_dispute(dispute=dispute, reason=text(DISPUTE), by=self.office)

    def _other_years(self):
        by, today, votes = self.office, timezone.localdate(), int(TOLD_VOTES)
        create_plan(congress=self.congress, scheme="town", year=2028, title=text(PLAN), by=by)
        self.on_paper = about = make_assessment(make_plan(self.congress, year=2025), self.subject.mandate)
        save_draft(report=open_report(assessment=about, by=by), text=text(REPORT), lock_version=0, by=self.deputy)
        row = TotalsRow((votes, *[0] * (len(rules_of(about.plan).scale) - 2), 9000 - votes), 0, 0)
        totals = SheetTotals(due=9000, present=9000, issued=9000, returned=9000, invalid=0, rows=(row,))
        sheet = signed_sheet([about], totals=totals, notified_on=today, scans=(scan(SHEET),))
        record_held_meeting(plan=about.plan, sheet=sheet, by=by)

    def _suggestion(self):
        by, unit, secret = self.office, self.member("unit"), text(CONFIDENTIAL)
        draft = make_suggestion(self.deputy, title=secret, situation=secret, proposal=secret)
        suggestion = {"suggestion": submit(suggestion=draft, by=self.deputy)}
        accept(**suggestion, series="本年第一次会议", number=1, is_confidential=True, by=by)
        hand_over(**suggestion, lead=unit.department, by=by)
        receive(**suggestion, by=unit)
        answer(**suggestion, text=secret, contact="路平", answer_class="done", by=unit)
        open_one = submit(suggestion=make_suggestion(self.deputy), by=self.deputy)
        accept(suggestion=open_one, series="本年第一次会议", number=2, by=by)

    def _concern(self):
        keeper, station = self.member("liaison officer"), make_station(self.office, self.subject.mandate)
        station.keeper = keeper
        station.save()
        concern = hear(station=station, text=text(VOTER), phone=VOTER_PHONE, by=keeper).concern
        pass_on(concern=concern, department=self.member("unit").department, words=text(NOTE), by=keeper)

    def _exit_case(self):
        by, words = self.office, text(EXIT)
        case = exits.open_case(mandate=self.subject.mandate, grounds=["health"], details=words, by=by)
        clerk = recording(by, on=timezone.localdate(), note=words, scans=[scan(EXIT)])
        exits.record_talk(case=case, people=words, text=words, by=clerk)

    def _namesake(self):
        mandate = self.subject.mandate
        make_deputy(self.congress, mandate.term, mandate.deputy.name)
        Deputy.objects.filter(pk=mandate.deputy_id).update(employer_title=EMPLOYER)
        mark_namesakes(self.congress)

    def _scores(self):
        mandate, year = self.subject.mandate, timezone.localdate().year
        appraisal = begin_appraisal(congress=self.congress, year=year, scheme="halves", by=self.office)
        run_due()
        assert appraisal.deputy_appraisals.filter(mandate=mandate).update(total=Decimal(TOTAL), band=BAND)
        assert YearScore.objects.filter(mandate=mandate, year=year).update(points=Decimal(POINTS))
