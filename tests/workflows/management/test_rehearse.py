"""The commands that make a year up: `rehearse` into a folder, `demo` once. The year itself: test_whole_year.py."""

import re
import signal
from pathlib import Path

import pytest
from django.apps import apps
from django.core.management import CommandError, call_command
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from config.backups.routine import votes_under_way
from documents.papers import render
from evaluation.base.core.installation import demonstration
from evaluation.base.core.installation.demonstration import mark_as_demonstration
from evaluation.base.core.models import AuditEvent, Todo
from evaluation.base.roster.accounts.demo_accounts import LOOK_UP_CODE, PASSWORD, SEES, demo_accounts
from evaluation.base.roster.lower_offices import WORKS_HERE
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.table_reader.cells import read_phone
from evaluation.cycle.archive.catalogue import entries
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.rectification.models import Item
from evaluation.outcomes.figures.county.account import account_of
from tests.golden.reading_back import lines_of
from workflows.management.commands import demo
from workflows.overview.home import HomePage
from workflows.real_data import holds_real_data
from workflows.rehearsal.demonstration import OFFICES

pytestmark = [pytest.mark.slow, pytest.mark.first]


def test_a_folder_with_other_things_is_left_alone(tmp_path: Path) -> None:
    (tmp_path / "letter.txt").write_text("not ours")
    with pytest.raises(CommandError):
        call_command("rehearse", scheme="county", out=tmp_path)
    assert (tmp_path / "letter.txt").exists()


def test_a_mistyped_table_is_named_before_anything_is_made(tmp_path: Path) -> None:
    with pytest.raises(CommandError, match=r"nope\.xlsx"):
        call_command("rehearse", scheme="county", deputies=tmp_path / "nope.xlsx", out=tmp_path / "out")
    assert not list(tmp_path.iterdir())


def shows_all_that_it_promises():
    assert len(demo_accounts()) == len(SEES)
    assert (holds_real_data(), votes_under_way().exists()) == (False, False)
    county = Congress.objects.get(code="yunlan")
    account = account_of(county, county.returns_due.get().year)
    assert ([office.name for office in account.missing][-1], account.days_late) == ("松溪镇人大", 1)
    assert [stored.way for stored in county.returns_received.all()] == ["released", "typed", "typed"]
    stages = Item.objects.filter(assessment__plan__congress__code="qinghe").values_list("state", flat=True)
    assert set(stages) == {"open", "under_way", "handed_in", "returned", "closed"}
    followed = Client().post(reverse("look_up"), {"code": LOOK_UP_CODE}).text
    told = ("接待日去了两回", "接待日无人值守", "请人代班", "值班表已贴在村口", "已到现场查看")
    assert [words for words in told if words not in followed] == []
    rated = Plan.objects.filter(assessments__result__isnull=False).values_list("subjects", flat=True)
    assert set(rated) == {"deputy", "department", "matter"}
    for plan in Plan.objects.filter(process="cycle").exclude(meetings=None):
        assert timezone.localdate(plan.meetings.earliest("starts_at").starts_at).year == plan.year
    first_todos = {
        organiser.congress.code: HomePage(organiser, [], timezone.localdate()).next.url.split("/")[1]
        for organiser in Membership.objects.filter(role="organiser")
    }
    assert first_todos == {"yunlan": "meetings", "qinghe": "rectification", "baishi": "plans"}


def first_town_has_something_to_say():
    clerk, plan = Client(), Plan.objects.get(congress__code="qinghe", process="cycle")
    clerk.post(reverse("sign_in"), {"username": "qinghe-organiser", "password": PASSWORD})
    home, year = clerk.get("/").text, clerk.get(reverse("year_outcome", args=[plan.code])).text
    assert [words for words in ("逾期", "张榜公布") if words not in home] == []
    assert [words for words in ("生活用水", "路灯") if words not in year] == []
    assert (plan.matters.count(), plan.assessments.filter(result=None).count()) == (2, 0)


def shows_the_countys_finished_year():
    this_year, last_year = Plan.objects.filter(congress__code="yunlan", process="cycle").order_by("-year")
    year = last_year.year
    assert (this_year.year, this_year.assessments.count()) == (year + 1, 8)
    appraisal = last_year.congress.appraisals.get(year=year, finalised_at__isnull=False)
    best = appraisal.deputy_appraisals.exclude(total=None).order_by("-total")[:3]
    texts = {entry.key: entry for entry in entries(last_year)}
    report, commendation = ("".join(lines_of(render(texts[key].facts()))) for key in ("upward", "commendation"))
    said = (
        "现有市九届人大代表30名",
        "本届以来累计已有22名代表述职，占73.3%",
        "市人大常委会副主任陆样澜、县委副书记夏样诚应邀到会",
        "县人大常委会副主任祝样泉作了点评",
        f"{year}年12月10日，云岚县人大常委会主任会议研究确定",
        f"为{year}年度优秀市人大代表",
    )
    assert [words for words in said if words not in report] == []
    assert [row.mandate.deputy.name in commendation for row in best] == [True] * 3
    assert "等3名市人大代表予以通报表扬" in commendation
    clerk = Client()
    clerk.post(reverse("sign_in"), {"username": "yunlan-organiser", "password": PASSWORD})
    section = clerk.get(reverse("tour")).text.split("finished-year")[1].split("</section>")[0]
    links = re.findall(r'href="([^"]+)"', section)
    assert [clerk.get(link).status_code for link in links] == [200] * 3


def has_no_phone_that_can_be_dialled():
    phones = {
        phone
        for model in apps.get_models()
        if any(field.name == "phone" for field in model._meta.concrete_fields)
        for phone in model._base_manager.exclude(phone="").values_list("phone", flat=True)
    }
    assert {(phone[:4], read_phone(phone)[1]) for phone in phones} == {("0000", True)}


@pytest.mark.django_db(transaction=True)
def test_the_demonstration_is_made_once_though_it_is_stopped(capsys, monkeypatch, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    mark_as_demonstration()
    monkeypatch.setenv("LC_ALL", "en_GB.UTF-8")
    call_command("demo", only="first")
    assert {account.congress.code for account in demo_accounts()} == {"qinghe"}
    first_town_has_something_to_say()
    with monkeypatch.context() as stopped:
        stopped.setattr(demo, "shorten_log", lambda: signal.raise_signal(signal.SIGTERM))  # after the next to-do
        with pytest.raises(SystemExit):
            call_command("demo", only="rest")
    assert demonstration.progress().left[0] == "yunlan last year"
    capsys.readouterr()
    call_command("demo")
    assert demonstration.progress() is None
    shows_all_that_it_promises()
    shows_the_countys_finished_year()
    has_no_phone_that_can_be_dialled()
    first = capsys.readouterr()
    progress, heading, *accounts = first.out.splitlines()
    assert (progress[:13], progress[-3:], heading[:13], first.err) == ("Creating demo", "...", "Demo accounts", "")
    assert len({line.split()[0] for line in accounts}) == len(accounts)
    assert "Organiser, Administrator" in accounts[0]
    monkeypatch.setenv("LC_ALL", "zh_CN.UTF-8")
    counted = Plan.objects.count(), Todo.objects.count()
    assert Congress.objects.filter(WORKS_HERE).count() == len(OFFICES)
    assert not AuditEvent.objects.filter(at__gt=timezone.now()).exists()  # nothing is “done” in days to come
    call_command("demo")
    assert (Plan.objects.count(), Todo.objects.count()) == counted
    again = capsys.readouterr().out
    assert again.startswith("演示账号")
    assert "qinghe-organiser" in again
