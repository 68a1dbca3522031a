"""Surnames, percentages, levels and chat lists are read rightly, or asked about."""

from decimal import Decimal
from importlib import import_module
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.db import connection

from evaluation.base.roster.importing.read_for import read_for
from evaluation.base.roster.models import Deputy
from evaluation.base.roster.pinyin import initials_of, pinyin_of
from evaluation.base.table_reader.records import read_records
from evaluation.base.table_reader.sheets import UnreadableFile, open_file
from evaluation.cycle.plan.forms.people import people_in
from tests.table_habits import delimited, xlsx
from workflows.management.commands.read_table import layout_of


@pytest.mark.parametrize(
    ("name", "syllables"),
    [
        ("曾文远", "zeng wen yuan"),
        ("单雨晴", "shan yu qing"),
        ("解明礼", "xie ming li"),
        ("王长林", "wang chang lin"),
        ("仇英（女）", "qiu ying nv"),
        ("尉迟安", "yu chi an"),
        ("区志明", "ou zhi ming"),
        ("区水利局", "qu shui li ju"),
        ("李单", "li dan"),
        ("", ""),
    ],
)
def test_a_surname_has_its_own_reading(name, syllables):
    assert pinyin_of(name) == syllables.replace(" ", "")
    assert initials_of(name) == "".join(syllable[0] for syllable in syllables.split())


def test_stored_names_get_the_new_readings(people):
    deputy = Deputy.objects.create(congress=people.town, name="曾文远", pinyin="cengwenyuan", initials="cwy")
    migration = import_module("evaluation.cycle.meeting.migrations.0011_surname_readings")
    migration.respell(apps, SimpleNamespace(connection=connection))
    deputy.refresh_from_db()
    assert (deputy.pinyin, deputy.initials) == ("zengwenyuan", "zwy")


def test_a_rating_typed_as_a_percentage_is_out_of_100():
    def in_per_cent(book, sheet):
        sheet.write(1, 1, 0.905, book.add_format({"num_format": "0.0%"}))

    table, layout = [["姓名", "主席团评分"], ["柳承安", 0.905]], layout_of("ratings")
    assert read_records(xlsx(table, finish=in_per_cent), layout).records[0].values["presidium"] == Decimal("90.5")
    [question] = read_records(delimited(table), layout).errors
    answered = read_records(delimited(table), layout, {question.facts["question"]: "百分比"})
    assert (answered.errors, answered.records[0].values["presidium"]) == ([], Decimal("90.5"))


def test_a_table_with_too_many_columns_is_refused():
    with pytest.raises(UnreadableFile) as refusal:
        open_file(delimited([range(201), range(201)]))
    assert (refusal.value.limit, refusal.value.most) == ("columns", 200)


@pytest.mark.parametrize(
    "text",
    [
        "#接龙\n1. 乔立本\n2. 邵文清 收到",
        "述职报名接龙：\n1.乔立本+1\n2.@邵文清 好的[握手]",
        "乔立本收到\n邵文清，参加",
    ],
)
def test_the_words_of_a_chat_list_are_no_names(text):
    assert people_in(text) == [("乔立本", ""), ("邵文清", "")]


@pytest.mark.parametrize(
    "congress",
    [{"name": "江源市人民代表大会", "level": "county"}, {"higher_body": "江源市人大常委会", "parent": None}],
)
def test_in_a_county_level_city_a_bare_city_level_is_asked_about(people, congress):
    for field, value in congress.items():
        setattr(people.town, field, value)
    rows = [["柳承安", "市"], ["石晚晴", "江源市人大代表"], ["霍知远", "临江市人大代表"]]
    data = delimited([["姓名", "层级"], *rows])
    assert [(error.code, error.row) for error in read_for(people.town, data).errors] == [("level_unclear", 2)]
    table = read_for(people.town, data, answers={"value:level:市": "县级"})
    assert ([row.level for row in table.rows], table.errors) == (["county", "county", "city"], [])
