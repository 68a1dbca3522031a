"""A voter's words and numbers are found only by those who read them, also in what earlier releases stored."""

from importlib import import_module
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.db import connection
from django.test import Client
from django.urls import reverse

from evaluation.base.cases.models import CaseText
from evaluation.base.core.free_text.search import pairs_of
from evaluation.base.roster.states import Role
from evaluation.work.duty.models import Record
from evaluation.work.station.actions.concerns import hear, pass_on, take_up
from evaluation.work.station.models import Concern
from evaluation.work.station.navigation import search
from evaluation.work.station.queries import concerns_visible_to, words_of
from evaluation.work.station.tables import ConcernsTable
from evaluation.work.suggestion.actions.office import accept, hand_over, merge
from evaluation.work.suggestion.actions.raisers import submit
from evaluation.work.suggestion.models import Signer, Suggestion
from evaluation.work.suggestion.navigation import search as search_suggestions
from tests.factories import make_department, make_station, make_suggestion
from tests.people import join, make_user

WORDS = "我是502室刘大海，低保户，患尿毒症。镇上不能透析，电话13900001111。"
REFERENCE = "见清河站第1号群众意见。"


@pytest.fixture
def station(people):
    station = make_station(people.insider, people.deputy_mandate)
    station.name = "清河站"
    station.save()
    return station


def migration():
    return import_module("evaluation.work.station.migrations.0006_voters_words_stay_in_concerns")


def migrate():
    for operation in migration().Migration.operations:
        operation.code(apps, SimpleNamespace(connection=connection))


def finders(typed, readers):
    """The search at the top of the page and that of the list agree."""
    finding = {by for by in readers if search(by, typed).exists()}
    if not (typed.isdecimal() and len(typed) < 9):  # the list takes these for receipt numbers
        for by in readers:
            rows = concerns_visible_to(by)
            assert rows.filter(ConcernsTable(rows, by).search_filter(typed)).exists() == (by in finding)
    return finding


@pytest.mark.slow
@pytest.mark.parametrize("is_earlier", [False, True])
def test_only_those_who_read_a_number_find_a_concern_by_it(people, station, is_earlier):
    by, unit = people.insider, make_department(people.insider)
    named = join(make_user("shiwen", "施文"), people.town, Role.ORGANISER)
    text = "施主任不管502室漏水，电话13900001111，身份证11010119900307123X，邮箱liu@example.org。"
    concern = hear(station=station, by=by, text=text, phone="13900002222").concern
    pass_on(concern=concern, by=by, department=unit.department)
    if is_earlier:
        CaseText.objects.update(pairs=pairs_of(text, *words_of(station)))
        migrate()
    readers = {by, people.deputy, unit, people.presidium, named}
    assert finders("502室漏水", readers) == readers
    for typed in ("13900001111", "1390000", "11010119900307123x", "liu@example.org", "13900002222"):
        assert finders(typed, readers) == {by, people.deputy}, typed
    for typed in ("139", "漏水 139000011", "liu"):
        assert not finders(typed, readers - {by, people.deputy}), typed


@pytest.mark.slow
def test_a_number_in_the_voters_answer_does_not_reach_the_suggestion(people, station, signed_in):
    slip = hear(station=station, by=people.insider, text="路灯坏了。")
    draft = take_up(concern=slip.concern, by=people.deputy, title="关于路灯的建议", proposal="检修。")
    accept(suggestion=submit(suggestion=draft, by=people.deputy), series="闭会", number=1, by=people.insider)
    Client().post(reverse("slip", args=[slip.code]), {"solved": "no", "words": "还没修，请打13900002222"})
    assert "还没修，请打×××" in signed_in(people.presidium).get(reverse("suggestion", args=[draft.code])).text


