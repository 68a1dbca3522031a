"""A row of a list is about one deputy, several or nobody, and has the kind that the list states."""

import io

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from openpyxl import load_workbook

from evaluation.base.roster.models import TableImport
from evaluation.base.table_reader.lines import NAME_ABOVE, NAMELESS
from evaluation.base.table_reader.records import read_records
from evaluation.cycle.opinion.actions.collecting import close_collection
from evaluation.cycle.opinion.importers import OpinionsImporter
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.sheets.columns import OPINIONS
from tests.evaluation.base.roster.parsing.test_office_tables import rows
from tests.factories import make_assessment, make_plan
from tests.replacing import import_file
from tests.table_habits import xlsx

pytestmark = pytest.mark.slow
HEAD, HEARD = "对哪位代表|方式|日期|意见内容", "走访|2026-11-17"
NAMELESS_ROW = f"{HEAD};唐小溪、苏映荷|{HEARD}|路不平;|{HEARD}|路灯坏了半年"


@pytest.fixture
def plan(people):
    plan = make_plan(people.town, channels=["visit"])
    for mandate in (people.deputy_mandate, people.leader_mandate):
        make_assessment(plan, mandate)
    return plan


@pytest.fixture
def send(plan, people, signed_in):
    browser = signed_in(people.insider)

    def send(table, button="confirm"):
        file = SimpleUploadedFile("意见.xlsx", xlsx(rows(table)))
        assert import_file(browser, reverse("import_opinions"), file, button).url == sheet
        return TableImport.objects.first()

    sheet = reverse("opinion_sheet", args=[plan.code])
    send.undo = lambda done: browser.post(reverse("undo_table_import", args=[done.pk])).status_code
    return send


def stored():
    """Return each opinion once, as its words and the names that it is about."""
    opinions = {}
    for row in Opinion.objects.all():
        names = opinions.setdefault(row.joint_code or row.pk, (row.text, set()))[1]
        names.update([row.assessment.subject.name] if row.assessment else [])
    return sorted((text, sorted(names)) for text, names in opinions.values())


def names_read(data, answers=None):
    reading = read_records(data, OPINIONS, answers)
    assert not reading.errors
    return [record.values["name"] for record in reading.records]


def test_a_row_without_a_name_is_about_nobody_and_several_names_are_one_opinion(send, plan):
    assert send(NAMELESS_ROW).summary.count("2") == 1
    assert stored() == [("路不平", ["唐小溪", "苏映荷"]), ("路灯坏了半年", [])]
    assert Opinion.objects.get(assessment=None).in_plan == plan
    assert send(NAMELESS_ROW).undo == {}
    assert Opinion.objects.count() == 3


@pytest.mark.parametrize("answer", [{NAMELESS: NAME_ABOVE}, {"cell:3:name": "唐小溪、苏映荷"}])
def test_the_clerk_can_give_such_rows_to_the_names_above(answer):
    data = xlsx(rows(f"{HEAD};唐小溪、苏映荷|{HEARD}|路不平;|||路灯坏了;无|{HEARD}|水压低"))
    assert names_read(data, answer) == ["唐小溪", "苏映荷", "唐小溪", "苏映荷", ""]
    [offer] = [warning for warning in read_records(data, OPINIONS).warnings if warning.code == "row_nameless"]
    assert (offer.row, offer.facts["suggested"]) == (3, "唐小溪、苏映荷")


def test_a_merged_cell_and_a_ditto_mean_the_names_above():
    book = load_workbook(io.BytesIO(xlsx(rows(f"{NAMELESS_ROW};同上|{HEARD}|水压低;|{HEARD}|校车少"))))
    book.active.merge_cells("A2:A3")
    book.save(file := io.BytesIO())
    assert names_read(file.getvalue()) == [*["唐小溪", "苏映荷"] * 3, ""]


def test_a_corrected_list_changes_whom_an_opinion_is_about_and_is_undone(send):
    send(NAMELESS_ROW)
    before = stored()
    done = send(f"{HEAD};|{HEARD}|路不平;苏映荷、唐小溪|{HEARD}|路灯坏了半年", "replace")
    assert stored() == [("路不平", []), ("路灯坏了半年", ["唐小溪", "苏映荷"])]
    assert (send.undo(done), stored()) == (302, before)
    assert (send.undo(TableImport.objects.last()), stored()) == (302, [])


@pytest.mark.parametrize("button", ["confirm", "replace"])
def test_a_further_name_joins_the_stored_opinion(send, button):
    send(f"{HEAD};唐小溪|{HEARD}|路不平")
    send(f"{HEAD};唐小溪、苏映荷、唐小溪|{HEARD}|路不平", button)
    assert (stored(), Opinion.objects.count()) == ([("路不平", ["唐小溪", "苏映荷"])], 2)


def test_a_row_without_a_name_is_not_added_again_once_it_has_a_deputy(send):
    send(f"{HEAD};唐小溪、苏映荷|{HEARD}|路灯坏了")
    send(f"{HEAD};|{HEARD}|路灯坏了")
    assert stored() == [("路灯坏了", ["唐小溪", "苏映荷"])]


def test_an_opinion_about_nobody_comes_in_until_the_last_collection_is_closed(plan, people):
    def errors():
        return len(OpinionsImporter(people.collector, plan.code).read(xlsx(rows(f"{HEAD};|{HEARD}|路灯"))).errors)

    refused = []
    for about in plan.assessments.all():
        close_collection(assessment=about, by=people.insider)
        refused.append(errors())
    assert refused == [0, 1]


def test_a_list_states_kind_topic_and_village_and_a_bare_problem_is_nobodys_yet(send):
    kinds = ("公共事项|饮水", "履职问题|", "问题|", "表扬|", "|道路")
    lines = (f"唐小溪|{HEARD}|意见{number}|{kind}|东山村" for number, kind in enumerate(kinds))
    send(";".join([f"{HEAD}|意见性质|主题|村", *lines]))
    assert list(Opinion.objects.values_list("is_problem", "is_public", "is_praise", "label", "place")) == [
        (False, True, False, "饮水", "东山村"),
        (True, False, False, "", "东山村"),
        (True, False, None, "", "东山村"),
        (False, False, True, "", "东山村"),
        (False, False, None, "道路", "东山村"),
    ]
