"""A ledger kept in Excel, counted from a shell."""

import json
from pathlib import Path
from typing import Any

import pytest
from django.core.management import CommandError, call_command

from documents.tables import Sheet, to_xlsx

HEADING = ("姓名", "日期", "项目", "数量", "角色")
PRINTED = [  # a year as a newspaper printed it, with another name
    ("谭知远", "2022-02-16", "到代表联络站接待群众", 1, ""),
    ("谭知远", "2022年3月27日—30日", "出席人民代表大会会议", "", ""),
    ("谭知远", "2022.4.23", "参加建议办理活动", 1, ""),
    ("谭知远", "2022-05-18", "调研", "1次", ""),
    ("谭知远", "2022-06-30", "主题活动", 1, ""),
    ("谭知远", "2022-07-01", "慰问困难党员", 1, ""),
    ("谭知远", "2022-08-18", "捐资助学", 1, ""),
    ("谭知远", "2022-09-02", "volunteering", 1, ""),
]


@pytest.fixture
def replayed(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> Any:
    def run(rows: list[tuple[object, ...]], rules: str = "shigu") -> Any:
        file = tmp_path / "ledger.xlsx"
        file.write_bytes(to_xlsx([Sheet("台账", HEADING, rows)]))  # type: ignore[arg-type]
        call_command("replay_points", str(file), "--rules", rules, "--json")
        return json.loads(capsys.readouterr().out)

    return run


def test_the_printed_ledger_comes_to_68_points(replayed: Any) -> None:
    [person] = replayed(PRINTED)
    assert (person["name"], person["claimed"], person["points"]) == ("谭知远", 68, 68)
    assert {"line": "参加调研", "quantity": 1, "points": 4, "limited_by": None} in person["lines"]


def test_of_1100_points_claimed_630_remain_without_the_own_job(replayed: Any) -> None:
    duty = [("周映秋", f"2022-{1 + n % 12:02}-08", "到代表联络站接待群众", 1, "") for n in range(119)]
    job = [("周映秋", f"2022-{1 + n % 12:02}-15", "参加志愿服务", 1, "本职") for n in range(94)]
    [person] = replayed([("周映秋", "2022-03-27", "session", 1, ""), *duty, *job])
    assert (person["claimed"], person["points"]) == (1100, 630)
    assert {"line": "参加志愿服务", "quantity": 94, "points": 0, "limited_by": "own_job"} in person["lines"]


def test_a_ledger_of_one_place_is_counted_by_the_table_of_another(replayed: Any) -> None:
    [person] = replayed([row for row in PRINTED if row[2] != "出席人民代表大会会议"], "default")
    assert person["points"] == 5 + 5 + 3 + 4 + 10  # three good deeds share a limit of ten
    assert "cap" in {line["limited_by"] for line in person["lines"]}


def test_a_motion_counts_by_the_role(replayed: Any) -> None:
    [person] = replayed([("谭知远", "2022-03-28", "议案", 1, role) for role in ("领衔", "附议")])
    assert [(line["line"], line["points"]) for line in person["lines"]] == [("领衔提出议案", 10), ("附议议案", 2)]


def test_limits_hold_for_each_year_by_itself(replayed: Any) -> None:
    [person] = replayed([("谭知远", f"202{year}-05-01", "捐款", 1, "") for year in (2, 2, 3)])
    assert (person["claimed"], person["points"]) == (15, 10)


def test_every_bad_line_is_named_with_its_column_and_reason(replayed: Any) -> None:
    bad = [("谭知远", "5月1日", "跳舞", "很多", ""), ("", "2022-05-01", "调研", 1, "")]
    with pytest.raises(CommandError) as refused:
        replayed([*PRINTED, *bad])
    lines = str(refused.value).splitlines()
    assert [line.split("：")[0] for line in lines] == [
        "第10行“日期”",
        "第10行“项目”",
        "第10行“数量”",
        "第11行“姓名”",
    ]


def test_a_table_without_the_columns_is_refused(tmp_path: Path) -> None:
    file = tmp_path / "other.csv"
    file.write_text("姓名,电话\n谭知远,1\n")
    with pytest.raises(CommandError, match="姓名、日期、项目、数量、角色"):
        call_command("replay_points", str(file), "--rules", "shigu")
