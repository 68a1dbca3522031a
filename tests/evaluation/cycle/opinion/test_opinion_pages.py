import io
from collections.abc import Callable, Sequence
from datetime import date, timedelta

import pytest
from django.conf import LazySettings
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from django.utils.timezone import localdate
from openpyxl import Workbook

from evaluation.base.roster.models import Membership, TableImport
from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.opinion.actions.collecting import add_opinion
from evaluation.cycle.opinion.actions.posters import make_poster, post_opinion
from evaluation.cycle.opinion.actions.settling import set_aside_opinion
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import summary
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification.actions.items import hand_in_item, plan_item, return_item
from evaluation.cycle.rectification.actions.lists import add_item
from tests.evaluation.cycle.opinion.reading import cell, tick
from tests.evaluation.cycle.opinion.reading import sheet as opinion_sheet
from tests.factories import make_assessment, make_plan, released
from tests.people import People
from tests.replacing import import_file

SignIn = Callable[[Membership], Client]


@pytest.fixture
def assessment(people: People) -> Assessment:
    return make_assessment(make_plan(people.town, channels=["visit", "forum", "web"]), people.deputy_mandate)


def heard(assessment: Assessment, by: Membership, text: str) -> Opinion:
    return released(add_opinion(assessment=assessment, channel="visit", heard_on=date(2026, 11, 8), text=text, by=by))


@pytest.mark.slow
def test_a_collector_writes_one_after_another(assessment: Assessment, people: People, signed_in: SignIn) -> None:
    browser = signed_in(people.collector)
    assert browser.get(reverse("add_opinion")).status_code == 200
    form = {
        "assessment": assessment.pk,
        "channel": "visit",
        "heard_on": "2026-11-08",
        "place": "柳湾村",
        "text": "路灯坏了",
        "tags": "民生，道路",
        "nature": "problem",
    }
    answer = browser.post(reverse("add_opinion"), form, follow=True)
    page = answer.content.decode()
    assert 'value="柳湾村"' in page
    assert 'value="2026-11-08"' in page
    assert Opinion.objects.get().tags == ["民生", "道路"]
    assert "路灯坏了" in browser.get(reverse("list_opinions"), {"q": "路灯"}).content.decode()


def test_a_plan_that_names_no_channel_still_takes_opinions(people: People, signed_in: SignIn) -> None:
    plan = make_plan(people.town)
    plan.parameters.pop("channels", None)
    plan.save()
    make_assessment(plan, people.deputy_mandate)
    assert 'value="visit"' in signed_in(people.collector).get(reverse("add_opinion")).content.decode()


def test_a_day_to_come_is_refused_and_the_words_stay(assessment: Assessment, people: People, signed_in: SignIn) -> None:
    form = {"assessment": assessment.pk, "channel": "visit", "heard_on": "2999-01-01", "text": "路灯坏了"}
    answer = signed_in(people.collector).post(reverse("add_opinion"), form)
    assert "路灯坏了" in answer.content.decode()
    assert not Opinion.objects.exists()


def sheet(*rows: Sequence[object]) -> SimpleUploadedFile:
    book = Workbook()
    table = book.active
    assert table is not None
    table.append(["征求意见登记表"])
    table.append(["代表", "方 式", "日期", "意见", "地点"])
    for row in rows:
        table.append(list(row))
    table.append(["制表单位：", None, None, None, None])
    file = io.BytesIO()
    book.save(file)
    return SimpleUploadedFile("意见.xlsx", file.getvalue())


def test_a_list_from_excel(assessment: Assessment, people: People, signed_in: SignIn) -> None:
    browser = signed_in(people.collector)
    rows = (
        ["唐 小溪", "走访", date(2026, 11, 8), "路灯坏了", "柳湾村"],
        ["唐小溪", "座谈会", "2026年11月9日", "多来", ""],
    )
    assert import_file(browser, reverse("import_opinions"), sheet(*rows)).status_code == 302
    assert list(Opinion.objects.values_list("channel", "heard_on", "text")) == [
        ("visit", date(2026, 11, 8), "路灯坏了"),
        ("forum", date(2026, 11, 9), "多来"),
    ]


