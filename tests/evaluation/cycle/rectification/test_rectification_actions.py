from datetime import date, timedelta
from io import BytesIO
from typing import Any

import pytest
import time_machine
from django.core.files.base import ContentFile
from django.urls import reverse
from PIL import ExifTags, Image

from evaluation.base.core.errors import ChangedMeanwhile
from evaluation.base.core.models import AuditEvent, Notice
from evaluation.base.roster.errors import NotAllowed, NotYourself
from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification.actions.alerts import escalate_item
from evaluation.cycle.rectification.actions.items import (
    hand_in_item,
    plan_item,
    reopen_item,
    report_progress,
    return_item,
    sign_off_item,
)
from evaluation.cycle.rectification.actions.lists import add_item, close_list
from evaluation.cycle.rectification.days import early_deadline
from evaluation.cycle.rectification.errors import BadEvidence, DayPassed, NotNow, NotRectified, WordsNeeded
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.presenters.item import ItemPage, history_of
from evaluation.cycle.rectification.queries import (
    escalated_to,
    overdue,
    visible_to,
)
from evaluation.cycle.rectification.states import ItemState
from tests.factories import make_assessment, make_plan
from tests.people import People, sign_in
from workflows.jobs.runners.expiry import escalate_overdue

DUE = date(2026, 12, 10)


def planned(item: Item, people: People) -> Item:
    return plan_item(
        item=item,
        measure="每月进站两次",
        responsible="唐小溪",
        due_on=DUE,
        lock_version=item.lock_version,
        by=people.deputy,
    )


def handed_in(item: Item, people: People) -> Item:
    return hand_in_item(item=planned(item, people), text="已进站四次", by=people.deputy)


def test_the_same_problem_is_one_item(item: Item, people: People) -> None:
    again = add_item(assessment=item.assessment, source="opinion", problem=" 走访选民偏少 ", by=people.insider)
    assert again == item


def test_what_a_deputy_adds_is_the_own_finding(assessment: Assessment, people: People) -> None:
    item = add_item(assessment=assessment, source="opinion", problem="调研不深", by=people.deputy)
    assert item.source == "self"
    with pytest.raises(NotAllowed):
        add_item(assessment=assessment, source="self", problem="别人的", by=people.other_deputy)


def test_no_item_where_the_plan_has_no_such_stage(people: People) -> None:
    county = make_assessment(make_plan(people.town, "county"), people.deputy_mandate)
    with pytest.raises(NotRectified):
        add_item(assessment=county, source="question", problem="x", by=people.insider)


def test_an_item_says_something(assessment: Assessment, people: People) -> None:
    with pytest.raises(WordsNeeded):
        add_item(assessment=assessment, source="question", problem=" ", by=people.insider)


@pytest.mark.slow
def test_after_a_decision_the_next_item_is_offered(item: Item, people: People) -> None:
    other = add_item(assessment=item.assessment, source="question", problem="调研不深", by=people.colleague)
    handed_in(other, people)
    decided = handed_in(item, people)
    assert not ItemPage(decided, people.colleague).waiting
    decided = sign_off_item(item=decided, remarks="属实", by=people.colleague)
    assert ItemPage(decided, people.colleague).waiting == [other]
    assert not ItemPage(decided, people.deputy).waiting


@pytest.mark.slow
def test_the_whole_way_to_the_sign_off(item: Item, people: People) -> None:
    item = planned(item, people)
    report_progress(item=item, text="进站一次", by=people.deputy, evidence=ContentFile(b"%PDF-1.4", name="签到.pdf"))
    item = hand_in_item(item=item, text="已进站两次", by=people.deputy)
    item = return_item(item=item, remarks="请附记录", by=people.colleague)
    item = hand_in_item(item=item, text="附上记录", by=people.deputy)
    item = sign_off_item(item=item, by=people.colleague)
    assert item.state == ItemState.CLOSED
    assert [(step.action.partition(".")[2], step.by, step.words) for step in item.steps.all()] == [
        ("plan_item", people.deputy, "每月进站两次"),
        ("report_progress", people.deputy, "进站一次"),
        ("hand_in_item", people.deputy, "已进站两次"),
        ("return_item", people.colleague, "请附记录"),
        ("hand_in_item", people.deputy, "附上记录"),
        ("sign_off_item", people.colleague, "销号"),
    ]
    close_list(assessment=item.assessment, by=people.colleague)


