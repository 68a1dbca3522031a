"""Phones that lack what newer browsers have, or on which a script fails: people still vote and write."""

import pytest
from playwright.sync_api import expect

from evaluation.administration.account.sessions import SessionStore
from evaluation.cycle.report.actions import save_draft
from evaluation.cycle.report.models import DutyReport
from tests.e2e.browser import Visitor
from tests.e2e.givens import report_being_written
from tests.e2e.test_voter import _clean, chooses_each, is_counted, room, scans  # noqa: F401 - fixtures
from voting.models.ballot import Envelope

pytestmark = pytest.mark.django_db(transaction=True)

CHROME_70_AND_IOS_12 = """
delete Element.prototype.replaceChildren; delete HTMLFormElement.prototype.requestSubmit;
delete SubmitEvent.prototype.submitter; delete String.prototype.replaceAll; delete window.AbortController;
"""
NO_STORAGE = """
for (const name of ["localStorage", "sessionStorage"]) {
  Object.defineProperty(window, name, { get() { throw new DOMException("forbidden", "SecurityError"); } });
}
"""
TEXT = "一年来，我走访选民四十二户，参加视察三次，提出建议两件。"


def old(visitor: Visitor, lacks: str = "") -> Visitor:
    visitor.page.add_init_script(CHROME_70_AND_IOS_12 + lacks)
    visitor.page.route("**/htmx*.js", lambda route: route.fulfill(body="", content_type="text/javascript"))
    return visitor


def posts_of(visitor: Visitor) -> list[str]:
    bodies = []
    visitor.page.on("request", lambda request: request.method == "POST" and bodies.append(request.post_data))
    return bodies


def test_an_old_phone_without_storage_seals_its_ballot_itself(phone, room) -> None:  # noqa: F811
    voter = old(phone(first_visit=True), NO_STORAGE)
    posts = posts_of(voter)
    chooses_each(scans(voter, room, room.slips[0]), "满意", "满意", "不满意")
    is_counted(voter.presses("投出测评票"))
    assert voter.page.locator("#trackers code").count() == 3
    assert ['"sealed"' in body for body in posts] == [True]
    assert Envelope.objects.count() == 1


@pytest.mark.parametrize("broken", ["window.sealBallot", "Element.prototype.append"])
def test_when_the_script_throws_the_voter_is_told_and_the_plain_form_votes(phone, room, broken: str) -> None:  # noqa: F811
    voter = scans(old(phone(first_visit=True)), room, room.slips[0])
    posts = posts_of(voter)
    voter.page.evaluate(f"() => {{ {broken} = () => {{ throw new TypeError('too old'); }}; }}")
    chooses_each(voter, "满意", "满意", "不满意")
    if broken == "window.sealBallot":
        voter.page.locator("#send").click()
    voter.sees("不能自行密封")
    assert (posts, voter.page.evaluate("sessionStorage.length")) == ([], 0)
    voter.presses("核对并投票").sees("不满意").writes("投票码（16位）", room.slips[0]).presses("投出测评票")
    is_counted(voter)
    assert Envelope.objects.count() == 1


def test_a_failure_after_casting_does_not_offer_the_ballot_again(phone, room) -> None:  # noqa: F811
    voter = scans(old(phone(first_visit=True)), room, room.slips[0])
    voter.page.evaluate("() => { window.keepTrackers = () => { throw new TypeError('too old'); }; }")
    chooses_each(voter, "满意", "满意", "不满意")
    is_counted(voter.presses("投出测评票")).sees_not("不能自行密封")
    assert Envelope.objects.count() == 1


def test_an_old_phone_saves_by_itself_and_keeps_text_while_signed_out(people, phone, signed_in) -> None:
    address = f"/reports/{report_being_written(people).code}/write/"
    deputy = old(phone(people.deputy, first_visit=True)).opens(address).sees_not("才会保存")
    page = deputy.page
    page.locator("textarea").fill(TEXT)
    expect(page.get_by_text("已保存")).to_be_visible()

    SessionStore.get_model_class().objects.all().delete()
    page.locator("textarea").fill(TEXT * 2)
    page.get_by_role("button", name="保存", exact=True).click()
    expect(page.locator("[data-say=signed-out]")).to_be_visible()
    session = signed_in(people.deputy).cookies["sessionid"].value
    page.context.add_cookies([{"name": "sessionid", "value": session, "url": deputy.home}])
    deputy.opens(address).control("保存并提交").click()
    page.get_by_text("提交后").first.wait_for()
    assert DutyReport.objects.get().text == TEXT * 2


@pytest.mark.parametrize("scripted", [False, True])
def test_without_script_or_storage_nothing_is_called_saved_and_no_text_is_lost(people, phone, scripted) -> None:
    address = f"/reports/{report_being_written(people).code}/write/"
    save_draft(report=DutyReport.objects.get(), text="初稿", lock_version=0, by=people.deputy)
    deputy = old(phone(people.deputy, scripted=scripted, first_visit=True), NO_STORAGE).opens(address)
    deputy.sees("已保存" if scripted else "才会保存")
    SessionStore.get_model_class().objects.all().delete()
    deputy.page.locator("textarea").fill(TEXT)
    deputy.sees_not("已保存").page.get_by_role("button", name="保存", exact=True).click()
    deputy.page.get_by_text("登录已过期").first.wait_for()
    assert TEXT in [box.input_value() for box in deputy.looks().page.locator("textarea").all()]
