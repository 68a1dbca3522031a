"""Every kind of paper that was given out opens from its copy, and no kind that was only downloaded is corrected."""

from dataclasses import replace
from decimal import Decimal
from itertools import count

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.facts import KINDS
from evaluation.base.core.hooks import OFFICE_PAPERS
from evaluation.base.core.models import Todo
from evaluation.base.roster.actions.mandates import end_mandate
from evaluation.cycle.archive.actions.issue_letter import issue_letter
from evaluation.cycle.archive.catalogue import entries
from evaluation.cycle.archive.comparing.outdated import outdated_among
from evaluation.cycle.archive.hooks import FINAL_OFFICE_PAPERS
from evaluation.cycle.archive.models import KeptCopy
from evaluation.cycle.meeting.actions.prepare import create_meeting, set_agenda
from evaluation.cycle.meeting.models import Fault, Meeting
from evaluation.cycle.meeting.recorded import tally_of
from evaluation.cycle.plan import hooks
from evaluation.cycle.plan.actions.editing import add_step
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.actions.mistakes import delete_item
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.result.actions import answer_objection, raise_objection
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.tally.actions import correct_tally, record_tally
from evaluation.outcomes.appraisal.actions.appraising import begin_appraisal, finalise_appraisal, reopen_appraisal
from evaluation.outcomes.appraisal.commending.actions import commend
from evaluation.outcomes.appraisal.models import Appraisal
from evaluation.outcomes.figures.term.actions import give_table
from evaluation.outcomes.points.actions import publish_quarter
from evaluation.outcomes.points.schemes import presets
from evaluation.outcomes.succession.actions.exits import take_back_step
from evaluation.outcomes.succession.models import ExitStep
from evaluation.work.suggestion.actions.raisers import submit
from evaluation.work.suggestion.models import Suggestion
from tests.evaluation.cycle.archive.kept import run_comparisons
from tests.evaluation.cycle.ballots.counted import record
from tests.evaluation.cycle.result.sheets import days_ago, signed_sheet
from tests.evaluation.cycle.single.typed import day, hold
from tests.evaluation.outcomes.points.office import adopt
from tests.evaluation.outcomes.points.test_quarters import show
from tests.factories import hand_over, make_assessment, make_department, make_plan, make_suggestion, with_objections
from tests.golden.reading_back import lines_of
from tests.people import make_deputy, sign_in
from tests.properties.test_final_papers import change_term, rename, resigned_and_accepted
from tests.workflows.test_public_matters import Office

pytestmark = pytest.mark.sweep
LETTERS = {key for key, kind in KINDS.items() if kind.letter}


class Papers:
    """An office that can make each kind of letter and each kind that becomes final. `found`: kind by address."""

    def __init__(self, people):
        self.people, self.by, self.clerk = people, people.insider, sign_in(people.insider)
        self.matters, self.numbers = Office(people), count(1)
        self.matters.hand_over_all()
        self.hold_a_year()
        self.hold_other_votes()
        plans = [*Plan.objects.exclude(pk=self.plan.pk).order_by("pk"), Plan.objects.get(pk=self.plan.pk)]
        self.found = {(plan.code, entry.key): entry.kind for plan in plans for entry in entries(plan)}
        self.found |= self.of_the_office()
        self.one_of_each = {kind: address for address, kind in self.found.items()}

    def hold_a_year(self):
        self.plan = plan = make_plan(self.people.town, year=2025, objection_days=30)
        Plan.objects.filter(pk=plan.pk).update(term=self.people.term)
        with_objections(plan)
        self.about = make_assessment(plan, self.people.deputy_mandate)
        sheet = self.sheet()
        meeting = create_meeting(plan=plan, title=sheet.title, place=sheet.place, starts_at=sheet.starts_at, by=self.by)
        set_agenda(meeting=meeting, assessments=[self.about], by=self.by)
        record_tally(meeting=meeting, sheet=sheet, by=self.by)
        result = Result.objects.get(assessment=self.about)
        raise_objection(result=result, text="票数有误", by=self.people.deputy)
        answer_objection(result=result, answer="经复核无误", by=self.by)
        add_item(assessment=self.about, problem="走访偏少", by=self.by)
        self.choose(self.people.deputy_mandate)

    def sheet(self, **facts):
        told = {"held_on": days_ago(2), "notified_on": days_ago(2), "announced_at_meeting": True}
        return signed_sheet([self.about], **told | facts)

    def choose(self, mandate):
        decided = {"decided_by": "镇人大主席团", "decided_on": timezone.localdate(), "mandates": [mandate]}
        commend(congress=self.people.town, year=2025, term=self.people.term, by=self.by, **decided)

    def hold_other_votes(self):
        choice = {"subjects": "matter", "ballot_kind": "choose", "seats": 1, "evaluators": "committee"}
        record(self.clerk, hold(self.clerk, reporting="修路\n养老", day=day(0), **choice), 30, (20,), (10,))
        rating = {"subjects": "department", "evaluators": "committee", "announce": "private"}
        units = hold(self.clerk, reporting="镇农技站", day=day(0), **rating)
        record(self.clerk, units, 30, (20, 10))
        add_step(plan=units.plan, name="feedback", by=self.by)
        hold(self.clerk, reporting="柳承安", day=day(5))

    def of_the_office(self):
        people, by, town = self.people, self.by, self.people.town
        end_mandate(mandate=make_deputy(town, people.term, "甲一"), ended_on=days_ago(30), reason="调离", by=by)
        case = resigned_and_accepted(people)
        adopt(people, replace(presets()["shigu"], base=Decimal(51)))
        quarter = publish_quarter(quarter=show(people), by=by)
        appraisal = begin_appraisal(congress=town, year=2025, scheme="rongchang", by=by)
        finalise_appraisal(appraisal=appraisal, by=by)
        give_table(term=people.term, by=by)
        suggestion = submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
        suggestion = hand_over(suggestion, by, make_department(by))
        reminder = self.clerk.get(reverse("suggestion", args=[suggestion.code])).context["page"].reminder_letter
        references = {
            "termination_notice": f"{days_ago(60):%Y%m%d}-{days_ago(1):%Y%m%d}",
            "acceptance_notice": case.code,
            "acceptance_decision": case.code,
            "points_sheet": quarter.code,
            "appraisal_sheet": appraisal.code,
            "appraisal_bulletin": appraisal.code,
            "term_sheet": people.term.given_tables.get().reference,
        }
        return {("office", f"{kind}-{reference}"): kind for kind, reference in references.items()} | {
            ("suggestions", f"hand_over-{suggestion.clock_from:%Y%m%d}"): "hand_over_notice",
            ("suggestions", reminder): "suggestion_reminder",
        }

    def issue_each_letter(self):
        """Return the address of one letter of each kind."""
        today, one_of_each = timezone.localdate(), self.one_of_each
        assert LETTERS | FINAL_OFFICE_PAPERS.keys() <= one_of_each.keys()
        issued = [one_of_each[kind] for kind in sorted(LETTERS)]
        for code, key in issued:
            issue_letter(
                congress=self.people.town,
                plan=Plan.objects.filter(code=code).first(),
                key=key,
                code="青人",
                year=today.year,
                number=next(self.numbers),
                between="其他发文",
                sheet={"signed_by": "周明远", "signed_on": today},
                by=self.by,
            )
        return issued

    def download(self, addresses):
        answers = {address: self.clerk.get(reverse("paper", args=address)) for address in addresses}
        assert [address for address, answer in answers.items() if answer.status_code != 200] == []
        return {address: answer.getvalue() for address, answer in answers.items()}


