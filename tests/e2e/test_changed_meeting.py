"""A deputy resigns after printing and the meeting moves; at the meeting nothing that was typed is lost."""

import pytest
from django.urls import reverse

from evaluation.cycle.meeting.models import Remark
from tests.evaluation.cycle.meeting.hall import Hall
from tests.evaluation.cycle.meeting.test_changed_plans import print_all

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize("size", ["desk", "phone"])
def test_the_clerk_is_led_through_changed_plans(settings, tmp_path, people, desk, phone, size):
    settings.DATA_DIR = tmp_path
    here = Hall.make(people, "county", 7).prepare().call()
    path = f"/meetings/{here.meeting.code}/"
    clerk = (desk if size == "desk" else phone)(people.insider)

    print_all(here)
    clerk.opens(f"{path}change/").page.get_by_label("地点").fill("石桥村礼堂")
    clerk.presses("保存改动").sees("请重新印发")
    clerk.opens(reverse("end_mandate", args=[here.assessments[0].mandate_id])).page.get_by_label("理由").fill("辞职")
    clerk.presses("终止任期").sees("测评票已经印好")
    clerk.opens(path).page.get_by_text("仍要重新印制", exact=True).click()  # the slips could also stay
    clerk.presses("撤回测评，作废已印的票").sees("测评已撤回")
    clerk.opens(f"{path}deliveries/").opens(f"{path}names/")

    here.call().arrive().do("sign_in", "quorum").enrol().do("scrutineers", "box")
    page = clerk.opens(f"{path}run/").page
    clerk.presses(f"{here.assessments[1]}述职完毕，继续")
    page.get_by_text("记录发言", exact=True).click()
    page.get_by_label("发言内容").fill("多走访选民")
    clerk.presses("评议和提问结束").sees("分发测评票")
    assert Remark.objects.get().text == "多走访选民"