def test_a_faulty_list_shows_row_and_column(assessment: Assessment, people: People, signed_in: SignIn) -> None:
    rows = (["唐小溪", "走访", "下周", "路灯坏了"], ["无此人", "走访", "2026-11-08", "x"])
    answer = signed_in(people.collector).post(reverse("import_opinions"), {"file": sheet(*rows)}, follow=True)
    assert not answer.context["page"].can_add
    page = answer.content.decode()
    assert '<th scope="row">3</th>' in page
    assert '<th scope="row">4</th>' in page
    assert not Opinion.objects.exists()


@pytest.mark.slow
def test_a_list_says_channels_and_problems_as_the_pages_do(
    assessment: Assessment, people: People, signed_in: SignIn
) -> None:
    book = Workbook()
    table = book.active
    assert table is not None
    for row in (
        ["述职代表", "征求方式", "日期", "意见", "属于反映问题"],
        ["唐小溪", "代表联络站", "2026-11-08", "路灯坏了", "是"],
    ):
        table.append(row)
    kept = io.BytesIO()
    book.save(kept)
    browser = signed_in(people.collector)
    address = reverse("import_opinions")
    refused = browser.post(address, {"file": SimpleUploadedFile("意见.xlsx", kept.getvalue())}, follow=True)
    page = refused.content.decode()
    assert ">征求方式</td>" in page, "the column that holds the error"
    assert "征求意见。征求意见的方式" in page, "no gap between Chinese sentences"
    assessment.plan.parameters["channels"]["value"].append("station")
    assessment.plan.save()
    assert import_file(browser, address, SimpleUploadedFile("意见.xlsx", kept.getvalue())).status_code == 302
    assert list(Opinion.objects.values_list("channel", "is_problem")) == [("station", True)]


@pytest.mark.slow
def test_something_else_is_not_a_list(assessment: Assessment, people: People, signed_in: SignIn) -> None:
    browser, address = signed_in(people.collector), reverse("import_opinions")
    assert browser.post(address, {"file": SimpleUploadedFile("意见.xlsx", b"\x89PNG\r\n\x1a\n")}).status_code == 422
    preview = browser.post(address, {"file": SimpleUploadedFile("意见.xlsx", b"a,b\n1,2\n")}, follow=True)
    assert not preview.context["page"].can_add


@pytest.mark.slow
def test_whoever_comes_back_reads_every_step_and_reason(assessment: Assessment, people: People) -> None:
    def looked_up(code: str) -> str:
        return Client().post(reverse("look_up"), {"code": code}).content.decode()

    poster = make_poster(plan=assessment.plan, assessment=assessment, by=people.insider)
    voter = system_membership(people.town)
    bus, lamps = (
        post_opinion(poster=poster, assessment=assessment, text=text, by=voter) for text in ("校车太少", "路灯坏了")
    )
    assert "问题解决了吗" not in looked_up(lamps.private_code), "nothing has been done yet"

    set_aside_opinion(opinion=bus.opinion, reason="已转教育局办理", by=people.insider)
    assert "已转教育局办理" in looked_up(bus.private_code)

    item = add_item(assessment=assessment, problem="路灯坏了", raised=released(lamps.opinion), by=people.insider)
    plan_item(
        item=item,
        measure="联系供电所更换",
        responsible="唐小溪",
        due_on=localdate() + timedelta(days=9),
        lock_version=0,
        by=people.deputy,
    )
    hand_in_item(item=item, text="七盏路灯已更换", by=people.deputy)
    return_item(item=item, remarks="请附照片", by=people.colleague)
    page = looked_up(lamps.private_code)
    assert "七盏路灯已更换" in page
    assert "请附照片" not in page, "that is between the reviewer and the deputy"
    assert "问题解决了吗" in page