@pytest.mark.parametrize(
    ("situation", "cleaned"),
    [
        (WORDS, REFERENCE),
        (f"群众反映：{WORDS}\r\n我走访了三户。", f"群众反映：……\r\n我走访了三户。\n{REFERENCE}"),
        ("选民刘大海，低保户，患尿毒症。去县城要两小时。", f"选民……去县城要两小时。\n{REFERENCE}"),
        ("全镇有十二人需要透析。", "全镇有十二人需要透析。"),
        (REFERENCE, REFERENCE),
    ],
)
def test_the_voters_part_of_an_earlier_suggestion_gives_way_to_a_reference(situation, cleaned):
    assert migration().situation_without(situation, WORDS, "清河站第1号群众意见") == cleaned


@pytest.mark.parametrize(
    ("title", "words", "cleaned"),
    [
        ("关于我是502室刘大海，低保户，患尿毒症的建议", WORDS, "关于第1号的建议"),
        (f"关于{'路' * 39}…的建议", "路" * 41, "关于第1号的建议"),
        ("关于帮助502室刘大海透析的建议", WORDS, "关于帮助×××透析的建议"),
        ("关于解决镇上不能透析问题的建议", WORDS, "关于解决镇上不能透析问题的建议"),
    ],
)
def test_a_title_loses_what_the_form_proposed_and_keeps_the_deputys_own(title, words, cleaned):
    assert migration().title_without(title, words, "第1号") == cleaned


@pytest.mark.slow
def test_an_upgrade_cleans_a_taken_up_concern_and_all_copies(people, station):
    by, unit = people.insider, make_department(people.insider)
    taken, reopened = (hear(station=station, by=by, text=text).concern for text in (WORDS, "路灯坏了。"))
    title = "关于我是502室刘大海，低保户，患尿毒症的建议"
    for concern in taken, reopened:
        pass_on(concern=concern, by=by, department=unit.department)
    draft = take_up(concern=taken, by=people.deputy, title=title, situation=WORDS, proposal="增设门诊。")
    Suggestion.objects.update(situation=WORDS)  # with the number, as an earlier release stored it
    accept(suggestion=submit(suggestion=draft, by=people.deputy), series="闭会", number=1, by=by)
    take_up(concern=reopened, by=people.deputy, title="关于照明的建议", proposal="检修。")
    Concern.objects.filter(pk=reopened.pk).update(state="heard")
    pass_on(concern=reopened, by=by, department=unit.department)
    Concern.objects.update(department=unit.department, passed_to=unit.department.name)
    assert search_suggestions(people.other_deputy, "尿毒症").exists()

    migrate()
    cleaned = Suggestion.objects.get(pk=draft.pk)
    assert (cleaned.title, cleaned.situation) == ("关于清河站第1号群众意见的建议", REFERENCE)
    assert Record.objects.get().title == cleaned.title
    assert Concern.objects.get(pk=taken.pk).text == WORDS
    assert list(concerns_visible_to(unit)) == [reopened]
    typed = ("尿毒症", "刘大海", "增设门诊", "唐小溪")
    assert [search_suggestions(people.other_deputy, word).exists() for word in typed] == [False, False, True, True]


@pytest.mark.slow
def test_the_author_of_a_confidential_suggestion_that_was_merged_earlier_is_not_searched(people):
    by, name = people.insider, people.other_deputy.deputy.name
    main, secret = (
        accept(suggestion=submit(suggestion=make_suggestion(author), by=author), series="闭会", number=n, by=by)
        for n, author in enumerate((people.deputy, people.other_deputy), 1)
    )
    merge(suggestion=secret, into=1, by=by)
    Suggestion.objects.filter(pk=secret.pk).update(is_confidential=True)
    assert Signer.objects.filter(suggestion=main).count() == 2
    assert search_suggestions(people.presidium, name).exists()
    migrate()
    assert not search_suggestions(people.presidium, name).exists()
    hand_over(suggestion=main, lead=make_department(by).department, by=by)  # indexes it anew
    assert not search_suggestions(people.presidium, name).exists()
    assert search_suggestions(people.presidium, people.deputy.deputy.name).exists()
