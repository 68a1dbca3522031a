"""Criteria, scores and choices on an old phone, which seals them itself."""

import pytest
from playwright.sync_api import expect

from tests.e2e.test_old_phones import old
from tests.e2e.test_voter import _clean, is_counted, scans  # noqa: F401 - a fixture
from tests.voting.hall import ORGANISER, Hall, make_poll
from tests.voting.kinds import ON_PAPER, RULES
from voting.actions.preparing import skip_subjects
from voting.box.contents import envelope_layout
from voting.box.sealing import open_box
from voting.count.marks import score_marks
from voting.keys import store as keys
from voting.models.ballot import Envelope

pytestmark = pytest.mark.django_db(transaction=True)


def in_the_box(poll):
    sealed = map(bytes, Envelope.objects.filter(poll=poll).values_list("sealed", flat=True))
    [ballot] = open_box(keys.box_key(poll.code), envelope_layout(poll), keys.slips(poll.code), sealed).ballots.values()
    return ballot.marks


def test_mistakes_are_caught_on_the_phone_and_the_box_holds_what_was_marked(phone, live_server) -> None:
    voter = old(phone(first_visit=True))
    page = voter.page

    def begin(kind, skipped=0):
        room = Hall(make_poll(voters=6, remarks=True, **RULES[kind])).enrol().print(6).hand_out(6).open()
        if skipped:
            skip_subjects(poll=room.poll, by=ORGANISER, refs=[room.poll.subjects()[skipped - 1].ref])
        scans(voter, room, room.slips[0])
        return room.poll

    def cast(poll):
        is_counted(voter.presses("投出测评票"))
        assert page.locator("#trackers code").count() == poll.questions.count()
        return in_the_box(poll)

    poll = begin("criteria")
    expect(page.locator(".question:visible")).to_have_count(1)
    for number, grade in enumerate(("满意", "不满意"), start=1):
        page.locator(f"#q{number}").get_by_role("button", name=grade, exact=True).click()
        page.locator("#next").click()
    page.get_by_role("radiogroup", name="工作实绩").get_by_label("基本满意").click()
    page.reload()
    expect(page.locator("#next")).to_have_text("还有2项未填")
    page.locator("#skip").click()
    assert cast(poll) == "000222-1-"

    poll = begin("score")
    page.locator("#q1-1-score").fill("61")
    expect(page.locator("#mistake")).to_have_text("依法履职：请填0至60的整数。")
    page.locator("#q1-1-score").fill("60")
    page.locator("#skip").click()
    expect(page.locator("#mistake")).to_contain_text("“工作实绩”尚未评分")
    page.keyboard.type("7")
    expect(page.locator("#q1 [data-sum]")).to_have_text("67")
    page.keyboard.press("Enter")
    page.locator("#skip").click()
    page.locator("#q3-1-score").fill("0")
    page.locator("#q3-2-score").fill("40")
    page.locator("#next").click()
    assert cast(poll) == score_marks([60, 7, None, None, 0, 40])

    poll = begin("choose")
    for number in (1, 2, 3):
        page.locator(f"#q{number}").get_by_label("赞成").click()
    page.locator("#go").click()
    expect(page.locator("#mistake")).to_contain_text("最多只能赞成2项")
    expect(page.locator("#review")).to_be_hidden()
    page.locator("#q2").get_by_label("赞成").click()
    page.locator("#go").click()
    assert cast(poll) == "0-0"

    poll = begin("criteria", skipped=2)
    for number in (1, 3):
        page.locator(f"#q{number}").get_by_role("button", name="满意", exact=True).click()
        page.locator("#next").click()
    expect(page.locator("#chosen li")).to_have_count(2)
    assert cast(poll) == "000---000"


@pytest.mark.parametrize("kind", ["ranked", "score"])
def test_scrutineers_copy_a_spoilt_paper_ballot_with_its_mistakes(phone, live_server, kind) -> None:
    room = Hall(make_poll(voters=6, **RULES[kind])).enrol().print(6).hand_out(6).open()
    teller = phone().opens(f"/v/{room.poll.code}/?lang=zh-hans&tablet&copy")
    page = teller.page
    if kind == "score":
        for field, score in zip(page.locator("[id$=-score]").all(), ("61", "40", "50", "/", "30", "20"), strict=True):
            field.fill(score)
    else:
        for number, mark in enumerate(ON_PAPER[kind], start=1):
            page.locator(f"#q{number} label:has([value='{mark}'])").click()
    page.locator("#go").click()
    teller.sees("无效").looks()
    page.locator("#slip").fill(room.slips[0])
    is_counted(teller.presses("投出测评票"))
    rules = room.poll.vote_rules
    assert rules.judge(in_the_box(room.poll)).codes == rules.judge(ON_PAPER[kind]).codes
