"""Each area is where a clerk looks for it, under one name."""

import re

import polib
import pytest
from django.urls import reverse

from config.catalogues import ROOT, catalogues
from config.ui.navigation import menu_of
from documents.facts import KINDS
from evaluation.base.core.pages.site_map import menu_entries, optional_areas
from tests.evaluation.cycle.single.typed import hold
from tests.people import sign_in

OTHER_WORDS = re.compile(
    "履职卡|登录卡(?!片)|谈话提醒|立即计分|承办部门|帐号"
)  # 登录卡片, 约谈, 重新计算, 承办单位, 账号


def test_statistics_public_pages_and_library_are_in_the_main_menu(people):
    menu = menu_of(sign_in(people.insider).get("/").wsgi_request)
    wanted = {"统计", "公开页面", "资料库"}
    assert wanted <= {page.label for area in menu.areas for page in (area, *area.pages)}
    assert not wanted & {page.label for page in menu.person.folded}


def test_a_deputy_who_leads_a_group_writes_a_suggestion_in_one_step(people):
    leader = sign_in(people.colleague)
    role = re.search(r'name="membership" value="(\d+)">写建议', leader.get(reverse("suggestions")).text)[1]
    page = leader.post(
        reverse("switch_membership"), {"membership": role, "next": reverse("write_suggestion")}, follow=True
    )
    assert (page.status_code, page.wsgi_request.membership) == (200, people.colleague_as_deputy)
    assert "写建议" not in sign_in(people.presidium).get(reverse("suggestions")).text


@pytest.mark.slow
def test_pages_and_guides_use_one_word_for_one_thing():
    texts = [entry.msgstr for file in catalogues() for entry in polib.pofile(str(file))]
    texts += [file.read_text(encoding="utf-8") for file in (ROOT / "docs").rglob("*.zh-CN.md")]
    assert [word for text in texts for word in OTHER_WORDS.findall(text)] == []


@pytest.mark.slow
def test_a_meeting_is_found_by_its_title_and_a_project_is_no_deputy(people):
    clerk = sign_in(people.insider)
    ballot = {"subjects": "matter", "ballot_kind": "choose", "seats": 1, "evaluators": "deputies"}
    meeting = hold(clerk, title="民生实事项目票决会", reporting="修路\n建桥", **ballot)
    hold(clerk, reporting="路无册")

    def found(browser, typed):
        groups = browser.get(reverse("find"), {"q": typed}).context["groups"]
        return {str(group.label): [hit.title for hit in group.hits] for group in groups}

    assert found(clerk, "票决")["会议"] == [meeting.title]
    assert "会议" not in found(sign_in(people.stranger), "票决")
    assert [row.record for row in clerk.get(reverse("meetings"), {"q": "票决"}).context["table"].rows] == [meeting]
    names = found(clerk, "路")
    assert (names["述职代表"], names["评议对象和候选项目"]) == (["路无册"], ["修路"])


def hits(browser, typed):
    groups = browser.get(reverse("find"), {"q": typed}).context["groups"]
    return {hit.title: hit.url for group in groups if group.label != "使用帮助" for hit in group.hits}


@pytest.mark.slow
def test_every_paper_and_area_is_found_by_its_name(people):
    clerk = sign_in(people.insider)
    areas = {str(area.label) for area in optional_areas()} | {
        str(entry.area.label) for entry in menu_entries if entry.area and people.insider.role in entry.roles
    }
    assert [kind.name for kind in KINDS.values() if kind.name not in hits(clerk, kind.name)] == []
    assert [name for name in areas if not hits(clerk, name)] == []


@pytest.mark.slow
def test_a_paper_is_found_where_it_is_offered_and_only_by_who_makes_it(people):
    clerk = sign_in(people.insider)
    meeting = hold(clerk)
    assert f"/name_cards-{meeting.code}/" in clerk.get(hits(clerk, "座签")["座签"]).text
    assert meeting.plan.code not in hits(sign_in(people.stranger), "座签")["座签"]
    assert hits(sign_in(people.deputy), "座签") == {}