@pytest.mark.slow
def test_the_anonymous_form_and_the_code(assessment: Assessment, people: People, signed_in: SignIn) -> None:
    poster = make_poster(plan=assessment.plan, assessment=assessment, by=people.insider)
    voter = Client()
    assert "唐小溪" in voter.get(reverse("post_opinion", args=[poster.code])).content.decode()
    form = {"assessment": assessment.pk, "text": "希望多到村里来", "nature": "problem"}
    page = voter.post(reverse("post_opinion", args=[poster.code]), form).content.decode()
    code = page.split("<strong>")[1].split("</strong>")[0]
    looked = voter.post(reverse("look_up"), {"code": code})
    assert "希望多到村里来" in looked.content.decode()
    voter.post(reverse("confirm_resolved"), {"code": code, "resolved": "no", "note": "还没来"})
    assert Opinion.objects.get().resolved is False
    assert voter.post(reverse("look_up"), {"code": "AAAA"}).status_code == 404
    assert voter.post(reverse("confirm_resolved"), {"code": "AAAA", "resolved": "no"}).status_code == 404
    assert "sessionid" not in voter.cookies


def test_a_poster_that_no_telephone_could_open_says_so_on_the_screen(
    assessment: Assessment, people: People, signed_in: SignIn, settings: LazySettings
) -> None:
    settings.ALLOWED_HOSTS = ["*"]
    poster = make_poster(plan=assessment.plan, assessment=assessment, by=people.insider)
    browser, page, told = signed_in(people.insider), reverse("poster", args=[poster.code]), "手机还打不开本系统"
    assert told in browser.get(page, headers={"host": "127.0.0.1:8000"}).content.decode()
    assert told not in browser.get(page, headers={"host": "192.168.1.5:8000"}).content.decode()


@pytest.mark.parametrize(("host", "is_said"), [("192.168.1.5:8000", True), ("rd.example.org", False)])
def test_a_poster_with_a_local_address_says_so_on_the_screen_and_on_paper(
    host, is_said, assessment, people, signed_in, settings
):
    settings.ALLOWED_HOSTS = ["*"]
    code = make_poster(plan=assessment.plan, assessment=assessment, by=people.insider).code
    browser, headers = signed_in(people.insider), {"host": host}
    assert ("同一网络" in browser.get(reverse("poster", args=[code]), headers=headers).text) is is_said
    assert ("无线网络" in browser.get(reverse("poster_picture", args=[code, "svg"]), headers=headers).text) is is_said


def test_a_poster_that_is_gone_says_so(people: People) -> None:
    assert Client().get(reverse("post_opinion", args=["NOSUCH"])).status_code == 410


def test_the_address_on_a_poster_leads_to_the_look_up_open_or_closed(assessment: Assessment, people: People) -> None:
    for code in (make_poster(plan=assessment.plan, assessment=assessment, by=people.insider).code, "NOSUCH"):
        assert f'href="{reverse("look_up")}"' in Client().get(reverse("post_opinion", args=[code])).text


@pytest.mark.slow
def test_moderating(assessment: Assessment, people: People, signed_in: SignIn) -> None:
    alike = [heard(assessment, people.collector, text) for text in ("路灯坏了没人修", "路灯坏了一直没人修")]
    poster = make_poster(plan=assessment.plan, assessment=assessment, by=people.insider)
    held = post_opinion(
        poster=poster, assessment=assessment, text="看 http://x", nature="other", by=system_membership(people.town)
    ).opinion
    browser = signed_in(people.insider)
    page = browser.get(reverse("moderate_opinions", args=[assessment.code])).content.decode()
    assert "待审核意见1条" in page, "said before the collection is closed over it"
    tab = opinion_sheet(browser, assessment).enter(cell(held, "outcome"), "不采纳").enter(cell(held, "reason"), "广告")
    tab.enter(cell(alike[0], "topic"), "路灯").enter(cell(alike[1], "topic"), "路灯").press()
    assert Opinion.objects.get(pk=held.pk).state == "set_aside"
    told = signed_in(people.deputy).get(reverse("my_opinions")).content.decode()
    assert "路灯" in told
    assert "柳湾" not in told
    assert "http://x" not in told
    tick(opinion_sheet(browser, assessment), held).press()
    held.refresh_from_db()
    assert held.state == "kept"
    assert "待审核意见1条" not in browser.get(reverse("moderate_opinions", args=[assessment.code])).content.decode()
    Opinion.objects.filter(pk=alike[0].pk).update(state="set_aside")
    assert ("路灯", 1) in summary(assessment), "a line counts what is kept alone"
    made = browser.post(reverse("make_poster", args=[assessment.code]), follow=True)
    assert "<svg" in made.content.decode()
    browser.post(reverse("close_collection", args=[assessment.code]))
    poster.refresh_from_db()
    assert poster.closed_at is not None


