"""A suggestion, a reply and a voter's words are public only by a decision."""

from datetime import timedelta
from importlib import import_module
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.db import connection
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.free_text import personal_details as privacy
from evaluation.base.core.pages.asks import asked_of
from evaluation.outcomes.public.actions import approve_suggestion, switch_parts
from evaluation.outcomes.public.errors import NotPublishable
from evaluation.outcomes.public.queries import awaiting_approval, promises_of, suggestions_of
from evaluation.outcomes.public.states import Part
from evaluation.work.station.actions.concerns import hear
from evaluation.work.station.models import Concern
from evaluation.work.suggestion.actions.departments import answer
from evaluation.work.suggestion.actions.office import confine
from evaluation.work.suggestion.actions.promises import postpone
from evaluation.work.suggestion.actions.raisers import rate, submit
from tests.factories import hand_over, make_department, make_station, make_suggestion

VOTER = "我是502室刘桂芳，低保户，患尿毒症。"


def handled(people, unit, **text):
    draft = make_suggestion(people.deputy, **text)
    return hand_over(submit(suggestion=draft, by=people.deputy), people.insider, unit, number=draft.pk)


def in_public(people, suggestion) -> str:
    code = people.town.code
    lists = [reverse(name, args=[code]) for name in ("public_suggestions", "public_promises", "suggestions_feed")]
    return "".join(
        Client().get(url).text for url in [*lists, reverse("public_suggestion", args=[code, suggestion.code])]
    )


@pytest.mark.slow
def test_a_suggestion_and_each_reply_wait_for_the_preview(people, signed_in) -> None:
    unit, office = make_department(people.insider), signed_in(people.insider)
    switch_parts(congress=people.town, by=people.insider, parts=Part.values)
    suggestion = handled(people, unit, title="给刘桂芳修坡道", situation=f"{VOTER}电话0710-5550199。楼前没有坡道。")
    hear(station=make_station(people.insider), by=people.insider, text=VOTER)
    Concern.objects.update(taken_up_as=suggestion)
    url = reverse("approve_suggestion", args=[suggestion.code])
    assert "坡道" not in in_public(people, suggestion)
    assert reverse("list_approvals") in [ask.url for ask in asked_of(people.insider)]
    assert url in office.get(reverse("list_approvals")).text

    page = office.get(url)
    typed = page.context["form"].initial | {"others": "低保户"}
    assert {"刘桂芳", "502室", "患尿毒症"} <= set(typed["hidden"])
    assert "<mark>0710-5550199</mark>" in page.text
    assert "×××，×××，×××。电话×××。" in office.post(url, typed | {"preview": "1"}).text
    assert office.post(url, typed | {"others": "没有这句"}).status_code == 422
    assert "坡道" not in in_public(people, suggestion)
    assert office.post(url, typed).status_code == 302
    shown = in_public(people, suggestion)
    assert "给×××修坡道" in shown
    assert [words for words in ("刘桂芳", "502室", "尿毒症", "低保户", "5550199") if words in shown] == []
    assert "坡道" not in Client().get(reverse("public_suggestions", args=[people.town.code]), {"q": "刘桂芳"}).text
    assert not awaiting_approval(people.town.pk)

    due = timezone.localdate() + timedelta(days=9)
    reply = {"text": "已走访居民周小梅。", "contact": "路平", "answer_class": "planned", "promise": "加装扶手"}
    answer(suggestion=suggestion, by=unit, due_on=due, **reply)
    assert [words for words in ("已走访", "加装扶手") if words in in_public(people, suggestion)] == []
    assert list(awaiting_approval(people.town.pk)) == [suggestion]
    assert office.post(url, typed | {"with_replies": "on"}).status_code == 409  # that preview had no reply in it
    assert office.post(url, office.get(url).context["form"].initial | {"with_replies": "on"}).status_code == 302
    shown = in_public(people, suggestion)
    assert "已走访居民×××。" in shown
    assert [words for words in ("周小梅", "低保户") if words in shown] == []

    rate(suggestion=suggestion, by=people.deputy, process="satisfied", result="satisfied")
    moved = postpone(suggestion=suggestion, by=people.insider, reason="缺料", due_on=due + timedelta(days=1))
    assert promises_of(people.town).get().due_on == due + timedelta(days=1)
    assert moved.published_on == timezone.localdate()
    office.post(url, {"withhold": "1", "others": "楼前"})
    assert {"楼前", "低保户"} <= set(office.get(url).context["form"].initial["hidden"])
    assert "坡道" not in in_public(people, suggestion)
    assert not awaiting_approval(people.town.pk)


@pytest.mark.slow
def test_an_upgrade_keeps_public_what_holds_no_words_of_a_voter(people) -> None:
    unit = make_department(people.insider)
    switch_parts(congress=people.town, by=people.insider, parts=[Part.SUGGESTIONS])
    own, voters, secret = handled(people, unit), handled(people, unit, from_voters=True), handled(people, unit)
    confine(suggestion=secret, by=people.insider, is_confidential=True)
    migration = import_module("evaluation.outcomes.public.migrations.0003_keep_public_suggestions")
    migration.keep_public(apps, SimpleNamespace(connection=connection))
    assert list(suggestions_of(people.town)) == [own]
    assert list(awaiting_approval(people.town.pk)) == [voters]
    with pytest.raises(NotPublishable):
        approve_suggestion(suggestion=secret, by=people.insider)


@pytest.mark.parametrize(
    ("text", "public"),
    [
        ("请打（0710）5550199或010-6555 0199", "请打×××或×××"),
        ("联系电话：5550199，拨款5550199元", "联系电话：×××，拨款5550199元"),
        ("１３９１２３４５６７８，+86 139-1234-5678，liu@example.org", "×××，×××，×××"),
        ("2026-03-07，青人发〔2026〕12号", "2026-03-07，青人发〔2026〕12号"),
    ],
)
def test_landlines_and_other_spellings_are_masked(text, public) -> None:
    assert privacy.masked(text) == public
