"""Congresses below one's own that are only listed."""

from django.urls import reverse

from evaluation.base.roster.actions.congress import create_congress
from evaluation.base.roster.models import Congress
from evaluation.base.roster.states import Level, Role
from tests.people import join, make_user, sign_in


def test_a_listed_town_that_gets_accounts_stays_one_town(people):
    keeper = join(make_user("quguan", "曲冠"), people.district, Role.ADMINISTRATOR)
    listed = Congress.objects.create(code="x1", name="石桥镇人大", level=Level.TOWN, parent=people.district)
    made = create_congress(
        parent=people.district, code="shiqiao", name="云岚区石桥镇人大主席团", level=Level.TOWN, by=keeper
    )
    assert (made.pk, people.district.subordinates.count()) == (listed.pk, 3)
    assert sign_in(keeper).get(reverse("create_congress")).context["form"]["level"].initial == Level.TOWN
