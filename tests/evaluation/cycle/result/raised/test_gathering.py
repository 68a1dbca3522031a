"""One query tells all that was raised, and one action changes its wording."""

import pytest

from evaluation.cycle.meeting.actions.run_sheet import add_remark
from evaluation.cycle.opinion.actions.settling import refer_opinion
from evaluation.cycle.opinion.errors import NotStanding
from evaluation.cycle.opinion.queries import summary
from evaluation.cycle.result.raised.actions import reword_raised
from tests.evaluation.cycle.result.raised.three_ways import opinion, raised, three_ways
from tests.factories import group_opinions

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.slow]


def test_each_way_in_has_one_state_and_only_what_is_passed_on_has_a_wording(hall):
    here = three_ways(hall, "多到村里走走")
    referred = opinion(here, "他收了红包", released=False)
    refer_opinion(opinion=referred, body="纪委", by=here.by)
    assert [(entry.source, entry.state, entry.wording, entry.reason) for entry in raised(here)] == [
        ("visit", "passed_on", "路灯不亮", ""),
        ("visit", "referred", "", "纪委"),
        ("comment", "passed_on", "建议多关注校车安全", ""),
        ("ballot", "waiting", "", ""),
    ]
    with pytest.raises(NotStanding):
        reword_raised(assessment=here.assessments[0], origin=referred, text="廉洁", by=here.by)


def test_a_new_wording_holds_for_all_that_says_the_same(hall):
    here = three_ways(hall)
    about = here.assessments[0]
    add_remark(agenda_item=here.place(), kind="comment", text="路灯不亮。", by=here.by)
    reword_raised(assessment=about, origin=here.opinion, text="村道照明不足", by=here.by)
    assert [entry.wording for entry in raised(here)] == ["村道照明不足", "建议多关注校车安全", "村道照明不足"]
    assert (summary(about), raised(here)[0].origin.own_words) == ([("村道照明不足", 1)], "路灯不亮")


def test_a_group_stands_under_its_new_wording_alone(hall):
    here = hall("county", stages=["opinions"])
    about, both = here.assessments[0], [opinion(here, "我家水浑"), opinion(here, "常停水")]
    group_opinions("关于生活用水的意见", both, here.by)
    reword_raised(assessment=about, origin=both[0], text="供水不稳，水质浑浊", by=here.by)
    assert [entry.wording for entry in raised(here)] == ["供水不稳，水质浑浊"] * 2