@pytest.mark.slow
def test_what_only_a_reader_finds_alike_is_gathered_and_what_was_let_through_by_mistake_is_set_aside(
    assessment: Assessment, people: People, signed_in: SignIn
) -> None:
    texts = ("办理之后没有回访", "希望多问问群众满不满意", "加微信贷款")
    heard_ones = [heard(assessment, people.collector, text) for text in texts]
    browser = signed_in(people.insider)
    tab = opinion_sheet(browser, assessment)
    tab.enter(cell(heard_ones[0], "topic"), "加强回访").enter(cell(heard_ones[1], "topic"), "加强回访")
    tab.enter(cell(heard_ones[2], "outcome"), "不采纳").enter(cell(heard_ones[2], "reason"), "广告").press()
    aside = Opinion.objects.get(pk=heard_ones[2].pk)
    assert (aside.state, aside.state_reason, aside.topic) == ("set_aside", "广告", None)
    told = signed_in(people.deputy).get(reverse("my_opinions")).content.decode()
    assert "加强回访" in told
    assert "加微信贷款" not in told


@pytest.mark.slow
def test_a_leader_does_not_moderate_the_own_opinions(people: People, signed_in: SignIn) -> None:
    own = make_assessment(make_plan(people.town), people.leader_mandate)
    assert signed_in(people.colleague).get(reverse("moderate_opinions", args=[own.code])).status_code == 404
    assert signed_in(people.insider).get(reverse("moderate_opinions", args=[own.code])).status_code == 200
    for who in (people.deputy, people.collector, people.presidium, people.stranger, people.superior):
        assert signed_in(who).get(reverse("moderate_opinions", args=[own.code])).status_code == 404


@pytest.mark.slow
def test_a_refused_reopening_keeps_the_reason(assessment: Assessment, people: People, signed_in: SignIn) -> None:
    browser = signed_in(people.colleague)
    still_open = browser.post(reverse("reopen_collection", args=[assessment.code]), {"reason": "误点"})
    assert still_open.status_code == 409
    assert 'value="误点"' in still_open.text


def test_the_place_stays_whole_for_the_next_opinion(assessment: Assessment, people: People, signed_in: SignIn) -> None:
    typed = {"assessment": assessment.pk, "channel": "visit", "heard_on": localdate(), "text": "好", "place": "3#楼"}
    assert 'value="3#楼"' in signed_in(people.collector).post(reverse("add_opinion"), typed, follow=True).text


@pytest.mark.slow
def test_an_imported_list_is_undone_until_somebody_works_with_it(assessment, people, signed_in):
    browser = signed_in(people.collector)
    for state, status, left in (("unread", 302, 0), ("kept", 409, 1)):
        import_file(browser, reverse("import_opinions"), sheet(["唐小溪", "走访", "20261108", "路灯坏了"]))
        Opinion.objects.update(state=state)
        undone = browser.post(reverse("undo_table_import", args=[TableImport.objects.first().pk]))
        assert (undone.status_code, Opinion.objects.count()) == (status, left)


@pytest.mark.slow
def test_a_corrected_list_leaves_the_opinions_that_the_office_has_worked_with(assessment, people, signed_in):
    browser, rows = (
        signed_in(people.collector),
        [["唐小溪", "走访", "20261108", text] for text in ("路灯坏了", "水渠堵了")],
    )
    import_file(browser, reverse("import_opinions"), sheet(*rows))
    Opinion.objects.filter(text="路灯坏了").update(state="kept")
    import_file(browser, reverse("import_opinions"), sheet([*rows[1][:3], "水渠漏水"]), "replace")
    assert list(Opinion.objects.values_list("text", flat=True)) == ["路灯坏了", "水渠漏水"]
