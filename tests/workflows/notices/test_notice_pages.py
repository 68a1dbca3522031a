"""What a person sees of notices, and what the office decides about stuck work."""

from collections.abc import Callable

import pytest
from django.test import Client

from evaluation.base.core import jobs
from evaluation.base.core.models import AuditEvent, Call, GroupChat, Job, Notice
from evaluation.base.core.notices import announce
from evaluation.base.roster.errors import NotAllowed
from evaluation.base.roster.models import Membership
from tests.people import People
from workflows.jobs.run import run_due
from workflows.notices import actions
from workflows.notices.errors import AlreadyCalled, NotStuck, UnknownRobot

pytestmark = pytest.mark.django_db
SignedIn = Callable[[Membership], Client]
State = Job.State


@pytest.fixture
def notice(people: People) -> Notice:
    return announce(
        congress_id=people.town.pk,
        key="hello",
        text="Bring %(what)s",
        facts={"what": "the form"},
        to=[people.deputy.user_id],
        link="/notices/",
    )[0]


def stuck(people: People, state: str) -> Job:
    job = jobs.enqueue(kind="test.none", key=f"stuck {state}", congress_id=people.town.pk)
    Job.objects.filter(pk=job.pk).update(state=state, error="No answer.")
    job.refresh_from_db()
    return job


def test_a_notice_is_new_until_it_was_read(people: People, notice: Notice, signed_in: SignedIn) -> None:
    browser = signed_in(people.deputy)
    assert "Bring the form" in browser.get("/notices/").content.decode()
    answer = browser.post(f"/notices/{notice.pk}/")
    assert answer.headers["Location"] == "/notices/"
    notice.refresh_from_db()
    assert notice.read_at is not None


def test_nobody_reads_the_notices_of_others(people: People, notice: Notice, signed_in: SignedIn) -> None:
    browser = signed_in(people.other_deputy)
    assert "Bring the form" not in browser.get("/notices/").content.decode()
    assert browser.post(f"/notices/{notice.pk}/").status_code == 404


def test_a_call_is_made_once_and_stands_on_record(people: People, notice: Notice, signed_in: SignedIn) -> None:
    run_due()
    call = Call.objects.get(notice=notice)
    page = signed_in(people.insider).get("/calls/").content.decode()
    assert people.deputy.user.name in page
    actions.make_call(call=call, by=people.insider)
    with pytest.raises(AlreadyCalled):
        actions.make_call(call=call, by=people.administrator)
    assert AuditEvent.objects.filter(action="notices.make_call").count() == 1
    name, page = people.deputy.user.name, signed_in(people.insider).get("/calls/").text
    assert page.count(name) == page.count(f"恢复为待通知：{name}") == 1


def test_who_has_several_notices_is_called_once(people: People, notice: Notice, signed_in: SignedIn) -> None:
    announce(congress_id=people.town.pk, to=[people.deputy.user_id], key="second", text="Come at nine")
    run_due()
    browser, (first, second) = signed_in(people.insider), Call.objects.order_by("pk")
    page = browser.get("/calls/").content.decode()
    assert page.count(f"{people.deputy.user.name}</th>") == 1
    assert "Come at nine" in page
    browser.post(f"/calls/{first.pk}/made/", {"also": [second.pk]})
    assert not Call.objects.filter(made_at=None).exists()


def test_a_leader_calls_the_own_group_only(people: People, notice: Notice, signed_in: SignedIn) -> None:
    run_due()
    assert people.deputy.user.name in signed_in(people.colleague).get("/calls/").content.decode()
    assert people.deputy.user.name not in signed_in(people.other_leader).get("/calls/").content.decode()


@pytest.mark.parametrize("state", [State.FAILED, State.UNCERTAIN])
def test_stuck_work_is_tried_again_or_taken_as_done(people: People, state: str, signed_in: SignedIn) -> None:
    first = stuck(people, state)
    assert "No answer." in signed_in(people.insider).get("/stuck/").content.decode()
    assert actions.send_again(job=first, by=people.insider).state == State.WAITING
    Job.objects.filter(pk=first.pk).update(state=state)
    assert actions.resolve_job(job=first, by=people.insider).state == State.DONE


@pytest.mark.parametrize("state", [State.WAITING, State.CLAIMED, State.DONE])
def test_work_that_goes_on_is_left_alone(people: People, state: str) -> None:
    job = stuck(people, state)
    for decide in (actions.send_again, actions.resolve_job):
        with pytest.raises(NotStuck):
            decide(job=job, by=people.insider)


def test_work_of_the_installation_itself_is_nobodys_here(people: People) -> None:
    job = jobs.enqueue(kind="test.none", key="house", congress_id=None)
    with pytest.raises(NotAllowed):
        actions.resolve_job(job=job, by=people.insider)


def test_strangers_decide_nothing(people: People, notice: Notice) -> None:
    job = stuck(people, State.FAILED)
    with pytest.raises(NotAllowed):
        actions.resolve_job(job=job, by=people.stranger)
    with pytest.raises(NotAllowed):
        actions.make_call(call=Call.objects.create(notice=notice), by=people.stranger)


def test_a_robot_is_named_and_forgotten(people: People, signed_in: SignedIn) -> None:
    browser = signed_in(people.insider)
    address = "https://open.feishu.cn/open-apis/bot/v2/hook/abcdef01-2345-6789-abcd-ef0123456789"
    assert browser.post("/group-chats/", {"name": "代表工作群", "address": address}).status_code == 302
    page = browser.get("/group-chats/").content.decode()
    assert "代表工作群" in page
    assert "abcdef01" not in page  # the address is a secret
    chat = GroupChat.objects.get()
    chat = actions.end_group_chat(chat=chat, by=people.insider)
    assert (chat.is_active, chat.address) == (False, "")


@pytest.mark.slow
def test_an_address_of_something_else_is_refused(people: People) -> None:
    with pytest.raises(UnknownRobot):
        actions.add_group_chat(congress=people.town, name="x", address="https://example.org/", by=people.insider)


@pytest.mark.slow
def test_the_pages_ask_few_questions(
    people: People, signed_in: SignedIn, django_assert_max_num_queries: Callable[[int], object]
) -> None:
    for number in range(40):
        announce(congress_id=people.town.pk, key=f"n{number}", text="Good day", to=[people.insider.user_id])
    run_due()
    browser = signed_in(people.insider)
    for address in ("/notices/", "/calls/", "/stuck/", "/group-chats/"):
        with django_assert_max_num_queries(20):  # type: ignore[attr-defined]
            assert browser.get(address).status_code == 200
