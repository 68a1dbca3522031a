"""Many answers in an Excel table: taken over as a whole, or each error is named."""

from collections.abc import Callable
from datetime import timedelta
from io import BytesIO
from typing import Any

from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from django.utils.timezone import localdate
from openpyxl import load_workbook

from evaluation.roster.models import Membership
from evaluation.suggestion import actions
from evaluation.suggestion.models import Suggestion
from tests.factories import hand_over, make_department, make_suggestion
from tests.people import People


def test_a_table_of_answers_is_taken_over_whole_or_not_at_all(
    people: People, signed_in: Callable[[Membership], Client]
) -> None:
    roads = make_department(people.insider)
    for number in (1, 2, 3):
        one = actions.submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
        hand_over(one, people.insider, roads, number=number)
    client, address = signed_in(roads), reverse("answer_by_table")
    book = load_workbook(BytesIO(client.get(address).content))
    sheet = book.worksheets[0]
    assert [cell.value for cell in sheet[1]][:4] == ["识别码", "编号", "标题", "答复"]

    def send() -> int:
        out = BytesIO()
        book.save(out)
        sent.append(client.post(address, {"file": SimpleUploadedFile("答复.xlsx", out.getvalue())}))
        return int(sent[-1].status_code)

    sent: list[Any] = []
    sheet["D2"], sheet["E2"] = "七盏路灯已全部更换。", "A类"
    sheet["D3"], sheet["E3"] = "已列入计划。", "B"  # a plan needs its day
    sheet["D4"], sheet["E4"] = "正在研究。", "丁"
    assert send() == 422
    errors = sent[-1].context["errors"]
    assert [(row, column) for row, column, _reason in errors] == [(3, ""), (4, "答复类别")]
    assert not Suggestion.objects.filter(state="answered").exists()

    sheet["F3"], sheet["G3"] = "更换路灯", localdate() + timedelta(days=20)
    sheet["D4"] = None  # still to be answered
    assert send() == 302
    assert list(Suggestion.objects.order_by("number").values_list("state", flat=True)) == [
        "answered", "answered", "handling",
    ]  # fmt: skip
    assert Suggestion.objects.get(number=2).promises.get().text == "更换路灯"
