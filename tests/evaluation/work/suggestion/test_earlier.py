"""What was asked before helps the writer, and whoever hands suggestions over."""

from collections.abc import Callable

import pytest
from django.test import Client
from django.urls import reverse

from evaluation.base.roster.models import Membership
from evaluation.work.suggestion.actions.departments import answer
from evaluation.work.suggestion.actions.office import accept
from evaluation.work.suggestion.actions.raisers import submit
from evaluation.work.suggestion.hints.checks import reminders
from evaluation.work.suggestion.hints.similar_titles import proposals
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.states import State
from tests.factories import department_of, hand_over, make_department, make_suggestion
from tests.people import People

SignedIn = Callable[[Membership], Client]


@pytest.fixture
def roads(people: People) -> Membership:
    return make_department(people.insider)


@pytest.fixture
def handled(people: People, roads: Membership) -> Suggestion:
    lamps = make_suggestion(people.deputy, title="关于修复柳湾村路灯的建议")
    return hand_over(submit(suggestion=lamps, by=people.deputy), people.insider, roads)


def accepted(people: People, title: str, number: int, wished: str = "") -> Suggestion:
    new = make_suggestion(people.other_deputy, title=title, wished=wished)
    new = submit(suggestion=new, by=people.other_deputy)
    return accept(suggestion=new, series="十五届人大三次会议", number=number, by=people.insider)


@pytest.mark.slow
def test_a_writer_sees_what_was_asked_and_answered_before(
    people: People, handled: Suggestion, roads: Membership, signed_in: SignedIn
) -> None:
    answer(suggestion=handled, by=roads, text="已更换七盏。", contact="路平", answer_class="solved")
    draft = make_suggestion(people.other_deputy, title="关于修复河湾村路灯的建议")
    page = signed_in(people.other_deputy).get(reverse("suggestion", args=[draft.code])).context["page"]
    assert page.asked_before == [(handled, "已更换七盏。")]
    other = make_suggestion(people.other_deputy, title="关于增加小学校车班次的建议")
    page = signed_in(people.other_deputy).get(reverse("suggestion", args=[other.code])).context["page"]
    assert page.asked_before == []


@pytest.mark.slow
def test_a_department_is_proposed_with_the_reason(people: People, handled: Suggestion, roads: Membership) -> None:
    schools = department_of(make_department(people.insider, "教育局", "文晓"))
    waiting = [
        accepted(people, "关于修复河湾村路灯的建议", 2),
        accepted(people, "关于增加校车班次的建议", 3, wished="教育局"),
        accepted(people, "关于保护古树名木的建议", 4),
    ]
    found = list(proposals(people.town, waiting))
    assert [one.department_id for one in found] == [roads.department_id, schools.pk, None]
    assert handled.title in found[0].reason


@pytest.mark.slow
def test_the_table_of_the_meeting_hands_over_what_has_a_department(
    people: People, roads: Membership, signed_in: SignedIn
) -> None:
    one, other = (accepted(people, title, number) for number, title in enumerate(("路灯", "古树"), 1))
    client = signed_in(people.insider)
    client.post(reverse("hand_over_meeting"), {f"lead-{one.pk}": roads.department_id, f"lead-{other.pk}": ""})
    states = dict(Suggestion.objects.values_list("title", "state"))
    assert states == {"路灯": State.HANDED_OVER, "古树": State.NUMBERED}
    [left] = client.get(reverse("hand_over_meeting")).context["lines"]
    assert left[0].suggestion == other
    again = client.post(reverse("hand_over_meeting"), {f"lead-{one.pk}": roads.department_id}, follow=True)
    assert [str(message) for message in again.context["messages"]] == ["有1项此前已经处理，未作改动。"]


GOOD = ("关于修复柳湾村路灯的建议", "柳湾村主路十二盏路灯坏了七盏，夜间行人不便。", "请在冬季来临前更换。")


@pytest.mark.parametrize(
    ("text", "count"),
    [
        (GOOD, 0),
        (("关于路灯、校车的建议", *GOOD[1:]), 1),
        ((GOOD[0], "路灯坏了。", GOOD[2]), 1),
        ((*GOOD[:2], "路灯。"), 1),
        ((*GOOD[:2], "请撤销法院对此案的判决。"), 1),
    ],
)
def test_a_writer_is_reminded_of_usual_faults(text: tuple[str, str, str], count: int) -> None:
    assert len(list(reminders(*text))) == count
