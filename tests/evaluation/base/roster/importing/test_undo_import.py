"""An import is undone as a whole, or not at all."""

import pytest
from django.utils import timezone

from evaluation.base.roster.actions.accounts import end_role
from evaluation.base.roster.actions.enrol import enrol_deputies
from evaluation.base.roster.actions.importing import undo_import
from evaluation.base.roster.errors import (
    ImportInUse,
)
from evaluation.base.roster.models import Mandate, Membership, RosterImport, StandingMember
from evaluation.base.roster.saving.undoing import rows_of
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import Attendee, Meeting
from tests.evaluation.base.roster.taking import NEW, TANG, roster, take
from tests.factories import make_assessment, make_plan
from tests.people import People
from tests.tables import workbook


def facts_of(people: People) -> dict[str, object]:
    rows = rows_of(people.town)
    return {
        name: {pk: {k: v for k, v in row.items() if k != "lock_version"} for pk, row in rows[name].items()}
        for name in rows
    }


@pytest.mark.slow
def test_an_import_is_undone_as_a_whole(people: People) -> None:
    before = facts_of(people)
    changed = ("1", "唐小溪", "女", "第一代表小组", "第1选区", "镇人大代表", "组长", "13900000009", "2024")
    take(people, roster(changed, NEW))
    assert facts_of(people) != before
    undo_import(done=RosterImport.objects.get(), by=people.insider)
    assert facts_of(people) == before
    with pytest.raises(ImportInUse, match="已经撤销"):
        undo_import(done=RosterImport.objects.get(), by=people.insider)


def test_an_import_on_which_something_rests_is_not_undone(people: People) -> None:
    take(people, roster(TANG, NEW))
    make_assessment(make_plan(people.town), Mandate.objects.get(deputy__name="新来人"))
    before = facts_of(people)
    with pytest.raises(ImportInUse, match="已有其他记录"):
        undo_import(done=RosterImport.objects.get(), by=people.insider)
    assert facts_of(people) == before


def test_an_import_whose_changes_were_changed_again_is_not_undone(people: People) -> None:
    for phone in ("13900000008", "13900000009"):
        take(people, roster((*TANG[:7], phone, None)))
    with pytest.raises(ImportInUse, match="又有改动"):
        undo_import(done=RosterImport.objects.earliest("pk"), by=people.insider)


def test_an_import_whose_people_are_due_at_a_meeting_is_not_undone(people: People) -> None:
    take(people, workbook(("应到人员名单",), ("姓名", "职务"), ("郝桂", "主任")))
    meeting = Meeting.objects.create(plan=make_plan(people.town), title="述职评议会", starts_at=timezone.now())
    member = StandingMember.objects.get()
    Attendee.objects.create(meeting=meeting, name=member.name, member=member, votes=True)
    with pytest.raises(ImportInUse):
        undo_import(done=RosterImport.objects.get(), by=people.insider)
    assert StandingMember.objects.exists()


@pytest.mark.slow
@pytest.mark.parametrize("is_ended_by_hand", [False, True])
def test_undoing_gives_a_replaced_leader_the_role_back_and_ends_the_successors(people, is_ended_by_hand):
    by, leaders = people.insider, Membership.objects.filter(role=Role.GROUP_LEADER, group=people.first_group)
    if is_ended_by_hand:
        end_role(membership=people.colleague, by=people.administrator)
    take(people, roster((*TANG[:6], "组长", *TANG[7:]), ("2", "苏映荷", *TANG[2:6], "组员", None, None)))
    enrol_deputies(congress=people.town, by=by)
    assert [role.user.name for role in leaders.filter(ended_at=None)] == ["唐小溪"]
    undo_import(done=RosterImport.objects.get(), by=by)
    assert list(leaders.filter(ended_at=None)) == ([] if is_ended_by_hand else [people.colleague])
