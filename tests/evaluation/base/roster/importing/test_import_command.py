"""The command that takes a roster over."""

import json
from pathlib import Path

import pytest
from django.core.management import CommandError, call_command

from evaluation.base.roster.models import Deputy, Mandate
from tests.evaluation.base.roster.taking import NEW, roster
from tests.people import People
from tests.tables import TOWN_ROSTER, workbook


class TestCommand:
    def run(self, capsys: pytest.CaptureFixture[str], path: Path, *options: str) -> str:
        call_command("import_roster", str(path), "--congress", "qinghe", *options)
        return capsys.readouterr().out

    def test_warnings_do_not_stop_it(self, people: People, tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
        path = tmp_path / "roster.xlsx"
        path.write_bytes(workbook(*TOWN_ROSTER))
        said = self.run(capsys, path, "--dry-run")
        assert "手机号码" in said
        assert not Deputy.objects.filter(phone="13900000002").exists()
        self.run(capsys, path)
        assert Deputy.objects.filter(phone="13900000002").exists()

    def test_a_fault_stops_it(self, people: People, tmp_path: Path) -> None:
        path = tmp_path / "roster.xlsx"
        path.write_bytes(roster(NEW, (*NEW[:7], "13900000001", None)))
        with pytest.raises(CommandError):
            call_command("import_roster", str(path), "--congress", "qinghe")
        assert not Deputy.objects.filter(name="新来人").exists()

    @pytest.mark.parametrize(("congress", "name"), [("nowhere", "roster.xlsx"), ("qinghe", "missing.xlsx")])
    def test_a_wrong_word_is_reported(self, people: People, tmp_path: Path, congress: str, name: str) -> None:
        (tmp_path / "roster.xlsx").write_bytes(roster(NEW))
        with pytest.raises(CommandError):
            call_command("import_roster", str(tmp_path / name), "--congress", congress)


def test_json_says_every_fact_of_a_person(people: People, tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    table = tmp_path / "list.csv"
    lines = [
        "姓名,性别,出生年月,代表层级,代表小组,联系电话,备注",
        "唐 小溪,女,1973.01,镇人大代表,一组,13900000002,2024年已述职",
    ]
    table.write_text("\n".join([*lines, "石兰,女,1980年5月,镇人大代表,,,2025年3月辞去代表职务"]))
    call_command("import_roster", str(table), "--congress", "qinghe", "--dry-run", "--json")
    told = json.loads(capsys.readouterr().out)
    assert set(told) == {"kind", "people", "findings"}
    facts = ("name", "level", "group", "sex", "birth_month", "phone", "votes", "reported", "ended_on")
    assert told["kind"] == "deputies"
    assert [[person[fact] for fact in facts] for person in told["people"]] == [
        ["唐小溪", "town", "第一代表小组", "female", "1973-01", "13900000002", None, [2024], None],
        ["石兰", "town", None, "female", "1980-05", None, None, None, "2025-03"],
    ]
    assert {finding["severity"] for finding in told["findings"]} == {"warning"}
    call_command("import_roster", str(table), "--congress", "qinghe")
    assert str(Mandate.objects.get(deputy__name="石兰").ended_on) == "2025-03-31"
    capsys.readouterr()
    call_command("import_roster", str(table), "--congress", "qinghe")
    assert "新增0，修改0" in capsys.readouterr().out
