"""Views leave forms and refusals to `answer`, so that every refused form comes back as typed, with its status."""

import ast
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
BULK = "one refused row does not stop the others"
BOOTH = "the booth has its own pages, and answers scripts in JSON"
BY_HAND = {
    "config/backups/damage_page.py": dict.fromkeys(
        ("_restore", "_prepare", "_recover_secret_key"), "`answer_form` needs the database"
    ),
    "evaluation/outcomes/appraisal/views/confirming.py": {
        "confirm_appraisal": "shows what is in the way; nothing is done"
    },
    "evaluation/outcomes/appraisal/views/yearly.py": {"allowances": "a filter; nothing is done"},
    "evaluation/base/core/views.py": {"do_each": BULK},
    "evaluation/outcomes/figures/returns/views.py": {
        "returns_preview": "the preview stays, with a day for each return"
    },
    "evaluation/cycle/meeting/views/running.py": {
        "agree_scrutineers": "a form for each row",
        "officers_action": "one refusal changes the form",
    },
    "evaluation/cycle/archive/views/viewing.py": {"_frame": "the page of a refusal cannot be framed"},
    "evaluation/cycle/plan/views/editing.py": {"publish_plan": "shows what is missing instead of a form"},
    "evaluation/outcomes/points/views/ledgers.py": {"_received": "a calculation; nothing is done"},
    "evaluation/base/roster/views/tables.py": {
        "_confirm": "the preview comes back with its stored answers",
    },
    "evaluation/base/roster/views/table_imports.py": {
        "_save": "the preview is no form; it stays with its answers",
        "_obstacle": "says why there is no button",
    },
    "evaluation/cycle/report/views/reviewing.py": {"remark_on_passage": "the form comes back after success too"},
    "evaluation/cycle/report/views/writing.py": {
        "autosave_report": "answers in JSON",
        "write_report": "an edit conflict has its own page",
        "_take_file": "the typed text is saved already",
    },
    "evaluation/cycle/rectification/views/items.py": {"close_lists": "one optional day beside a button"},
    "evaluation/work/suggestion/views/bulk.py": {"_answer": BULK, "_run": BULK},
    "evaluation/work/suggestion/views/meeting.py": {"hand_over_meeting": BULK},
    "evaluation/work/suggestion/views/answers.py": {"_answered": BULK},
    "evaluation/outcomes/succession/views/seats.py": {"mandates_notice": "a filter; nothing is done"},
    "voting/views/booth.py": {"_cast_by_form": BOOTH, "_cast_by_script": BOOTH, "_store": "counts refusals"},
}


def _handles_by_hand(node: ast.AST) -> bool:
    if isinstance(node, ast.ExceptHandler) and node.type:
        return any(isinstance(part, ast.Name) and part.id == "Refusal" for part in ast.walk(node.type))
    return isinstance(node, ast.Attribute) and node.attr == "is_valid"


def _found() -> Iterator[tuple[str, str]]:
    """(file, function or class) in the modules that know of requests and responses."""
    for layer in ("config", "workflows", "evaluation", "voting"):
        for path in (ROOT / layer).rglob("*.py"):
            source = path.read_text(encoding="utf-8")
            if "HttpResponse" in source and ("is_valid" in source or "Refusal" in source):
                for part in ast.parse(source).body:
                    if any(map(_handles_by_hand, ast.walk(part))):
                        yield path.relative_to(ROOT).as_posix(), getattr(part, "name", "")


def test_only_listed_views_validate_forms_or_catch_refusals_themselves() -> None:
    listed = {(path, name) for path, reasons in BY_HAND.items() for name in reasons}
    assert set(_found()) == listed, "use `answer` or `answer_form`, or give the reason in BY_HAND"
