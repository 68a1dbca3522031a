"""The office, a group and a handling unit are renamed on their own pages, and keep their history and accounts."""

import pytest
from django.urls import reverse

from evaluation.base.roster.actions.renaming import rename_department
from evaluation.base.roster.models import Congress, Department, Deputy, Mandate, Membership
from evaluation.base.roster.saving.rows import mark_namesakes
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.actions.choosing import list_subjects
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.facts import round_of
from evaluation.outcomes.figures.returns.actions import release_return
from evaluation.outcomes.figures.returns.queries import current_returns
from evaluation.work.station.actions.concerns import pass_on
from evaluation.work.suggestion.actions.raisers import submit
from tests.evaluation.cycle.review.reviews import running_review
from tests.evaluation.outcomes.figures.returns.test_storing import CONTENTS
from tests.evaluation.work.station.test_concerns import heard
from tests.factories import hand_over, make_department, make_plan, make_station, make_suggestion
from tests.people import make_deputy, sign_in


@pytest.fixture
def office(people):
    return sign_in(people.insider)


def test_the_offices_new_name_heads_its_pages_and_signs_new_papers(people, office):
    page = office.post(reverse("set_office"), {"name": "青岚镇人大"}, follow=True).text
    assert ("青岚镇人大主席团" in page, "青禾镇" in page.partition("<main")[0]) == (True, False)
    assert round_of(make_plan(Congress.objects.get(pk=people.town.pk))).issuer == "青岚镇人大主席团"


def test_an_office_cannot_take_the_name_of_its_neighbour(people, office):
    assert "已在使用" in office.post(reverse("set_office"), {"name": "白石镇 人大"}).text
    assert Congress.objects.get(pk=people.town.pk).name == "青禾镇人大"


def test_the_returns_of_a_renamed_office_are_still_its_own(people, office):
    release_return(sender=people.town, contents=CONTENTS, by=people.insider)
    office.post(reverse("set_office"), {"name": "青岚镇人大"})
    [contents] = (stored.contents for stored in current_returns(people.district, CONTENTS.year))
    assert [each.office for each in (contents, *contents.named, *contents.unnamed)] == ["青岚镇人大"] * 3


def test_a_group_keeps_its_members_and_its_leaders_account(people, office):
    group, address = people.first_group, reverse("rename_group", args=[people.first_group.pk])
    members = list(group.mandates.all())
    assert address in office.get(reverse("deputies"), {"group": group.pk}).text
    assert "河湾小组" in office.post(address, {"name": "河湾小组"}, follow=True).text
    assert list(Mandate.objects.filter(group__name="河湾小组")) == members
    assert Membership.objects.get(pk=people.colleague.pk, ended_at=None).group.name == "河湾小组"


def test_a_namesake_who_is_told_by_the_group_gets_its_new_name(people, office):
    for group in (people.first_group, people.second_group):
        Mandate.objects.filter(pk=make_deputy(people.town, people.term, "王芳").pk).update(group=group)
    mark_namesakes(people.town)
    office.post(reverse("rename_group", args=[people.first_group.pk]), {"name": "河湾小组"})
    assert [deputy.mark for deputy in Deputy.objects.filter(name="王芳")] == ["河湾小组", people.second_group.name]


@pytest.mark.parametrize("name", ["第二代表小组", "第二 代表小组", "2组"])
def test_a_group_cannot_take_a_name_that_means_another(people, office, name):
    assert "已在使用" in office.post(reverse("rename_group", args=[people.first_group.pk]), {"name": name}).text
    assert people.town.groups.get(pk=people.first_group.pk).name == people.first_group.name


def test_a_unit_keeps_its_account_its_suggestions_and_its_concerns(people, office):
    contact = make_department(people.insider, "乡村振兴局")
    suggestion = make_suggestion(people.deputy)
    suggestion = hand_over(submit(suggestion=suggestion, by=people.deputy), people.insider, contact)
    concern = heard(make_station(people.insider), people.insider).concern
    pass_on(concern=concern, department=contact.department, by=people.insider)
    address = reverse("rename_department", args=[contact.department_id])
    assert address in office.get(reverse("departments")).text
    office.post(address, {"name": "农业农村局"})
    office.post(reverse("departments"), {"lines": "农业农村局 路平"})
    assert list(Membership.objects.filter(department__name="农业农村局")) == [contact]
    assert sign_in(contact).get(reverse("suggestion", args=[suggestion.code])).status_code == 200
    for listed in ("suggestions", "concerns"):
        page = office.get(reverse(listed), {"show": "all"}).text
        assert ("农业农村局" in page, "乡村振兴局" in page) == (True, False), listed


def test_a_unit_cannot_take_another_units_name(people, office):
    first, _second = (make_department(people.insider, name).department for name in ("乡村振兴局", "文化局"))
    assert "已在使用" in office.post(reverse("rename_department", args=[first.pk]), {"name": "⽂化局"}).text
    assert Department.objects.get(pk=first.pk).name == "乡村振兴局"


def test_a_review_follows_the_units_name_until_it_is_sealed(people):
    sealed, running = running_review(people.insider), running_review(people.insider)
    Plan.objects.filter(pk=sealed.pk).update(state="sealed")
    unit = Department.objects.get(name="镇水利站")
    rename_department(department=unit, name="镇水务所", by=people.insider)
    assert [plan.assessments.get(department=unit).name for plan in (sealed, running)] == ["镇水利站", "镇水务所"]
    assert list_subjects(running, [TypedName("镇水务所")])[0].department == unit
