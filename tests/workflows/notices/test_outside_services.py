"""Robots, mail and storage against local servers that answer as the services' documentation says."""

import json
import socket
from datetime import timedelta
from pathlib import Path

import environ
import pytest
from django.core.files.base import ContentFile
from django.core.files.storage import default_storage
from django.db.models.functions import Now
from django.urls import reverse
from django.utils import timezone

from config.options.mail import mail_settings
from config.options.storage import file_storage
from evaluation.base.core.jobs import NotSent
from evaluation.base.core.models import Call, GroupChat, Job
from evaluation.base.core.notices import announce
from evaluation.base.roster.models import User
from tests.people import People
from tests.stand_ins import SECRET, Mailbox, ObjectStorage, Robots, certificate, serving
from workflows import health
from workflows.jobs.run import run_due
from workflows.notices import group_chat, robots


@pytest.fixture(autouse=True)
def no_proxy(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("no_proxy", "*")


@pytest.fixture(scope="module")
def pem(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return certificate(tmp_path_factory.mktemp("tls"))


@pytest.fixture
def bots(monkeypatch: pytest.MonkeyPatch):
    with serving(Robots) as server:
        for service, address in robots.ADDRESSES.items():
            monkeypatch.setitem(robots.ADDRESSES, service, f"http://127.0.0.1:{server.port}/{address.split('/', 3)[3]}")
        yield server


def address_of(service: str, robot: str = "token", secret: str = "") -> str:
    return group_chat.with_secret(robots.ADDRESSES[service] + robot, secret)


def notify(people: People, key: str = "hello", **more) -> None:
    announce(congress_id=people.town.pk, key=key, text="Good day", to=[people.deputy.user_id], **more)


@pytest.mark.slow
def test_each_robot_takes_a_long_signed_message_also_by_the_address_of_earlier_releases(bots) -> None:
    shown = address_of("wecombot"), address_of("dingtalk", secret=SECRET), address_of("feishu", secret=SECRET)
    for address in (*shown, "wecombot://token", f"dingtalk://{SECRET}@token"):
        group_chat.send(address, "%(words)s", {"words": "述职" * 400}, "")
    assert [text[:8] for text in bots.received.values()] == ["【人大履职】述职"] * 5


@pytest.mark.parametrize(("service", "code"), [("wecombot", "93000"), ("dingtalk", "310000"), ("feishu", "19021")])
def test_a_refused_message_fails_with_the_robots_reason(people: People, signed_in, bots, service, code) -> None:
    GroupChat.objects.create(congress=people.town, name="工作群", address=address_of(service, "other"))
    notify(people, in_group=True, outward=False)
    run_due()
    assert Job.objects.get(kind="notice.group").state == Job.State.FAILED
    page = signed_in(people.insider).get(reverse("list_stuck")).text
    assert (code in page, "Nothing was sent" in page, bots.received) == (True, False, {})


@pytest.mark.parametrize(
    ("service", "status", "answer"),
    [
        ("wecombot", 200, {"errcode": 45009}),
        ("dingtalk", 200, {"errcode": 410100}),
        ("dingtalk", 200, {"errcode": 130101}),
        ("feishu", 200, {"code": 11232}),
        ("feishu", 429, {}),
    ],
)
def test_a_rate_limit_is_waited_out(bots, service: str, status: int, answer: dict) -> None:
    bots.answers[status] = json.dumps(answer).encode()
    with pytest.raises(NotSent) as refused:
        group_chat.send(address_of(service), "Good day", {}, "")
    assert refused.value.wait > timedelta(minutes=10)


def test_a_page_of_a_proxy_is_no_confirmation(bots) -> None:
    bots.answers[200] = b"<html>Sign in to use the internet</html>"
    with pytest.raises(group_chat.NotConfirmed):
        group_chat.send(address_of("wecombot"), "Good day", {}, "")


@pytest.mark.slow
def test_a_robot_gets_eighteen_messages_a_minute_and_the_rest_later(people: People, bots) -> None:
    GroupChat.objects.create(congress=people.town, name="工作群", address=address_of("wecombot"))
    for number in range(19):
        notify(people, key=str(number), in_group=True, outward=False)
    run_due()
    assert (len(bots.received), Job.objects.filter(state=Job.State.WAITING).count()) == (18, 1)
    Job.objects.update(claimed_at=Now() - timedelta(seconds=61), due_at=timezone.now())
    run_due()
    assert len(bots.received) == 19


def test_the_office_enters_the_secret_and_sends_a_test(people: People, signed_in, bots) -> None:
    clerk, page = signed_in(people.insider), reverse("list_group_chats")
    assert clerk.post(page, {"name": "群", "address": address_of("wecombot"), "secret": SECRET}).status_code == 422
    for secret, answer in (("wrong", "19021"), (SECRET, "机器人已接收")):
        clerk.post(page, {"name": "群", "address": address_of("feishu"), "secret": secret})
        tried = clerk.post(reverse("try_group_chat", args=[GroupChat.objects.last().pk]), follow=True).text
        assert (answer in tried, SECRET in tried) == (True, False)
    assert len(bots.received) == 1


@pytest.mark.parametrize(
    ("url", "port", "ssl", "tls"),
    [
        ("smtp+ssl://u:p@h", 465, True, False),
        ("smtps://u:p@h:465", 465, True, False),
        ("smtp+tls://u:p@h:994", 994, True, False),
        ("smtp+tls://u:p@h:587", 587, False, True),
        ("smtp://h:25", 25, False, False),
    ],
)
def test_the_port_decides_how_mail_is_encrypted(monkeypatch: pytest.MonkeyPatch, url, port, ssl, tls) -> None:
    monkeypatch.setenv("EMAIL_URL", url)
    chosen = mail_settings(environ.Env())["MAILERS"]["default"]["OPTIONS"]
    assert (chosen["port"], chosen["use_ssl"], chosen["use_tls"]) == (port, ssl, tls)


@pytest.fixture
def mailbox(people: People, pem: Path, settings, monkeypatch: pytest.MonkeyPatch):
    User.objects.filter(pk=people.deputy.user_id).update(email="miao@example.org")
    with serving(Mailbox, pem) as server:
        monkeypatch.setenv("SSL_CERT_FILE", str(pem))
        monkeypatch.setenv("EMAIL_URL", f"smtp+ssl://{Mailbox.USER}:{Mailbox.CODE}@127.0.0.1:{server.port}")
        for name, value in (mail_settings(environ.Env()) | {"MAIL_LEAVES": True}).items():
            setattr(settings, name, value)
        yield server


def test_a_test_mail_arrives_or_shows_the_servers_reason(people: People, signed_in, mailbox, settings) -> None:
    def tried() -> str:
        return browser.post(reverse("try_mail"), {"address": "miao@example.org"}, follow=True).text

    browser = signed_in(people.administrator)
    assert "邮件服务器已接收" in tried()
    settings.DEFAULT_FROM_EMAIL = "other@example.org"
    assert "553 Mail from must equal" in tried()
    settings.MAILERS["default"]["OPTIONS"]["password"] = "the sign-in password"
    assert "535 Error: 请使用授权码登录" in tried()
    settings.MAIL_LEAVES = False
    assert "测试消息未发出" in tried()
    assert len(mailbox.received) == 1


@pytest.mark.parametrize(
    ("command", "reply", "state", "calls"),
    [
        ("QUIT", "421 closing", Job.State.DONE, 0),
        ("RCPT", "451 MI:SFQ", Job.State.WAITING, 0),
        ("RCPT", "550 User not found", Job.State.DONE, 1),
        ("MAIL", "553 authentication is required", Job.State.FAILED, 1),
        (".", "554 DT:SPM", Job.State.FAILED, 1),
    ],
)
def test_a_final_refusal_leads_to_a_call(people: People, mailbox, command, reply, state, calls) -> None:
    mailbox.answers[command] = reply
    notify(people)
    run_due()
    job = Job.objects.get(kind="notice.mail")
    assert (job.state, Call.objects.count(), reply in job.error) == (state, calls, state != Job.State.DONE)


@pytest.mark.slow
def test_a_quota_is_outlasted_before_the_person_is_called(people: People, mailbox) -> None:
    mailbox.answers["MAIL"], waited = "451 MI:SFQ", timedelta()
    notify(people)
    while run_due() and (job := Job.objects.get(kind="notice.mail")).state == Job.State.WAITING:
        assert not Call.objects.exists()
        waited += job.due_at - timezone.now()
        Job.objects.update(due_at=timezone.now())
    assert (waited > timedelta(hours=1), Call.objects.count()) == (True, 1)


@pytest.fixture
def oss(db, pem: Path, settings, monkeypatch: pytest.MonkeyPatch):
    resolve = socket.getaddrinfo
    monkeypatch.setattr(socket, "getaddrinfo", lambda _host, *more, **named: resolve("127.0.0.1", *more, **named))
    with serving(ObjectStorage, pem) as server:
        monkeypatch.setenv("AWS_CA_BUNDLE", str(pem))
        monkeypatch.setenv("FILES_URL", f"https://key:secret@oss.localhost:{server.port}/files")
        monkeypatch.setenv("FILES_ADDRESSING", "virtual")
        settings.STORAGES = {**settings.STORAGES, "default": file_storage(environ.Env())}
        yield server


@pytest.mark.slow
def test_storage_takes_files_and_its_check_really_writes(oss) -> None:
    def sign() -> health.HealthCheck:
        return next(sign for sign in health.slow_checks() if sign.name == "storage")

    default_storage.save("papers/plan.docx", ContentFile(b"plan"))
    assert sign().well
    assert oss.received == {"/papers/plan.docx": b"plan"}
    oss.answers["PUT"] = 404, "NoSuchBucket"
    refused = sign()
    assert (refused.well, "NoSuchBucket" in refused.words) == (False, True)


@pytest.mark.parametrize(
    ("place", "style", "endpoint"),
    [
        ("oss-cn-hangzhou.aliyuncs.com/files", "virtual", "oss-cn-hangzhou.aliyuncs.com"),
        ("files.cos.ap-guangzhou.myqcloud.com", "virtual", "cos.ap-guangzhou.myqcloud.com"),
        ("storage.npc.example.org/files", "path", "storage.npc.example.org"),
    ],
)
def test_the_settings_follow_the_provider(monkeypatch: pytest.MonkeyPatch, place, style, endpoint) -> None:
    monkeypatch.setenv("FILES_URL", f"https://key:secret@{place}")
    options = file_storage(environ.Env())["OPTIONS"]  # no client is made
    chosen = options["client_config"].s3["addressing_style"], options["endpoint_url"], options["bucket_name"]
    assert chosen == (style, f"https://{endpoint}", "files")


def test_a_refused_recipient_is_what_the_test_mail_asks_to_check(people: People, signed_in, mailbox) -> None:
    mailbox.answers["RCPT"] = "550 User not found"
    page = signed_in(people.administrator).post(reverse("try_mail"), {"address": "miao@example.org"}).text
    assert ("550 User not found" in page, "请核对收件邮箱" in page, "请核对服务器" in page) == (True, True, False)
