"""Neither what the office writes about a dispute, nor the moment at which it comes, tells a deputy who raised it."""

import re

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.rectification.actions.alerts import confirm_resolved
from evaluation.cycle.rectification.actions.disputes import accept_dispute, take_back_ruling, uphold_item
from evaluation.cycle.rectification.actions.items import reopen_item, return_item, sign_off_item
from evaluation.cycle.rectification.actions.lists import close_list
from evaluation.cycle.rectification.models import Dispute
from tests.evaluation.cycle.rectification.five import CODES, ROAD, handed_in, listed, raise_five, solved
from tests.factories import make_result
from tests.people import sign_in

pytestmark = pytest.mark.slow
NOTE, FOUND = "坡下还积水，我是陈桂英", "现场核实，陈桂英门前确有积水"


@pytest.fixture
def road(assessment):
    make_result(assessment, ("优秀", 20), due=30, grade="优秀", state="acknowledged", notified_at=timezone.now())
    opinion = raise_five(assessment)[ROAD]
    Opinion.objects.exclude(text=ROAD).delete()
    return opinion


def says_no(people):
    confirm_resolved(code=CODES[ROAD], resolved=False, note=NOTE, by=people.insider)
    return Dispute.objects.last()


def read_by(browser, item):
    """Without what differs with each request."""
    about = item.assessment
    addresses = [
        "/",
        reverse("item", args=[item.code]),
        reverse("list_of_items", args=[about.code]),
        reverse("duty_file", args=[about.mandate_id]),
        *(f"{reverse('list_items')}?show={show}" for show in ("all", "disputed")),
    ]
    pages = {address: browser.get(address, follow=True) for address in addresses}
    assert {page.status_code for page in pages.values()} == {200}
    return {address: re.sub(r"<[^>]*>", "", page.text).split() for address, page in pages.items()}


def test_no_page_of_the_deputy_changes_until_the_office_has_answered(road, people):
    item, deputy = solved(road, people.insider), sign_in(people.deputy)
    close_list(assessment=item.assessment, by=people.insider)
    before = read_by(deputy, item)
    dispute = says_no(people)
    assert read_by(deputy, item) == before
    uphold_item(dispute=dispute, reason=FOUND, passed_on="坡下还积水", by=people.insider)
    assert "坡下还积水" in str(read_by(deputy, item))


@pytest.mark.parametrize("rule", [accept_dispute, uphold_item])
def test_what_the_office_found_is_for_the_voter_and_the_office(road, people, rule):
    item = solved(road, people.insider)
    close_list(assessment=item.assessment, by=people.insider)
    rule(dispute=says_no(people), reason=FOUND, passed_on="桥头那里还积水，13912345678", by=people.insider)
    read = str(read_by(sign_in(people.deputy), item))
    assert [words for words in ("陈桂英", "现场核实", "13912345678", "那里还积水") if words in read] == ["那里还积水"]
    assert FOUND in sign_in(people.insider).get(reverse("item", args=[item.code])).text
    assert FOUND in Client().post(reverse("look_up"), {"code": CODES[ROAD]}).text


def test_the_office_s_remarks_on_an_item_lose_only_their_numbers(road, people):
    item, by = handed_in(listed(road, people.insider), people.deputy), people.insider
    return_item(item=item, remarks="请找王主任13912345678", by=by)
    sign_off_item(item=handed_in(item, people.deputy), remarks="汛期前已回访13912345678", by=by)
    reopen_item(item=item, reason="洪水又来了13912345678", by=by)
    read = str(read_by(sign_in(people.deputy), item))
    assert all(words in read for words in ("请找王主任×××", "汛期前已回访×××", "洪水又来了×××"))
    assert "13912345678" not in read


def test_nothing_of_the_note_is_passed_on_unless_the_office_writes_it(road, people):
    item, dispute = solved(road, people.insider), says_no(people)
    page = sign_in(people.insider).get(reverse("rule_on_disputes", args=[item.code]))
    assert "坡下还积水" in page.text
    assert not page.context["form"][f"note{dispute.pk}"].value()


def rules(people, item, **button):
    """On an item whose sign-off is requested."""
    office, address = sign_in(people.insider), reverse("rule_on_disputes", args=[item.code])
    typed = {f"note{says_no(people).pk}": "", "reason": FOUND, **button}
    page = office.get(address).text
    assert office.post(address, typed).status_code == 302
    item.refresh_from_db()
    return page


def test_going_on_returns_a_submitted_item_to_the_deputy_and_can_be_taken_back(road, people):
    item = handed_in(listed(road, people.insider), people.deputy)
    steps = item.steps.count()
    page = rules(people, item)
    assert (item.state, Dispute.objects.get().state) == ("returned", "accepted")
    assert "退回继续整改</button>" in page
    assert "陈桂英" not in str(read_by(sign_in(people.deputy), item))
    take_back_ruling(dispute=Dispute.objects.get(), by=people.insider)
    item.refresh_from_db()
    assert (item.state, item.steps.count(), Dispute.objects.get().state) == ("handed_in", steps, "waiting")


def test_a_submitted_item_that_is_found_resolved_is_signed_off_with_the_answer(road, people):
    item = handed_in(listed(road, people.insider), people.deputy)
    page = rules(people, item, uphold="yes")
    assert (item.state, Dispute.objects.get().state) == ("closed", "upheld")
    assert "经核实已解决，同意销号</button>" in page
    assert "继续整改" not in Client().post(reverse("look_up"), {"code": CODES[ROAD]}).text


def test_after_a_second_sign_off_the_voter_reads_the_ruling_as_past(road, people):
    item = solved(road, people.insider)
    accept_dispute(dispute=says_no(people), reason="属实", by=people.insider)
    item.refresh_from_db()
    sign_off_item(item=handed_in(item, people.deputy), remarks="已回访", by=people.insider)
    page = Client().post(reverse("look_up"), {"code": CODES[ROAD]}).text
    assert ("经核实，继续整改" in page, "此后已继续整改，现已办结" in page) == (False, True)
    assert "当时的答复" in page