@pytest.fixture
def papers(people, settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    return Papers(people)


def test_each_kind_that_was_given_out_opens_byte_for_byte_whatever_changes(papers, people, monkeypatch):
    issued = papers.issue_each_letter()
    run_comparisons()
    final = KeptCopy.objects.filter(is_replaced=False).exclude(final_step="").values_list("plan__code", "key")
    given = papers.download([*issued, *((code or "office", key) for code, key in final)])
    assert {papers.found[address] for address in given} == LETTERS | FINAL_OFFICE_PAPERS.keys() | {"result_sheet"}

    def changed():
        run_comparisons()
        return [address for address, data in papers.download(given).items() if data != given[address]]

    rename(people)
    assert changed() == []

    delete_item(item=Item.objects.get(), by=papers.by)
    papers.choose(people.other_mandate)
    reopen_appraisal(appraisal=Appraisal.objects.get(), reason="漏计一次视察", by=papers.by)
    take_back_step(step=ExitStep.objects.get(kind="accepted"), by=papers.by)
    taken_back = {"appraisal_sheet", "acceptance_decision"}  # for these two, that step was the giving out
    given = {address: data for address, data in given.items() if papers.found[address] not in taken_back}
    Suggestion.objects.update(clock_from=days_ago(1))
    change_term(people)
    assert changed() == []

    for catalogue in (hooks.PLAN_PAPERS, hooks.DEPUTY_PAPERS, hooks.MEETING_PAPERS, OFFICE_PAPERS):
        for source in list(catalogue):  # as if the records gave no paper at all
            monkeypatch.delitem(catalogue, source)
    assert [address for address, data in papers.download(given).items() if data != given[address]] == []
    pages = {address: papers.clerk.get(reverse("letter", args=address)).status_code for address in issued}
    assert [address for address, status in pages.items() if status != 200] == []


def test_no_kind_that_was_only_downloaded_becomes_a_correction(papers, people):
    run_comparisons()
    del papers.one_of_each["result_sheet"]  # the count has given it out
    first = papers.download(papers.one_of_each.values())
    meeting = Meeting.objects.get(plan=papers.plan)
    slip = {"sheet": papers.sheet(best=19), "reason": "看错一行", "fault": Fault.TYPING}
    correct_tally(meeting=meeting, corrects=tally_of(meeting).pk, by=papers.by, **slip)
    add_item(assessment=papers.about, problem="学习不够", by=papers.by)
    papers.choose(people.other_mandate)
    rename(people)
    run_comparisons()

    outdated = [copy for plan in Plan.objects.all() for copy in outdated_among(plan)]
    to_come = Meeting.objects.latest("starts_at").code
    assert {copy.meeting_code for copy in outdated} == {to_come}, "only its papers are to be printed again"
    assert not Todo.objects.filter(kind="archive.correct_sent").exists()
    now = papers.download(first)
    changed = {papers.found[address] for address in now if now[address] != first[address]}
    assert {"commendation", "appraisal_bulletin", "rectify_ledger", "meeting_summary", "presidium_report"} <= changed

    for files in (now, papers.download(papers.issue_each_letter())):
        marked = {papers.found[address] for address, data in files.items() if "更正件" in "".join(lines_of(data))}
        assert marked == set()
