"""A notice and the mails, calls and group messages that it causes."""

import json
import re
from collections.abc import Iterator
from datetime import date, datetime
from email import message_from_string
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread
from typing import ClassVar

import pytest
import time_machine
from django.core import mail
from django.core.mail import EmailMultiAlternatives
from django.urls import reverse
from pytest_django import Settings

from evaluation.base.core.calendar import SHANGHAI
from evaluation.base.core.models import Call, GroupChat, Job, Notice
from evaluation.base.core.notices import announce, mark_read
from tests.people import People
from workflows.jobs.run import run_due
from workflows.notices import group_chat

pytestmark = pytest.mark.django_db
DUE = date(2019, 11, 20)  # a Wednesday


@pytest.fixture(autouse=True)
def with_a_mail_server(settings: Settings) -> None:
    settings.MAIL_LEAVES = True


def at(day: int, hour: int = 10, month: int = 11) -> time_machine.travel:
    return time_machine.travel(datetime(2019, month, day, hour, tzinfo=SHANGHAI), tick=False)


def notify(people: People) -> list[Notice]:
    return announce(
        congress_id=people.town.pk,
        key="hello",
        text="Meeting on %(day)s",
        facts={"day": DUE},
        to=[people.deputy.user_id, people.other_deputy.user_id],
        link="/meeting/1/",
        in_group=True,
    )


def test_goes_by_mail_or_onto_the_list_of_calls(people: People) -> None:
    people.deputy.user.email = "miao@example.org"
    people.deputy.user.save()
    people.other_deputy.user.phone = "13900000001"
    people.other_deputy.user.save()
    assert (len(notify(people)), len(notify(people))) == (2, 0)
    run_due()

    assert [message.to for message in mail.outbox] == [["miao@example.org"]]
    assert "/meeting/1/" in mail.outbox[0].body
    assert "2019" in mail.outbox[0].subject
    sent = message_from_string(mail.outbox[0].message().as_string())
    assert sent["Message-ID"].startswith("<notice-")
    assert [part.get_content_type() for part in sent.walk()][1:] == ["text/plain", "text/html"]
    assert [(call.notice.user_id, call.phone) for call in Call.objects.all()] == [
        (people.other_deputy.user_id, "13900000001")
    ]


def test_a_mail_loads_nothing_from_anywhere(people: People) -> None:
    """Mail programs hide what a letter loads, and ask before they show it."""
    people.deputy.user.email = "miao@example.org"
    people.deputy.user.save()
    notify(people)
    run_due()
    [sent] = mail.outbox
    assert isinstance(sent, EmailMultiAlternatives)
    [(letter, kind)] = sent.alternatives
    assert kind == "text/html"
    assert isinstance(letter, str)
    assert "/meeting/1/" in letter
    assert not re.search(r"<(?:img|link|script|style)\b|\bsrc=|url\(", letter)


def test_without_a_mail_server_everybody_is_called(people: People, settings: Settings) -> None:
    settings.MAIL_LEAVES = False
    people.deputy.user.email = "miao@example.org"
    people.deputy.user.save()
    notify(people)
    run_due()
    assert (len(mail.outbox), Call.objects.count()) == (0, 2)


def test_the_office_is_not_told_to_call_itself(people: People) -> None:
    to = [people.insider.user_id, people.deputy.user_id]
    announce(congress_id=people.town.pk, key="office", text="Good day", to=to)
    run_due()
    assert [call.notice.user_id for call in Call.objects.all()] == [people.deputy.user_id]


def test_a_mail_server_that_does_not_answer_is_tried_again(people: People, settings: Settings) -> None:
    settings.MAILERS = {"default": {"OPTIONS": {"host": "127.0.0.1", "port": 9}}}
    people.deputy.user.email = "miao@example.org"
    people.deputy.user.save()
    notify(people)
    run_due()
    job = Job.objects.get(kind="notice.mail")
    assert (job.state, job.attempts) == (Job.State.WAITING, 1)
    assert job.error


def test_reading_is_noted_once(people: People) -> None:
    notice = notify(people)[0]
    with at(20):
        mark_read(notice)
    with at(21):
        mark_read(notice)
    notice.refresh_from_db()
    assert notice.read_at == datetime(2019, 11, 20, 10, tzinfo=SHANGHAI)


class Robot(BaseHTTPRequestHandler):
    heard: ClassVar[list[str]] = []
    answer = 200

    def do_POST(self) -> None:
        self.heard.append(self.rfile.read(int(self.headers["Content-Length"])).decode())
        self.send_response(self.answer)
        self.end_headers()

    def log_message(self, *_arguments: object) -> None:
        """A test's output stays clean."""


@pytest.fixture
def robot(monkeypatch: pytest.MonkeyPatch) -> Iterator[HTTPServer]:
    monkeypatch.setattr(Robot, "heard", [])
    server = HTTPServer(("127.0.0.1", 0), Robot)
    Thread(target=server.serve_forever, daemon=True).start()
    yield server
    server.shutdown()
    server.server_close()


def test_a_group_chat_hears_it_once(people: People, robot: HTTPServer) -> None:
    GroupChat.objects.create(congress=people.town, name="代表工作群", address=f"json://127.0.0.1:{robot.server_port}/")
    GroupChat.objects.create(congress=people.neighbour, name="别处", address=f"json://127.0.0.1:{robot.server_port}/")
    notify(people)
    notify(people)
    run_due()
    assert len(Robot.heard) == 1
    assert "/meeting/1/" in Robot.heard[0]
    assert Job.objects.get(kind="notice.group").state == Job.State.DONE


def test_a_gateway_gets_the_keyword_and_is_not_said_to_have_accepted(
    people: People, robot: HTTPServer, signed_in
) -> None:
    chat = GroupChat.objects.create(congress=people.town, name="群", address=f"json://127.0.0.1:{robot.server_port}/")
    page = signed_in(people.insider).post(reverse("try_group_chat", args=[chat.pk]), follow=True).text
    assert ("网关已应答" in page, "机器人已接收" in page) == (True, False)
    assert json.loads(Robot.heard[0])["message"].startswith("【人大履职】")


def test_a_robot_that_does_not_confirm_is_uncertain(
    people: People, robot: HTTPServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(Robot, "answer", 500)
    GroupChat.objects.create(congress=people.town, name="代表工作群", address=f"json://127.0.0.1:{robot.server_port}/")
    notify(people)
    run_due()
    assert Job.objects.get(kind="notice.group").state == Job.State.UNCERTAIN


def test_a_robot_that_is_not_there_is_tried_again(people: People) -> None:
    GroupChat.objects.create(congress=people.town, name="代表工作群", address="json://127.0.0.1:9/")
    notify(people)
    run_due()
    assert Job.objects.get(kind="notice.group").state == Job.State.WAITING


DINGTALK = "https://oapi.dingtalk.com/robot/send?access_token=" + "a" * 64


@pytest.mark.parametrize(
    ("address", "known"),
    [
        ("https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=693a91f6-7000-4bc4-97a0-0ec2aaaa5aaa", True),
        (DINGTALK, True),
        (DINGTALK + "&secret=SEC" + "b" * 61, True),
        ("https://open.feishu.cn/open-apis/bot/v2/hook/abcdef01-2345-6789-abcd-ef0123456789", True),
        ("mailto://somebody:secret@example.org", False),
        ("https://example.org/hook", False),
        ("file:///etc/passwd", False),
    ],
)
def test_robots_are_known_by_the_address_that_their_service_shows(address: str, *, known: bool) -> None:
    assert (group_chat.robot(address) is not None) is known
