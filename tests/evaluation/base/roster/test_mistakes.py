"""What was entered by mistake goes; what others have built on stays."""

import pytest
from django.utils import timezone

from evaluation.base.roster.actions.enrol import Contact, add_departments
from evaluation.base.roster.actions.mistakes import delete_department, delete_deputy, withdraw_congress
from evaluation.base.roster.actions.setting_up import set_up_subordinate
from evaluation.base.roster.errors import StillInUse
from evaluation.base.roster.models import Department, Deputy, User
from evaluation.base.roster.queries.visible import congresses_visible_to
from tests.factories import make_assessment, make_plan


def test_a_deputy_on_a_plan_is_not_deleted(people):
    make_assessment(make_plan(people.town), people.deputy_mandate)
    with pytest.raises(StillInUse):
        delete_deputy(deputy=people.deputy_mandate.deputy, reason="重复", by=people.insider)
    assert Deputy.objects.filter(memberships=people.deputy).exists()


def test_a_unit_goes_with_its_unused_account(people):
    contacts = [Contact("水力局", "江河")]
    (role,) = add_departments(congress=people.town, contacts=contacts, by=people.insider)
    delete_department(department=role.department, reason="名称有误", by=people.insider)
    assert not Department.objects.filter(name="水力局").exists()
    assert not User.objects.filter(pk=role.user_id).exists()


def test_a_withdrawn_congress_leaves_the_lists_and_frees_its_code(people):
    def set_up(name):
        account = {"username": "xinzhen", "user_name": "辛镇", "password": "long-enough-7431"}
        place = {"code": "xinzhen", "name": name, "level": "town", "term": 1, "since": timezone.localdate()}
        return set_up_subordinate(**place, **account, by=people.administrator)[0]

    user = set_up("误建镇人大")
    wrong = people.town.subordinates.get()
    withdraw_congress(congress=wrong, reason="建错了", by=people.administrator)
    assert wrong not in congresses_visible_to(people.insider)
    assert not user.memberships.filter(ended_at=None).exists()
    set_up("新镇人大")
    assert congresses_visible_to(people.insider).get(code="xinzhen").name == "新镇人大"
    assert user.memberships.filter(ended_at=None).count() == 2
