"""What the stored folders of the first release do not hold."""

import ast
import json
from contextlib import nullcontext
from types import SimpleNamespace

import pytest
from django.core.management import CommandError

from config import upgrading
from config.format_one import schema, votes, years
from tests.once import ROOT
from tests.upgrade.stored import RELEASES

ONE = {(app, name) for app, names in schema.FORMAT_ONE.items() for name in names}


def test_the_converter_imports_nothing_that_changes():
    files = list((ROOT / "config/format_one").glob("*.py"))
    nodes = [node for file in files for node in ast.walk(ast.parse(file.read_text("utf-8")))]
    imported = {node.module for node in nodes if isinstance(node, ast.ImportFrom)}
    imported |= {name.name for node in nodes if isinstance(node, ast.Import) for name in node.names}
    ours = {name for name in imported if name.startswith(("config", "workflows", "evaluation", "voting", "documents"))}
    assert ours
    assert all(name.startswith("config.format_one") for name in ours)
    assert "django.apps" not in imported


def test_it_ends_at_the_migrations_of_the_second_release():
    released = json.loads((RELEASES / "bc00de12/migrations.json").read_text())
    assert {tuple(name.split(".")) for name in released} == schema.FORMAT_TWO


@pytest.mark.parametrize(
    ("applied", "refusal"),
    [
        (set(), ""),
        (ONE | {("sessions", "0001_initial")}, ""),
        (ONE - {("archive", "0003_written_on")}, "trial version"),
        (schema.FORMAT_TWO | {("axes", "9999_later")}, ""),
        (schema.FORMAT_TWO | {("plan", "9999_later")}, "newer version"),
        (schema.FORMAT_TWO | {("a_later_module", "0001_initial")}, "newer version"),
    ],
)
def test_whose_data_it_is(applied, refusal):
    loader = SimpleNamespace(applied_migrations=applied, disk_migrations=schema.FORMAT_TWO)
    with pytest.raises(CommandError, match=refusal) if refusal else nullcontext():
        upgrading.refuse_unknown_data(loader)


@pytest.mark.parametrize(
    ("state", "drawn", "meeting", "named"),
    [
        *((state, "nothing", {}, True) for state in ("trial", "open", "ended", "closed", "counted")),
        *((state, "slip", {}, False) for state in ("certified", "announced", "held", "void")),
        ("prepared", "nothing", {}, False),
        ("printed", "nothing", {}, False),
        ("printed", "paper", {}, True),
        ("printed", "paper", {"state": "cancelled"}, False),
        ("printed", "nothing", {"practice": True}, True),
    ],
)
def test_which_votes_must_be_finished_first(state, drawn, meeting, named):
    held = {"code": "M", "title": "评议会", "plan_id": 1, "poll_code": "V", "state": "under_way", "practice": False}
    tables = {
        "voting_poll": [{"id": 1, "code": "V", "title": "评议会", "state": state}],
        "voting_rollentry": [{"poll_id": 1, "issued": drawn}],
        "meeting_meeting": [held | meeting],
        "plan_plan": [{"id": 1, "congress_id": 1}],
        "roster_congress": [{"id": 1, "name": "示例镇人大"}],
    }
    assert [line.startswith("示例镇人大 评议会") for line in votes.unfinished(tables)] == [True] * named


def test_rules_that_an_office_set_itself_keep_their_meaning():
    def local(value):
        return {"value": value, "source": "local", "basis": ""}

    old = {
        "evaluators": local("voters"),
        "quorum": local({"op": ">", "share": "2/3", "base": "due"}),
        "grading": local({}),
        "told_by": local("host"),
        "retention": local({"plan": "长期", "report": "15年", "speech": "30年", "ballot": "5", "book": "永久"}),
        "use_of_result": local("记入档案"),
        "consequence": local("约谈"),
    }
    new = {key: entry["value"] for key, entry in years.parameters(old).items()}
    assert [new["retention"][kind] for kind in ("plan", "report", "ballot", "ballot_book")] == [0, 15, 5, 0]
    assert (new["use_of_result"], new["reviewed_by"], new["grading"]) == ("记入档案；约谈", "office", {})
    assert new["quorum"] == old["quorum"]["value"]
    assert years.parameters({"invited": None, "consequence": local("")}) == {
        "invited": None,
        "use_of_result": local(""),
    }
