"""A draft, a trial or a duplicate goes and counts nowhere; what was cancelled or closed by mistake comes back."""

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.audit import log_event
from evaluation.base.core.errors import NotAllowed
from evaluation.base.core.models import Notice, Todo
from evaluation.cycle.archive.bundles.contents import bundle_entries
from evaluation.cycle.archive.bundles.index import index_rows
from evaluation.cycle.meeting.actions.prepare import cancel_meeting
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.actions.ending import cancel_plan
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.rectification.actions.lists import carry_over_items
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.result.actions import answer_objection, raise_objection
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.tally.actions import record_held_meeting
from evaluation.cycle.single.counts import withdraw_tally
from evaluation.cycle.single.errors import CountStands, MeetingIsOnRecord
from evaluation.cycle.single.taking_back import delete_meeting, restore_meeting, resume_meeting, withdraw_meeting
from evaluation.outcomes.points.ledger.reports import reports_given
from evaluation.outcomes.public.queries import results_of
from tests.evaluation.cycle.archive.comparing.test_kept_copies import count, sealed
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.evaluation.cycle.single.typed import confirming, day, hold, pack, paper, sheet
from tests.factories import make_assessment, make_plan
from workflows.processes import cycle_of

pytestmark = pytest.mark.slow
NAMES = "唐小溪、石晚晴"


def take_back(client, name, row, shown_on, reason="试办"):
    """The link on the page, then the button."""
    address = reverse("take_back", args=[name, row.pk])
    assert address in client.get(shown_on, follow=True).text
    page = client.post(address, {"reason": reason}, follow=True)
    assert (bool(page.redirect_chain), page.status_code) == (True, 200)
    return page.text


def page_of(meeting):
    return reverse("meeting", args=[meeting.code])


def enter(clerk, meeting, best=20):
    confirming(clerk, reverse("record_tally", args=[meeting.code]), sheet(meeting, (best, 28 - best), (14, 1, 13)))


def counted_in(people):
    mandates = [people.deputy_mandate.pk]
    return len(results_of(people.town)), len(list(reports_given(people.town.pk, timezone.localdate().year, mandates)))


def test_a_cancelled_draft_can_be_restored_and_deleted(clerk, people):
    plan = create_plan(congress=people.town, scheme="town", year=2027, by=people.insider)
    cancel_plan(plan=plan, reason="点错", by=people.insider)
    page = reverse("plan", args=[plan.code])
    take_back(clerk, "plan.restore_plan", plan, page)
    assert Plan.objects.values_list("state", "lock_version").get() == ("draft", plan.lock_version)
    take_back(clerk, "plan.delete_plan", plan, page)
    assert not Plan.objects.exists()


def test_a_trial_with_a_printed_pack_leaves_nothing_and_moves_no_archive_code(clerk, people):
    trial = hold(clerk, reporting=NAMES, day=day(0))
    pack(clerk, trial)
    real = hold(clerk, reporting="乔本", day=day(0))
    pack(clerk, real)
    codes = [row.code for row in index_rows(real.plan)]
    plan = trial.plan
    take_back(clerk, "meeting.delete_meeting", trial, page_of(trial))
    assert (list(Meeting.objects.all()), list(Plan.objects.all())) == ([real], [real.plan])
    assert (cycle_of(plan), bool(cycle_of(real.plan))) == (None, True)
    assert set(Todo.objects.exclude(period="").values_list("period", flat=True)) == {f"plan:{real.plan_id}"}
    assert [row.code for row in index_rows(real.plan)] == codes != []
    assert clerk.get("/", follow=True).status_code == 200


def test_a_told_trial_is_withdrawn_counts_nowhere_and_frees_its_deputies(clerk, people):
    trial = hold(clerk, reporting=NAMES, day=day(0))
    enter(clerk, trial)
    trial.deputies.first().assessment.items.create(problem="走访偏少", source="self")
    assert counted_in(people) == (2, 1)
    with pytest.raises(MeetingIsOnRecord):
        delete_meeting(meeting=trial, by=people.insider)
    shown = take_back(clerk, "meeting.withdraw_meeting", trial, page_of(trial))
    assert all(text in shown for text in ("会议已撤回", "试办", "满意20票", "走访偏少"))
    assert "/take-back/" not in shown
    assert counted_in(people) == (0, 0)
    assert (Result.objects.count(), Item.objects.count(), Todo.objects.exclude(period="").count()) == (0, 0, 0)
    assert Notice.objects.filter(user=people.deputy.user, text__contains="withdrawn").exists()
    assert hold(clerk, reporting=NAMES, day=day(0)).deputies.first().assessment.mandate == people.deputy_mandate


def test_a_sealed_trial_is_withdrawn_and_its_bundle_stays(clerk, people):
    trial = hold(clerk, reporting=NAMES, day=day(0))
    count(clerk, trial)
    sealed(people.insider)
    take_back(clerk, "meeting.withdraw_meeting", trial, page_of(trial))
    assert (counted_in(people), trial.plan.bundles.count()) == ((0, 0), 1)
    assert "不再计入" in clerk.get(reverse("archive", args=[trial.plan.code])).text


