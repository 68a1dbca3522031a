"""Contact cards, a station's screen, and news with pictures: nothing shows that was not agreed and switched on."""

import re

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import Congress, Deputy
from evaluation.outcomes.public.actions import save_profile, switch_parts, withdraw_profile
from evaluation.outcomes.public.articles import blocks_of
from evaluation.outcomes.public.models import Article, Picture, Profile
from evaluation.outcomes.public.states import Part
from evaluation.work.duty.actions.records import add_record
from tests.documents.test_photographs import photograph
from tests.factories import make_station
from tests.people import sign_in

ON_ROSTER, FOR_VOTERS, OFFICE, POST = "13900000000", "0710-5550177", "0710-5550100", "柳湾村卫生室医生"


def switch(people, *parts):
    switch_parts(congress=people.town, by=people.insider, parts=parts)


def agree(people):
    Deputy.objects.update(employer_title=POST)
    save_profile(deputy=people.deputy_mandate.deputy, by=people.deputy, words="", shows_post=True, phone=FOR_VOTERS)


def test_a_card_shows_only_what_the_deputy_agreed_to(people):
    clerk, address = sign_in(people.insider), reverse("contact_cards")
    make_station(people.insider, people.deputy_mandate)
    agree(people)
    page = clerk.get(address)
    assert len(page.context["cards"]) == 4
    assert [page.text.count(words) for words in (FOR_VOTERS, POST, ON_ROSTER, "石桥村代表联络站")] == [1, 1, 0, 1]
    assert page.context["unreachable"]
    own = sign_in(people.deputy).get(address).context["cards"]
    assert [card.contact.mandate for card in own] == [people.deputy_mandate] * 8
    assert not sign_in(people.other_deputy).get(address, {"deputy": people.deputy.deputy_id}).context["cards"]
    withdraw_profile(deputy=people.deputy_mandate.deputy, by=people.deputy)
    Congress.objects.update(phone=OFFICE)
    page = clerk.get(address)
    assert (FOR_VOTERS in page.text, POST in page.text, page.context["unreachable"]) == (False, False, False)


def test_a_deputy_without_a_station_is_reached_through_the_office(people):
    Congress.objects.update(phone=OFFICE, staff_office="镇人大办公室")
    agree(people)
    address = reverse("public_deputy", args=[people.town.code, people.deputy_mandate.pk])
    switch(people, Part.DEPUTIES)
    text = Client().get(address).text
    assert re.search(f"请通过镇人大办公室联系 <a[^>]+>{OFFICE}", text)
    assert FOR_VOTERS not in text
    switch(people, Part.DEPUTIES, Part.PHONES)
    text = Client().get(address).text
    assert (FOR_VOTERS in text, ON_ROSTER in text) == (True, False)


def test_a_number_for_voters_must_be_a_number(people):
    client = sign_in(people.deputy)
    assert client.post(reverse("my_public_page"), {"phone": "问村委会"}).status_code == 422
    assert client.post(reverse("my_public_page"), {"phone": FOR_VOTERS}).status_code == 302


def test_the_screen_follows_the_switches_and_leads_nowhere_else(people):
    address = reverse("station_screen", args=[make_station(people.insider, people.deputy_mandate).code])
    agree(people)
    page = Client().get(address, {"deputy": people.deputy_mandate.pk, "show": "news"})
    assert ["唐小溪" in page.text, "苏映荷" in page.text, FOR_VOTERS in page.text, POST in page.text] == [1, 0, 0, 0]
    assert (page["Refresh"], list(page.context["tabs"])) == (f"300; url={address}", ["deputies", "days"])
    switch(people, *Part.values)
    assert FOR_VOTERS in Client().get(address, {"deputy": people.deputy_mandate.pk}).text
    for show in ("deputies", "days", "news"):
        text = Client().get(address, {"show": show}).text
        assert {link[0] for link in re.findall(r'<a [^>]*href="([^"]+)', text)} == {"?", "#"}
        assert "<form" not in text