def test_a_second_planner_of_a_stale_item_is_refused(item: Item, people: People) -> None:
    planned(item, people)
    with pytest.raises(ChangedMeanwhile):
        plan_item(item=item, measure="另一措施", responsible="何清", due_on=DUE, lock_version=0, by=people.insider)
    assert Item.objects.get().measure == "每月进站两次"


@pytest.mark.parametrize(("measure", "who"), [(" ", "唐小溪"), ("措施", "")])
def test_a_plan_says_what_and_who(item: Item, people: People, measure: str, who: str) -> None:
    with pytest.raises(WordsNeeded):
        plan_item(item=item, measure=measure, responsible=who, due_on=DUE, lock_version=0, by=people.deputy)


@pytest.mark.slow
def test_steps_wait_for_the_one_before(item: Item, people: People) -> None:
    with pytest.raises(NotNow):
        report_progress(item=item, text="x", by=people.deputy)
    with pytest.raises(NotNow):
        hand_in_item(item=item, text="x", by=people.deputy)
    with pytest.raises(NotNow):
        sign_off_item(item=item, by=people.colleague)
    with pytest.raises(NotNow):
        reopen_item(item=item, reason="x", by=people.colleague)
    item = sign_off_item(item=handed_in(item, people), by=people.colleague)
    with pytest.raises(NotNow):
        plan_item(item=item, measure="x", responsible="x", due_on=DUE, lock_version=item.lock_version, by=people.deputy)


def test_handing_in_needs_words_and_moves_nothing_without(item: Item, people: People) -> None:
    item = planned(item, people)
    with pytest.raises(WordsNeeded):
        hand_in_item(item=item, text="", by=people.deputy)
    item.refresh_from_db()
    assert item.state == ItemState.UNDER_WAY
    with pytest.raises(WordsNeeded):
        return_item(item=handed_in(item, people), remarks=" ", by=people.colleague)


def test_evidence_is_known_by_its_content(item: Item, people: People) -> None:
    item = planned(item, people)
    with pytest.raises(BadEvidence):
        report_progress(item=item, text="x", by=people.deputy, evidence=ContentFile(b"MZ\x90", name="照片.jpg"))
    with pytest.raises(BadEvidence):
        report_progress(item=item, text="x", by=people.deputy, evidence=ContentFile(b"", name="空.pdf"))
    assert not item.steps.filter(words="x").exists()


@pytest.mark.slow
def test_nobody_signs_off_themselves(people: People) -> None:
    assessment = make_assessment(make_plan(people.town), people.leader_mandate)
    item = add_item(assessment=assessment, source="question", problem="x", by=people.insider)
    item = plan_item(item=item, measure="x", responsible="x", due_on=DUE, lock_version=0, by=people.colleague_as_deputy)
    item = hand_in_item(item=item, text="x", by=people.colleague_as_deputy)
    with pytest.raises(NotYourself):
        sign_off_item(item=item, by=people.colleague)
    assert sign_off_item(item=item, by=people.insider).state == ItemState.CLOSED


def test_a_sign_off_by_mistake_is_undone_on_the_record(item: Item, people: People) -> None:
    item = sign_off_item(item=handed_in(item, people), by=people.colleague)
    item = reopen_item(item=item, reason="误点", by=people.colleague)
    assert item.state == ItemState.UNDER_WAY
    assert [step.words for step in item.steps.all()][-2:] == ["销号", "误点"]
    assert [line["note"] for line in history_of(item, outside=True)][-2:] == ["销号", ""], "no voter reads the reason"


def test_overdue_is_past_the_date_and_not_reported_as_done(item: Item, people: People) -> None:
    item = planned(item, people)
    assert not overdue(DUE).exists()
    assert overdue(date(2026, 12, 11)).get() == item
    hand_in_item(item=item, text="x", by=people.deputy)
    assert not overdue(date(2026, 12, 11)).exists()


def test_who_sees_items(item: Item, people: People) -> None:
    names = (
        "insider",
        "presidium",
        "colleague",
        "deputy",
        "other_leader",
        "other_deputy",
        "collector",
        "teller",
        "stranger",
        "superior",
    )
    seen = {name for name in names if visible_to(getattr(people, name)).filter(pk=item.pk).exists()}
    assert seen == {"insider", "presidium", "colleague", "deputy"}


