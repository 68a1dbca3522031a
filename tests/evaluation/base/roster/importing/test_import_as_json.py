"""What `import_roster --json` prints, clause by clause: other programs rely on it."""

import json
from pathlib import Path
from typing import Any

import pytest
from django.core.management import CommandError, call_command

from tests.people import People
from tests.tables import Row, workbook

TITLE = ("青禾镇人大代表名册",)
HEADER = ("姓名", "性别", "出生\n年月", "代表团", "联系 电话", "备注")
FACTS = {"name", "level", "group", "sex", "birth_month", "phone", "votes", "reported", "ended_on"}


class Command:
    def __init__(self, folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
        self.folder, self.capsys = folder, capsys

    def __call__(
        self, *rows: Row, options: tuple[str, ...] = (), name: str = "list.xlsx"
    ) -> tuple[dict[str, Any], int]:
        """What is printed, and the exit status."""
        path, status = self.folder / name, 0
        path.write_bytes(workbook(*rows))
        try:
            call_command("import_roster", str(path), "--congress", "qinghe", "--dry-run", "--json", *options)
        except CommandError as error:
            status = error.returncode
        return json.loads(self.capsys.readouterr().out), status


@pytest.fixture
def command(people: People, tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> Command:
    return Command(tmp_path, capsys)


def test_every_fact_has_its_form(command: Command) -> None:
    told, status = command(
        TITLE,
        HEADER,
        ("唐 小溪", "女", 26665, "城关代表团", 13900000002.0, "2023年、2024年已述职"),
        ("石　兰", "男", "75年3月", "城关代表团", "139 0000 0003", "2025年3月5日辞去代表职务"),
        ("毛强", "男", 1975.3, None, None, "2025年3月调离本镇"),
    )
    assert (told["kind"], status) == ("deputies", 0)
    assert all(set(person) == FACTS for person in told["people"])
    assert [tuple(person.values()) for person in told["people"]] == [
        ("唐小溪", "town", "城关代表团", "female", "1973-01", "13900000002", None, [2023, 2024], None),
        ("石兰", "town", "城关代表团", "male", "1975-03", "13900000003", None, None, "2025-03-05"),
        ("毛强", "town", None, "male", "1975-03", None, None, None, "2025-03"),
    ]


def test_what_a_table_does_not_say_is_null(command: Command) -> None:
    told, _status = command(("应到人员名单",), ("姓名", "职务"), ("郝桂", "主任"))
    assert told["kind"] == "attendance"
    assert told["people"] == [dict.fromkeys(FACTS) | {"name": "郝桂", "votes": True}]


def test_a_finding_names_its_row_and_the_text_of_its_header(command: Command) -> None:
    told, status = command(TITLE, (), HEADER, ("新来人", "女", "春天", None, "139", None))
    assert status == 1
    found = {(one["row"], one["column"]): one["severity"] for one in told["findings"]}
    assert found == {(4, "出生\n年月"): "error", (4, "联系 电话"): "warning"}
    assert all(set(one) == {"row", "column", "severity", "text"} and one["text"] for one in told["findings"])


def test_a_file_that_is_no_table_has_the_same_form(
    people: People, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    (tmp_path / "list.xlsx").write_bytes(b"PK broken")
    for name in ("list.xlsx", "missing.xlsx"):
        with pytest.raises(CommandError) as refused:
            call_command("import_roster", str(tmp_path / name), "--congress", "qinghe", "--dry-run", "--json")
        assert refused.value.returncode == 1
        told = json.loads(capsys.readouterr().out)
        assert (told["kind"], told["people"], told["findings"][0]["severity"]) == (None, [], "error")


@pytest.mark.parametrize("birth", [("1973.01", "1980.05"), ("1973.01", "1973.02")])
def test_two_people_of_one_name_and_other_months_are_two(command: Command, birth: tuple[str, str]) -> None:
    rows = [("张伟", "男", month, "城关代表团", "13900000002", None) for month in birth]
    told, status = command(TITLE, HEADER, *rows)
    assert [person["birth_month"] for person in told["people"]] == [month.replace(".", "-") for month in birth]
    assert (told["findings"], status) == ([], 0)


def test_what_the_page_would_ask_is_a_warning_with_the_safest_answer(command: Command) -> None:
    header = ("姓名", "职务", "是否参加测评")
    told, status = command(("应到人员名单",), header, ("郝桂", "主任", "是"), ("覃永", "委员", None))
    assert [person["votes"] for person in told["people"]] == [True, False]
    assert [(one["row"], one["severity"]) for one in told["findings"]] == [(4, "warning")]
    assert status == 0
    _told, status = command(("姓名", "电话"), ("郝桂", "13900000002"))
    assert status == 1, "nothing is safe where nobody knows whom a table lists"


def test_the_kind_can_be_given(command: Command) -> None:
    told, _status = command(("姓名", "电话"), ("郝桂", "13900000002"), options=("--kind", "voters"))
    assert (told["kind"], told["people"][0]["votes"]) == ("voters", True)