def test_a_years_meeting_is_withdrawn_and_its_deputy_is_rated_at_another(clerk, people, signed_in):
    about, by = (
        make_assessment(make_plan(people.town, year=day(0).year, announce="on_the_spot"), people.deputy_mandate),
        people.insider,
    )
    told = signed_sheet([about], announced_at_meeting=True, notified_on=day(0))
    trial = record_held_meeting(plan=about.plan, sheet=told, by=by).meeting
    raise_objection(result=Result.objects.get(), text="并未开会", by=people.deputy)
    kept = about.items.create(problem="上年遗留", source="self")
    assert "并未开会" in take_back(clerk, "meeting.withdraw_meeting", trial, page_of(trial))
    assert (counted_in(people), list(Item.objects.all())) == ((0, 0), [kept])
    assert "并未开会" not in signed_in(people.presidium).get(page_of(trial)).text
    assert "撤回和作废记录.csv" in [entry.name for entry in bundle_entries(about.plan)]
    record_held_meeting(plan=about.plan, sheet=told, by=by)
    assert counted_in(people) == (1, 1)


@pytest.mark.parametrize("action", [withdraw_meeting, withdraw_tally])
def test_nobody_withdraws_their_own_rating(clerk, people, action):
    meeting = hold(clerk, reporting=f"{people.colleague.user.name}、石晚晴", day=day(0))
    enter(clerk, meeting)
    with pytest.raises(NotAllowed):
        action(meeting=meeting, reason="不要了", by=people.colleague)


def test_the_papers_of_the_next_tally_say_why_the_first_was_withdrawn(clerk, people):
    meeting = hold(clerk, reporting=NAMES, day=day(0))
    enter(clerk, meeting)
    take_back(clerk, "result.withdraw_tally", meeting, page_of(meeting), reason="录成了另一场的票")
    assert counted_in(people) == (0, 0)
    enter(clerk, meeting, best=25)
    assert "录成了另一场的票" in paper(clerk, meeting, "result_sheet")
    assert counted_in(people) == (2, 1)


def test_an_announcement_that_did_not_happen_is_taken_back(clerk, people):
    meeting = hold(clerk, reporting=NAMES, day=day(0))
    enter(clerk, meeting)
    take_back(clerk, "result.withdraw_announcement", meeting, page_of(meeting))
    assert counted_in(people) == (0, 1)
    clerk.post(reverse("announce_results", args=[meeting.code]))
    assert counted_in(people) == (2, 1)


@pytest.mark.parametrize("by_earlier_release", [False, True])
def test_a_meeting_that_was_called_off_comes_back_with_its_agenda(clerk, people, by_earlier_release):
    meeting = hold(clerk, reporting=NAMES, day=day(0))
    before = pack(clerk, meeting), set(Todo.objects.values_list("key", flat=True))
    clerk.post(reverse("call_off_meeting", args=[meeting.code]), {"reason": "点错"})
    if by_earlier_release:  # which logged less
        log_event(people.insider, "meeting.cancel_meeting", Meeting.objects.get())
    take_back(clerk, "meeting.restore_meeting", meeting, page_of(meeting))
    assert (pack(clerk, meeting), set(Todo.objects.values_list("key", flat=True))) == before
    enter(clerk, meeting)
    assert counted_in(people) == (2, 1)


def test_a_restored_meeting_leaves_out_who_has_another(clerk, people, hall):
    first = hall("county").prepare().fresh()
    agenda = [place.assessment for place in first.deputies.all()]
    cancel_meeting(meeting=first, reason="点错", by=people.insider)
    record_held_meeting(plan=first.plan, sheet=signed_sheet(agenda[:1]), by=people.insider)
    assert [place.assessment for place in restore_meeting(meeting=first, by=people.insider).deputies.all()] == agenda[
        1:
    ]


def test_a_certified_count_bars_withdrawing_and_a_closed_meeting_reopens(hall):
    here = hall("town").to_certified(*["00"] * 7)
    with pytest.raises(CountStands):
        withdraw_meeting(meeting=here.fresh(), reason="试办", by=here.by)
    here.meeting.steps_done.create(step="close", by=here.by)
    Meeting.objects.update(state="closed")
    resume_meeting(meeting=here.fresh(), by=here.by)
    assert (here.fresh().state, here.meeting.steps_done.filter(step="close", undone_at=None).count()) == (
        "under_way",
        0,
    )


def test_a_withdrawn_answer_stays_in_the_history(clerk, people):
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    record_held_meeting(plan=about.plan, sheet=signed_sheet([about], notified_on=day(0)), by=people.insider)
    result = raise_objection(result=Result.objects.get(), text="票数有误", by=people.deputy).result
    answer_objection(result=result, answer="答给别人的", by=people.insider)
    shown = take_back(clerk, "result.withdraw_answer", result, reverse("result", args=[about.code]), "答错了人")
    assert all(text in shown for text in ("答给别人的", "答错了人"))
    assert Todo.objects.filter(kind="outcome.answer").exists()


def test_an_item_goes_back_to_its_year_and_is_not_carried_over_again(clerk, people):
    earlier, later = (
        make_assessment(make_plan(people.town, year=year), people.deputy_mandate) for year in (2025, 2026)
    )
    item = earlier.items.create(problem="走访偏少", source="self", measure="多走访", due_on=day(9), state="under_way")
    (carried,) = carry_over_items(assessments=[later], by=people.insider)
    take_back(clerk, "rectification.take_back_carry_over", carried, reverse("item", args=[item.code]))
    assert list(Item.objects.values_list("pk", "state")) == [(item.pk, "under_way")]
    assert carry_over_items(assessments=[later], by=people.insider) == []
