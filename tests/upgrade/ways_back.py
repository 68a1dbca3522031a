"""The ways back, tried on the rows that a release stored. Each is rolled back, so the office goes on as it would."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

from django.db.models import Q
from django.urls import reverse
from django.utils import timezone

from documents.bundle.verify import verify as verify_bundle
from evaluation.base.core.models import Todo
from evaluation.base.core.transitions import allowed
from evaluation.base.roster.actions.congress import correct_term, take_back_term
from evaluation.base.roster.actions.mandates import add_deputy
from evaluation.base.roster.models import Mandate, Membership, RosterImport, StandingMember, Term, User, VoterRep
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.actions.seal_bundle import correct_bundle
from evaluation.cycle.archive.queries import current_bundle
from evaluation.cycle.meeting.models import Attendee, Meeting
from evaluation.cycle.meeting.queries import poll_of
from evaluation.cycle.meeting.recorded import tally_of
from evaluation.cycle.plan.actions.assessments import add_assessment, remove_assessment
from evaluation.cycle.plan.actions.ending import delete_plan
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.plan.todos import period_of
from evaluation.cycle.result.queries import results_of
from evaluation.cycle.result.tally.actions import correct_tally, sheet_of
from evaluation.cycle.single.counts import withdraw_tally
from evaluation.cycle.single.taking_back import delete_meeting, withdraw_meeting
from evaluation.cycle.single.transitions import DELETE
from evaluation.outcomes.succession.actions.seats import change_term
from tests.people import sign_in
from tests.walker.voiding import void_count
from tests.walker.walker import undone

REASON = "升级前录错"


def take(*ways) -> None:
    """Each way on the first row that it fits."""
    for way in ways:
        row = next(iter(ROWS[way]()), None)
        assert row, f"nothing is stored for {way.__name__}"
        congress = row.plan.congress_id if isinstance(row, Meeting) else row.congress_id
        by = Membership.objects.filter(congress=congress, role=Role.ORGANISER, ended_at=None).earliest("pk")
        with undone():
            User.objects.update(must_change_password=False, password_changed_at=timezone.now())
            way(row, by)
            _open(by, "/")


def _open(by, address):
    assert (status := sign_in(by).get(address, follow=True).status_code) == 200, f"{address} answers {status}"


def _asked(plan):
    return set(Todo.objects.filter(period=period_of(plan)).values_list("key", flat=True))


def delete_a_draft(plan, by):
    number = plan.pk
    delete_plan(plan=plan, by=by)
    assert not Plan.objects.filter(pk=number).exists()


def delete_a_meeting(meeting, by):
    plan, number = meeting.plan, meeting.pk
    delete_meeting(meeting=meeting, by=by)
    assert not Meeting.objects.filter(pk=number).exists()
    assert _asked(plan), "nobody is asked for another meeting"


def add_a_deputy(plan, by):
    before, listed = _asked(plan), plan.assessments.earliest("order").mandate
    mandate = add_deputy(congress=plan.congress, name="样例新代表", level=listed.level, by=by)
    added = add_assessment(plan=plan, mandate=mandate, group=listed.group, by=by)
    assert Todo.objects.filter(subject_type="plan.assessment", subject_id=added.pk).exists()
    _open(by, reverse("year_of", args=[plan.code]))
    remove_assessment(assessment=added, by=by)
    assert _asked(plan) == before, _asked(plan) ^ before


def undo_a_change_of_term(term, by):
    mandates = Mandate.objects.filter(term=term).order_by("pk").values_list("pk", "ended_on", "end_reason")
    roles = Membership.objects.filter(congress=term.congress_id, ended_at=None).order_by("pk").values_list("pk")
    before, today = (list(mandates), list(roles), set(Todo.objects.values_list("key"))), timezone.localdate()
    new = change_term(congress=term.congress, number=term.number + 1, started_on=today, by=by)
    assert not mandates.filter(ended_on=None).exists()
    take_back_term(term=correct_term(term=new, started_on=today + timedelta(days=9), by=by), by=by)
    assert (list(mandates.all()), list(roles.all()), set(Todo.objects.values_list("key"))) == before


def undo_a_roster(done, by):
    """The roster is found among the recent imports, and its page takes back exactly the people whom it added."""
    clerk, address = sign_in(by), reverse("table_import", args=[done.pk])
    assert address in clerk.get(reverse("import_roster")).text
    undo = reverse("undo_table_import", args=[done.pk])
    assert undo in clerk.get(address).text
    before, added = _listed_people(), len(done.created["VoterRep"] + done.created["StandingMember"])
    clerk.post(undo)
    assert _listed_people() == before - added


def _listed_people() -> int:
    return VoterRep.objects.count() + StandingMember.objects.count()


def withdraw_a_tally(meeting, by):
    withdraw_tally(meeting=meeting, reason=REASON, by=by)
    assert (results_of(meeting).exists(), bool(_asked(meeting.plan))) == (False, True)
    _open(by, reverse("record_tally", args=[meeting.code]))


def correct_a_sealed_tally(meeting, by):
    """Two rows were exchanged."""
    tally, first = tally_of(meeting), current_bundle(meeting.plan)
    sheet, before = sheet_of(tally), [result.summary for result in results_of(meeting)]
    sheet = replace(sheet, totals=replace(sheet.totals, rows=sheet.totals.rows[::-1]))
    correct_tally(meeting=meeting, corrects=tally.pk, sheet=sheet, reason=REASON, by=by)
    assert [result.summary for result in results_of(meeting)] == before[::-1]
    _seal_again(first, by)


def withdraw_a_sealed_meeting(meeting, by):
    first = current_bundle(meeting.plan)
    if poll := poll_of(meeting):
        void_count(sign_in(by), poll, REASON)
    rated = meeting.plan.assessments.filter(pk__in=list(meeting.deputies.values_list("assessment", flat=True)))
    withdraw_meeting(meeting=meeting, reason=REASON, by=by)
    assert rated.exists()
    assert not rated.filter(result__isnull=False).exists()
    _open(by, reverse("meeting", args=[meeting.code]))
    _open(by, reverse("archive", args=[meeting.plan.code]))
    if not meeting.plan.is_single_meeting:
        _seal_again(first, by)


def _seal_again(first, by):
    second = correct_bundle(bundle=first, reason=REASON, by=by)
    assert (second.corrects, second.sha256 == first.sha256) == (first, False)
    assert not (errors := verify_bundle(Path(first.file.path)) + verify_bundle(Path(second.file.path))), errors


def _meetings(*states: str):
    first_votes = Meeting.objects.filter(plan__state__in=states, adds_to=None, plan__copied_from=None)
    return first_votes.exclude(plan__process="review").order_by("pk")


def _tallied(*states: str) -> Iterator[Meeting]:
    return (meeting for meeting in _meetings(*states) if tally_of(meeting))


def _deletable() -> Iterator[Meeting]:
    for meeting in _meetings(PlanState.RUNNING):
        by = Membership.objects.filter(congress=meeting.plan.congress_id, role=Role.ORGANISER).earliest("pk")
        if allowed(by, DELETE, meeting):
            yield meeting


def _unused_rosters() -> Iterator[RosterImport]:
    """Yield the imports of voter representatives or members, none of whom is on a meeting's list."""
    for done in RosterImport.objects.all():
        voters, members = done.created["VoterRep"], done.created["StandingMember"]
        invited = Attendee.objects.filter(Q(voter__in=voters) | Q(member__in=members))
        if (voters or members) and not invited.exists():
            yield done


SEALED = (PlanState.SEALED, PlanState.FINISHED)
ROWS = {
    delete_a_draft: lambda: Plan.objects.filter(state=PlanState.DRAFT),
    delete_a_meeting: _deletable,
    add_a_deputy: lambda: (plan for plan in Plan.objects.filter(state=PlanState.RUNNING) if plan.is_year),
    undo_a_change_of_term: lambda: Term.objects.filter(ended_on=None, mandates__isnull=False),
    undo_a_roster: _unused_rosters,
    withdraw_a_tally: lambda: _tallied(PlanState.RUNNING),
    correct_a_sealed_tally: lambda: _tallied(*SEALED),
    withdraw_a_sealed_meeting: lambda: _meetings(*SEALED).filter(state="closed"),
}
