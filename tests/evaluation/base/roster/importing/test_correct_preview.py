"""The preview of a table is a place to work: what is wrong is corrected there, and nothing is saved before the end."""

from collections.abc import Callable

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from evaluation.base.roster.models import Deputy, Mandate, Membership
from tests.people import People
from tests.tables import Row, workbook

SignedIn = Callable[[Membership], Client]
HEADER = ("姓名", "性别", "出生年月", "联系电话", "代表小组", "工作单位", "备注")
PERSON = ("新来人", "男", "1973.01", "13900000077", "第一代表小组", "青禾中学", None)


def changed(person: Row, **cells: str | None) -> list[object]:
    return [cells.get(word, value) for word, value in zip(HEADER, person, strict=True)]


class Desk:
    """A clerk with one table in its preview."""

    def __init__(self, client: Client, *rows: Row, title: str = "镇人大代表名册") -> None:
        self.client = client
        file = SimpleUploadedFile("list.xlsx", workbook((title,), HEADER, *rows))
        self.address = client.post("/tables/", {"table": file}).headers["Location"]

    @property
    def page(self) -> str:
        return self.client.get(self.address).content.decode()

    def answers(self, **posted: str) -> Desk:
        self.client.post(self.address, {key.replace("_", ":", 2): text for key, text in posted.items()})
        return self

    def confirms(self) -> bool:
        """Return whether the table was saved."""
        shown = self.client.get(self.address).context["preview"].digest
        return self.client.post(self.address, {"confirm": shown}).headers["Location"] != self.address


@pytest.fixture
def client(people: People, signed_in: SignedIn) -> Client:
    return signed_in(people.insider)


@pytest.mark.slow
def test_a_corrected_cell_takes_its_finding_away_and_is_saved_at_the_end(client: Client) -> None:
    desk = Desk(client, changed(PERSON, 性别="中", 出生年月="春天"))
    assert desk.page.count("无法识别") == 2
    assert not desk.confirms()
    desk.answers(cell_3_sex="女")
    assert desk.page.count("无法识别") == 1
    assert "夏天" in desk.answers(cell_3_birth_month="夏天").page
    desk.answers(cell_3_birth_month="1980年5月")
    assert "无法识别" not in desk.page
    assert not Deputy.objects.filter(name="新来人").exists()
    assert desk.confirms()
    assert Deputy.objects.filter(name="新来人", sex="female", birth_month="1980-05").exists()


def test_a_correction_can_be_taken_back(client: Client) -> None:
    desk = Desk(client, PERSON).answers(cell_3_phone="13900000078")
    assert "13900000078" in desk.page
    client.post(desk.address, {"undo": "cell:3:phone"})
    assert "13900000078" not in desk.page


@pytest.mark.slow
def test_any_row_can_be_corrected_or_left_out(client: Client) -> None:
    desk = Desk(client, PERSON, changed(PERSON, 姓名="多余人", 联系电话="13900000079"))
    form = client.get(f"{desk.address}?row=4").content.decode()
    assert 'name="cell:4:name" value="多余人"' in form
    desk.answers(answer="cell:4:name=").confirms()
    assert Deputy.objects.filter(name="新来人").exists()
    assert not Deputy.objects.filter(name="多余人").exists()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answer", "units"),
    [
        ("person:4=0", ["县医院", "青禾中学"]),
        ("cell:4:name=", ["青禾中学"]),
        ("cell:3:name=", ["县医院"]),
    ],
)
def test_lines_that_contradict_each_other_are_settled_by_one_answer(
    client: Client, answer: str, units: list[str]
) -> None:
    desk = Desk(client, PERSON, changed(PERSON, 工作单位="县医院"))
    assert "同名的两人，都导入" in desk.page
    assert desk.answers(answer=answer).confirms()
    known = Deputy.objects.filter(name="新来人").order_by("employer_title")
    assert sorted(known.values_list("employer_title", flat=True)) == sorted(units)


@pytest.mark.slow
def test_what_a_note_says_is_a_fact_that_can_be_declined(client: Client) -> None:
    notes = {"甲一": "2025年3月辞去代表职务", "乙二": "因病请假", "丙三": "2024年已述职", "丁四": "2025年3月辞职"}
    people = [
        changed(PERSON, 姓名=name, 联系电话=f"1390000008{place}", 备注=note)
        for place, (name, note) in enumerate(notes.items())
    ]
    desk = Desk(client, *people)
    assert desk.page.count("不采用") == 5  # one for each, and the sentence above
    desk.answers(answer="cell:6:ended_on=").confirms()
    first, second, third, fourth = (Mandate.objects.get(deputy__name=name) for name in notes)
    assert str(first.ended_on) == "2025-03-31"
    assert second.leave_reason == "因病请假"
    assert [report.year for report in third.prior_reports.all()] == [2024]
    assert fourth.ended_on is None


def test_remarks_are_asked_about_only_where_one_says_something(client: Client) -> None:
    heading = "备注中的情况"
    assert heading in Desk(client, changed(PERSON, 备注="因病请假")).page
    assert heading not in Desk(client, PERSON).page


@pytest.mark.slow
def test_deputies_of_another_congress_are_named_before_they_are_taken_over(client: Client) -> None:
    desk = Desk(client, PERSON, title="云州市第六届人大代表名册")
    assert "导入1名市人大代表" in desk.page
    assert 'value="云州市"' in desk.page  # proposed as the place of their own congress
    assert "导入1名乡镇人大代表" in desk.answers(level="town").page
    desk.confirms()
    assert Mandate.objects.get(deputy__name="新来人").level == "town"


@pytest.mark.slow
@pytest.mark.parametrize("ahead", [-1, 0, 1])
def test_a_roster_of_another_term_is_asked_about(client: Client, people: People, ahead: int) -> None:
    desk = Desk(client, PERSON, title=f"青禾镇第{people.deputy_mandate.term.number + ahead}届人大代表名册")
    assert ("导入1名" in desk.page, "先办理换届" in desk.page) == (ahead == 0, ahead == 1)
    if ahead:
        client.post(desk.address, {"confirm": client.get(desk.address).context["preview"].digest})
        assert not Deputy.objects.filter(name="新来人").exists()
        assert "导入1名" in desk.answers(answer="term=yes").page
    desk.confirms()
    assert Mandate.objects.get(deputy__name="新来人").term == people.deputy_mandate.term


def test_whom_a_table_lists_is_asked_when_it_does_not_say(client: Client) -> None:
    file = SimpleUploadedFile("list.xlsx", workbook(("姓名", "电话"), ("新来人", "13900000077")))
    address = client.post("/tables/", {"table": file}).headers["Location"]
    assert "表中是哪些人？" in client.get(address).content.decode()
    client.post(address, {"kind": "voters"})
    assert "新来人" in client.get(address).content.decode()