def test_what_is_overdue_long_enough_is_escalated_once(item: Item, people: People) -> None:
    """Seven days after its date by the house default; a new date is a new chance."""
    item = planned(item, people)
    system = system_membership(people.town)
    with time_machine.travel("2026-12-16 09:00+08:00", tick=False):
        assert escalate_overdue() == 0
        with pytest.raises(NotNow):
            escalate_item(item=item, by=system)
    with time_machine.travel("2026-12-17 09:00+08:00", tick=False):
        assert escalate_overdue() == 1
        assert escalate_overdue() == 0
    item.refresh_from_db()
    assert item.is_escalated
    assert AuditEvent.objects.filter(action="rectification.escalate_item", target_id=item.pk).count() == 1
    assert {notice.user for notice in Notice.objects.filter(about__startswith="escalated:")} == {
        people.insider.user,
        people.colleague.user,
    }
    assert [list(escalated_to(who)) for who in (people.insider, people.colleague, people.deputy)] == [
        [item],
        [item],
        [],
    ]

    item = plan_item(
        item=item,
        measure="每月进站",
        responsible="唐小溪",
        due_on=date(2026, 12, 30),
        lock_version=item.lock_version,
        by=people.insider,
    )
    assert not item.is_escalated


def test_a_day_that_has_passed_is_moved_by_the_office_alone(item: Item, people: People) -> None:
    with time_machine.travel("2026-12-01 09:00+08:00", tick=False):
        item = planned(item, people)
    change: dict[str, Any] = {"measure": "每月进站", "responsible": "唐小溪", "due_on": date(2027, 1, 15)}
    with time_machine.travel("2026-12-11 09:00+08:00", tick=False):
        with pytest.raises(DayPassed) as refused:
            plan_item(item=item, lock_version=item.lock_version, by=people.deputy, **change)
        assert refused.value.facts["day"] == "2026年12月10日"
        item = plan_item(item=item, lock_version=item.lock_version, by=people.insider, **change)
    told = [(line["what"], line["who"], line["note"]) for line in ItemPage(item, people.deputy).history]
    assert told == [
        ("定措施、定期限", people.deputy.user.name, "每月进站两次（2026年12月10日）"),
        ("期限更改", people.insider.user.name, "每月进站（2026年12月10日 → 2027年1月15日）"),
    ]


@pytest.mark.parametrize("days", [0, 30])
def test_the_plan_says_after_how_many_days(people: People, days: int) -> None:
    """0: never."""
    plan = make_plan(people.town, escalate_after_days=days)
    assessment = make_assessment(plan, people.deputy_mandate)
    planned(add_item(assessment=assessment, source="question", problem="走访偏少", by=people.insider), people)
    with time_machine.travel("2027-01-08 09:00+08:00", tick=False):
        assert escalate_overdue() == 0
    with time_machine.travel("2027-01-09 09:00+08:00", tick=False):
        assert escalate_overdue() == bool(days)


def test_only_the_product_escalates(item: Item, people: People) -> None:
    with pytest.raises(NotAllowed):
        escalate_item(item=planned(item, people), by=people.insider)


@pytest.mark.slow
def test_a_photo_of_evidence_loses_its_position_even_if_it_was_stored_with_one(item, people, signed_in):
    taken, exif = BytesIO(), Image.Exif()
    exif.get_ifd(ExifTags.IFD.GPSInfo)[ExifTags.GPS.GPSLatitudeRef] = "N"
    Image.new("RGB", (8, 8)).save(taken, "JPEG", exif=exif)
    photo = ContentFile(taken.getvalue(), name="现场.jpeg")
    stored = report_progress(item=planned(item, people), text="已修好", by=people.deputy, evidence=photo).evidence.get()
    with stored.file.open() as file:
        assert not Image.open(file).getexif()
    stored.file.save("older.jpg", ContentFile(taken.getvalue()))
    download = signed_in(people.deputy).get(reverse("evidence", args=[item.code, stored.pk]))
    assert not Image.open(BytesIO(download.getvalue())).getexif()


@pytest.mark.parametrize("after", [-1, 0, 1])
def test_only_a_deadline_before_its_measure_is_questioned(after):
    assert len(list(early_deadline(DUE + timedelta(after), DUE))) == (after < 0)


def test_page_and_list_call_an_item_overdue_after_its_day(item, people, settings):
    settings.PASSWORD_MAX_AGE_DAYS = 0
    item = planned(item, people)
    for after in (-1, 0, 1):
        with time_machine.travel(f"{DUE + timedelta(after)} 09:00+08:00"):
            listed = sign_in(people.insider).get("/rectification/?show=overdue").context["table"].data
            assert (ItemPage(item, people.insider).late, len(listed)) == (after > 0, after > 0)