def test_marks_place_pictures_and_the_rest_follow():
    first, second, third = (Picture(number=number) for number in (1, 2, 3))
    blocks = blocks_of(
        "一、走访\r\n\r\n　　前文【图2 座谈现场】后文\n[图9]\n一、这是一句话。\n[图1][图1]", [first, second, third]
    )
    assert [(block.text, block.is_heading, block.picture and block.picture.number) for block in blocks] == [
        ("一、走访", True, None),
        ("前文", False, None),
        ("座谈现场", False, 2),
        ("后文", False, None),
        ("一、这是一句话。", False, None),
        ("", False, 1),
        ("", False, 3),
    ]


@pytest.mark.slow
@pytest.mark.usefixtures("db")
def test_news_has_pictures_and_columns_and_leaves_as_one_file(people, django_capture_on_commit_callbacks):
    clerk, reader, here = sign_in(people.insider), Client(), people.town.code
    switch(people, Part.NEWS)
    typed = {"kind": "news", "title": "视察<道路>", "text": "开头<b>\n[图1 现场]\n结尾", "column": "代表风采"}
    clerk.post(reverse("write_article"), typed | {"photos": SimpleUploadedFile("a.jpg", photograph((300, 200)))})
    article = Article.objects.get()
    picture, edit = reverse("news_picture", args=[here, article.code, 1]), reverse("edit_article", args=[article.code])
    assert reader.get(picture).status_code == 404
    assert not reader.get(reverse("public_news", args=[here])).context["columns"]

    clerk.post(edit, typed | {"is_public": "on"})
    clerk.post(reverse("write_article"), typed | {"is_public": "on", "column": "通知公告"})
    assert reader.get(picture).getvalue().startswith(b"\xff\xd8")
    listed = reader.get(reverse("public_news", args=[here]), {"column": "代表风采"})
    assert (list(listed.context["news"]), picture in listed.text) == ([article], True)
    html = clerk.get(reverse("export_article", args=[article.code])).text
    assert re.search(
        r'视察&lt;道路&gt;.*开头&lt;b&gt;.*<img src="data:image/jpeg;base64,/9j.*现场.*结尾', html, re.DOTALL
    )
    assert not re.search(r"class=|<style|<link|<script|<(p|h1|img|section)(?![^>]* style=)", html)

    stored = Picture.objects.get().image
    with django_capture_on_commit_callbacks(execute=True):
        clerk.post(edit, typed | {"is_public": "on", "removed": 1})
    assert (reader.get(picture).status_code, stored.storage.exists(stored.name)) == (404, False)


def test_the_screen_shows_a_deputy_s_duty_record_only_where_it_is_public(people):
    address = reverse("station_screen", args=[make_station(people.insider, people.deputy_mandate).code])
    for kind in ("help_schooling", "breach"):
        add_record(mandate=people.deputy_mandate, by=people.insider, kind=kind, day=timezone.localdate(), title="某事")
    for parts, shown in (([Part.DEPUTIES], False), ([Part.DEPUTIES, Part.DUTY], True)):
        switch(people, *parts)
        text = Client().get(address, {"deputy": people.deputy_mandate.pk}).text
        assert ("助学" in text, "通报" in text, "某事" in text) == (shown, False, False)


def test_consents_of_many_are_entered_at_once_and_overwrite_nothing_else(people):
    clerk, address = sign_in(people.insider), reverse("record_consents")
    first, second = people.deputy_mandate.deputy_id, people.leader_mandate.deputy_id
    assert f'name="{first}-phone"' in clerk.get(address).text
    agree(people)  # while the page is open
    before = Profile.objects.values().get()
    sent = {f"{second}-shows_post": "on", f"{people.other_mandate.deputy_id}-phone": "问我"}
    assert (clerk.post(address, sent).status_code, Profile.objects.count()) == (422, 1)
    clerk.post(address, sent | {f"{people.other_mandate.deputy_id}-phone": "0710-5550102"})
    assert Profile.objects.values().get(deputy=first) == before
    assert set(Profile.objects.exclude(deputy=first).values_list("shows_post", "phone", "agreed_by")) == {
        (True, "", people.insider.pk),
        (False, "0710-5550102", people.insider.pk),
    }
