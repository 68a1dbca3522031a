"""Each of a deputy's declared details reaches the form, the page, the import and the exported file."""

import re
from dataclasses import fields
from io import BytesIO

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from openpyxl import load_workbook

from evaluation.base.roster.actions.importing import undo_import
from evaluation.base.roster.actions.mandates import edit_deputy
from evaluation.base.roster.models import Deputy, KnownColumn, RosterImport
from evaluation.base.roster.models.deputy import EDITABLE
from evaluation.base.table_reader.headers import FIELDS, plain_word
from evaluation.base.table_reader.rows import DETAIL_NAMES, PERSONAL_COLUMNS, DeputyRow
from tests.tables import workbook

WRITTEN_BY_THE_PRODUCT = {"id", "congress", "mark", "pinyin", "strokes", "initials", "lock_version"}
PARSED = {"sex": "female", "birth_month": "1973-01", "phone": "13900000077"}
TEXTS = {name: f"林溪{number}号" for number, name in enumerate(DETAIL_NAMES) if name not in PARSED}
STORED = TEXTS | PARSED
HEADINGS = {name: PERSONAL_COLUMNS[name].words[0] for name in DETAIL_NAMES}
CELLS = {HEADINGS[name]: text for name, text in (STORED | {"sex": "女", "birth_month": "1973.01"}).items()}


def details_of(name):
    return Deputy.objects.values(*DETAIL_NAMES).get(name=name)


def test_every_column_of_a_deputy_is_declared():
    columns = {column.name for column in Deputy._meta.concrete_fields}
    assert columns - WRITTEN_BY_THE_PRODUCT == set(EDITABLE), "See docs/develop/add-a-detail.md."


@pytest.mark.parametrize("name", DETAIL_NAMES)
def test_a_declaration_is_complete(name):
    declared = PERSONAL_COLUMNS[name]
    assert name in {field.name for field in fields(DeputyRow)}, "Add it as the last field of DeputyRow."
    assert {FIELDS.get(plain_word(word)) for word in declared.words} == {name}, "Another column has this word."
    assert name in PARSED or declared.longest == Deputy._meta.get_field(name).max_length
    assert re.fullmatch("[a-z_]+", name), "The preview takes no correction of such a cell."
    assert len(name) <= KnownColumn._meta.get_field("field").max_length


def test_a_fact_that_is_no_detail_is_not_dropped_silently(people):
    facts = {"party": "群众", "hobby": "书法"}
    with pytest.raises(ValueError, match=r"details: hobby$"):
        edit_deputy(deputy=people.deputy_mandate.deputy, lock_version=0, facts=facts, by=people.insider)


def test_what_is_typed_in_the_form_is_on_the_page_and_in_the_file(people, signed_in):
    clerk, deputy = signed_in(people.insider), people.deputy_mandate.deputy
    typed = STORED | {"name": deputy.name, "lock_version": 0}
    page = clerk.post(reverse("edit_deputy", args=[deputy.pk]), typed, follow=True)
    assert details_of(deputy.name) == STORED
    assert [text for text in TEXTS.values() if text not in page.text] == []
    assert page.context["known"][:2] == [("性别", "女"), ("出生年月", "1973-01")]
    file = clerk.get(reverse("deputies"), {"format": "xlsx"}).getvalue()
    header, *rows = load_workbook(BytesIO(file)).active.values
    [exported] = [dict(zip(header, row, strict=True)) for row in rows if deputy.name in row]
    assert {heading: exported.get(heading) for heading in CELLS} == CELLS
    assert " ".join(header).startswith("序号 姓名 性别 出生年月 政治面貌 工作单位及职务 类别 乡镇 ")


def test_an_import_previews_saves_and_undoes_them(people, signed_in):
    clerk, known = signed_in(people.insider), people.deputy_mandate.deputy.name
    Deputy.objects.filter(name=known).update(**PARSED)  # by which the deputy is recognised
    before = details_of(known)
    rows = [(name, *CELLS.values()) for name in (known, "新来人")]
    file = SimpleUploadedFile("list.xlsx", workbook(("镇人大代表名册",), ("姓名", *CELLS), *rows))
    address = clerk.post(reverse("import_roster"), {"table": file}).url
    page = clerk.get(address)
    assert [text for text in TEXTS.values() if f"→ {text}" not in page.text] == []
    clerk.post(address, {"confirm": page.context["preview"].digest})
    assert (details_of(known), details_of("新来人")) == (STORED, STORED)
    undo_import(done=RosterImport.objects.get(), by=people.insider)
    assert details_of(known) == before
