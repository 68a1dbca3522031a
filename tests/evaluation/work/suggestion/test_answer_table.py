"""Many answers in an Excel table: taken over as a whole, or each error is named."""

from collections.abc import Callable
from datetime import timedelta
from io import BytesIO

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from django.utils.timezone import localdate
from openpyxl import load_workbook

from evaluation.base.core.models import Notice, Todo
from evaluation.base.roster.models import Membership, TableImport
from evaluation.base.table_reader.records import read_records
from evaluation.outcomes.public.models import Approval
from evaluation.work.suggestion.actions.office import publish
from evaluation.work.suggestion.actions.raisers import submit
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.replies import replies_layout
from tests.factories import hand_over, make_department, make_suggestion
from tests.people import People
from tests.replacing import import_file


@pytest.mark.slow
def test_a_table_of_answers_is_taken_over_whole_or_not_at_all(
    people: People, signed_in: Callable[[Membership], Client]
) -> None:
    roads = make_department(people.insider)
    for number in (1, 2, 3):
        one = submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
        hand_over(one, people.insider, roads, number=number)
    client, address = signed_in(roads), reverse("answer_by_table")
    book = load_workbook(BytesIO(client.get(address).content))
    sheet = book.worksheets[0]
    assert [cell.value for cell in sheet[1]][:4] == ["识别码", "编号", "标题", "答复"]

    def file() -> SimpleUploadedFile:
        out = BytesIO()
        book.save(out)
        return SimpleUploadedFile("答复.xlsx", out.getvalue())

    sheet["D2"], sheet["E2"] = "七盏路灯已全部更换。", "A类"
    sheet["D3"], sheet["E3"] = "已列入计划。", "B"  # a plan needs its day
    sheet["D4"], sheet["E4"] = "正在研究。", "丁"
    errors = client.get(import_file(client, address, file()).url).context["errors"]
    assert [(row, column) for row, column, _reason in errors] == [(3, ""), (4, "答复类别")]
    assert not Suggestion.objects.filter(state="answered").exists()

    sheet["F3"], sheet["G3"] = "更换路灯", localdate() + timedelta(days=20)
    sheet["D4"] = None  # still to be answered
    import_file(client, address, file())
    assert list(Suggestion.objects.order_by("number").values_list("state", flat=True)) == [
        "answered",
        "answered",
        "handling",
    ]
    assert Suggestion.objects.get(number=2).promises.get().text == "更换路灯"


def import_replies(client: Client, suggestions: list[Suggestion]) -> str:
    """Returns the address that undoes it."""
    due = localdate() + timedelta(days=20)
    rows = "".join(f"{each.code},已列入计划。,B,更换路灯,{due},路平\n" for each in suggestions)
    table = f"识别码,答复,答复类别,承诺事项,完成时限,联系人\n{rows}".encode()
    assert import_file(client, reverse("answer_by_table"), SimpleUploadedFile("答复.csv", table)).status_code == 302
    return reverse("undo_table_import", args=[TableImport.objects.first().pk])


@pytest.fixture
def assigned(people: People, signed_in: Callable[[Membership], Client]) -> tuple[Client, list[Suggestion]]:
    roads = make_department(people.insider)
    for number in (1, 2):
        submitted = submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
        hand_over(submitted, people.insider, roads, number=number)
    Suggestion.objects.update(clock_from=localdate() - timedelta(days=9))
    return signed_in(roads), list(Suggestion.objects.order_by("pk"))


@pytest.mark.slow
def test_undone_replies_are_awaited_again_by_the_old_deadline(assigned) -> None:
    client, suggestions = assigned
    before = list(Suggestion.objects.values())
    undo = import_replies(client, suggestions)
    assert "答复.csv" in client.get(reverse("answer_several")).text
    assert client.post(undo).status_code == 302
    assert list(Suggestion.objects.values()) == before
    assert not suggestions[0].replies.exists()
    assert not suggestions[0].promises.exists()
    assert set(Todo.objects.filter(kind__startswith="suggestion.").values_list("kind", flat=True)) == {
        "suggestion.answer"
    }
    assert Notice.objects.filter(about__contains=":undone:").count() == 2
    assert not Notice.objects.filter(about__contains=":answered:").exists()
    history = client.get(reverse("suggestion", args=[suggestions[0].code])).text
    assert "撤回答复" in history or "Reply taken back" in history

    import_replies(client, suggestions)
    assert Notice.objects.filter(about__contains=":answered:").count() == 2


@pytest.mark.slow
@pytest.mark.parametrize("later", ["published", "reviewed"])
def test_no_reply_is_undone_when_something_rests_on_one(assigned, people: People, later: str) -> None:
    client, suggestions = assigned
    undo = import_replies(client, suggestions)
    if later == "published":
        publish(suggestion=suggestions[1], by=people.insider)
    else:
        Approval.objects.create(suggestion=suggestions[1], is_public=True, version=0, seen_turn=1, turn=1)
    assert client.post(undo).status_code == 409
    assert [each.replies.count() for each in suggestions] == [1, 1]


def test_a_phone_that_excel_took_for_a_number_is_mended_or_asked_for() -> None:
    table = "识别码,答复,联系人,电话\nk3f9,已办,路平,13900000001.0\nm7q2,已办,路平,1.39E+10".encode()
    reading = read_records(table, replies_layout(None))
    assert reading.records[0].values["contact"] == "路平 13900000001"
    assert [(error.code, error.row) for error in reading.errors] == [("phone_lost", 3)]
