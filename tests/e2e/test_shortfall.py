"""Too few have come: the officers decide, and the meeting goes on."""

import pytest

from tests.evaluation.cycle.ballots.test_shortfalls import with_quorum
from tests.evaluation.cycle.meeting.hall import Hall

pytestmark = pytest.mark.django_db(transaction=True)


def test_the_officers_accept_a_low_turnout(settings, tmp_path, people, phone):
    settings.DATA_DIR = tmp_path
    here = Hall.make(people, "town", 12).prepare().call()
    with_quorum(here.meeting, "scheme")
    here.arrive(missing=7).do("sign_in")
    clerk = phone(people.insider)
    clerk.opens(f"/meetings/{here.meeting.code}/run/").sees("记录处理决定")
    page = clerk.opens(f"/meetings/{here.meeting.code}/decision/").page
    page.get_by_role("radio", name="继续计票").check()
    page.get_by_label("作出决定的人员").fill("简票、王兰")
    page.get_by_label("决定的理由").fill("暴雪封路")
    clerk.presses("记录处理决定").sees("已决定继续进行")
