"""Whether every value of the first release is still there. Says where each went without asking the converter."""

import gzip
import json
import zlib
from collections import Counter

from django.core.files.storage import default_storage

from config.format_one import RETIRED
from tests.upgrade.rows import CHANGED, losses

TABLES = {
    "ground_errand": "core_job",
    "meeting_meetingdeputy": "meeting_agendaitem",
    "voting_session": "voting_poll",
    "voting_sessionevent": "voting_pollevent",
}
COLUMNS = {
    "edition": "lock_version", "session_id": "poll_id", "act": "action", "trouble": "error",
    "signed_in_way": "sign_in_method", "voting_session": "poll_code", "session_code": "poll_code",
    "place_id": "agenda_item_id", "settled": "resolved", "settled_note": "resolved_note", "standing": "participation",
    "standing_reason": "participation_reason", "kept_at": "saved_at", "kept_by_id": "saved_by_id",
    "told_at": "notified_at", "told_by_id": "notified_by_id", "work_committee": "staff_office",
    "box_faults": "box_errors", "report_dutyreport.text": "draft", "report_reportversion.text": "text_in_row",
    "voting_credential.digest": "public_key",
}  # fmt: skip
# "table.column": old values and their new ones
VALUES = {
    "core_auditevent.action": {
        "archive.keep_paper": "archive.file_paper",
        "result.hold_results": "result.keep_results_private",
    },
    "core_auditevent.target_type": {"meeting.meetingdeputy": "meeting.agendaitem"},
    "core_job.kind": {"archive.keep_papers": "archive.file_papers"},
    "opinion_opinion.state": {"held": "quarantined"},
    "voting_poll.state": {"held": "private", "printed": "prepared"},
    "voting_pollevent.action": {"hold_result": "keep_result_private"}
    | {"settle_paper_difference": "resolve_paper_difference"}
    | {f"{verb}_session": f"{verb}_poll" for verb in ("prepare", "open", "close", "count", "certify", "void")},
}
KEYS = {"session": "poll", "box_faults": "box_errors", "breaches": "discrepancies"}
RETIRED_TABLES = ("workflows_matter", "ground_deadline", "ground_deadline_people", "viewflow_task", "viewflow_process")
ELSEWHERE = {
    "django_migrations": "those of format 2 take their place",
    "django_session": "people sign in again",
    "viewflow_task_previous": "retired with the tasks",
    "voting_ballot": "the signed books hold them, and are compared byte for byte; those of void rounds: below",
    "rectification_progress": "below",
    "core_notice.key": "`about` and the user",
    "core_notice.text": "reworded; first_office.py reads them in Chinese",
    "plan_plan.parameters": "below",
    "plan_plan.state": "a sealed year has a state of its own; first_office.py",
    "meeting_meeting.practice": "none is under way",
    "voting_poll.paper_key": "no box is open",
    "voting_poll.rules": "below",
    "rectification_item.closed_at": "below",
    "rectification_item.closed_by_id": "below",
}
REWORDED_RULES = {"told_by", "consequence", "stages", "retention", "grading"}


def compare(before, after):
    assert not (lost := "\n".join(losses(_expected(before), _plain(after), CHANGED | ELSEWHERE))), lost
    with default_storage.open(RETIRED) as file:
        retired = json.loads(gzip.decompress(file.read()))
    for table in RETIRED_TABLES:
        assert before[table]
        assert {row["id"]: set(row) for row in retired[table]} == {row["id"]: set(row) for row in before[table]}, table
    assert len(retired["ground_errand"]) + len(after["core_job"]) >= len(before["ground_errand"])
    _compare_rules(before, after, retired)
    _compare_progress(before, after)
    void = {poll["id"] for poll in before["voting_session"] if poll["state"] == "void"}
    questions = {question["id"] for question in before["voting_question"] if question["session_id"] in void}
    ballots = Counter(map(repr, (ballot for ballot in before["voting_ballot"] if ballot["question_id"] in questions)))
    assert ballots.total() == len(after["voting_ballot"]) > 0


def _expected(before):
    printed = {poll["id"] for poll in before["voting_session"] if poll["state"] == "printed"}
    tables = {}
    for old, rows in before.items():
        if old not in RETIRED_TABLES:
            table = TABLES.get(old, old.replace("ground_", "core_"))
            renamed = ({COLUMNS.get(f"{table}.{c}", COLUMNS.get(c, c)): v for c, v in row.items()} for row in rows)
            valued = ({c: _value(f"{table}.{c}", v) for c, v in row.items()} for row in renamed)
            tables[table] = [row for row in valued if _adapt(table, row, printed)]
    return tables


def _value(column, value):
    if column.endswith(".facts"):
        return sorted((KEYS.get(key, key), fact) for key, fact in json.loads(value).items())
    if column in {"plan_amendment.before", "plan_amendment.after"}:
        return value.replace('"house"', '"default"')
    return VALUES[column].get(value, value) if column in VALUES else value


def _adapt(table, row, printed):
    """Make the row what it should be now; False if it should be gone."""
    if table == "meeting_attendee":
        kind, _, number = row.pop("origin").partition(":")
        row["staff"] = row.pop("kind") == "staff"
        for origin, column in (("standing", "member_id"), ("voter", "voter_id"), ("deputy", "deputy_id")):
            row[column] = int(number) if kind == origin else None
    elif table == "voting_rollentry":
        row["drawn"] = row.pop("issued") != "nothing"
    elif table == "voting_pollevent":
        facts = dict(row["facts"]) | ({"reason": ""} if row["action"] == "print_slips" else {})
        if "issued" in facts and row["action"] == "update_roll":
            facts["drawn"] = facts.pop("issued") != "nothing"
        row["facts"] = sorted(facts.items())
    elif table == "voting_poll" and row["id"] in printed:
        row.update(frozen_sha256="", printed_paper=0)
    elif table == "voting_slipbatch" and row["poll_id"] in printed:
        row.update(confirmed=False, voided=True)
    elif table == "voting_credential":
        return row["poll_id"] not in printed
    return table != "core_job" or row["kind"] not in {"deadline.remind", "matter.deadline"}


def _plain(after):
    """Packed texts and digests as format 1 had them, and an item with its case."""
    cases = {case["id"]: case for case in after["cases_case"]}
    unpack = {
        "report_reportversion.text_in_row": lambda packed: zlib.decompress(packed).decode(),
        "voting_poll.totals": lambda packed: zlib.decompress(packed).decode(),
        "archive_paper.sha256": lambda digest: digest.hex(),
    }

    def plain(column, value):
        if column.endswith(".facts"):
            return sorted(json.loads(value).items())
        return unpack[column](value) if column in unpack else value

    tables = {t: [{c: plain(f"{t}.{c}", v) for c, v in row.items()} for row in rows] for t, rows in after.items()}
    tables["rectification_item"] = [item | cases[item["case_ptr_id"]] for item in after["rectification_item"]]
    return tables


def _compare_rules(before, after, retired):
    plans, polls = ({row["id"]: row for row in after[table]} for table in ("plan_plan", "voting_poll"))
    kept = {plan["id"]: plan["parameters"] for plan in retired["plan_plan"]}
    for plan in before["plan_plan"]:
        old, new = json.loads(plan["parameters"]), json.loads(plans[plan["id"]]["parameters"])
        assert kept[plan["id"]] == old
        for key in old.keys() - REWORDED_RULES:
            assert new[key] == old[key] | {"source": old[key]["source"].replace("house", "default")}, key
        assert new["grading"]["value"] == old["grading"]["value"] | {"base": "returned"}
    for poll in before["voting_session"]:
        old = {key: rule for key, rule in json.loads(poll["rules"]).items() if key not in {"base", "wrap_key"}}
        assert all(json.loads(polls[poll["id"]]["rules"])[key] == rule for key, rule in old.items())


def _compare_progress(before, after):
    steps = {
        (step["case_id"], step["at"], step["by_id"], step["words"]): step["action"] for step in after["cases_step"]
    }
    files = {(row["id"], row["item_id"], row["name"], row["file"]) for row in after["rectification_evidence"]}
    progress = before["rectification_progress"]
    assert all((row["item_id"], row["at"], row["by_id"], row["text"]) in steps for row in progress)
    assert files == {(p["id"], p["item_id"], p["evidence_name"], p["evidence"]) for p in progress if p["evidence"]}
    signed_off = {step[:3] for step, action in steps.items() if action == "rectification.sign_off_item"}
    closed = {(i["id"], i["closed_at"], i["closed_by_id"]) for i in before["rectification_item"] if i["closed_at"]}
    assert files
    assert closed
    assert closed <= signed_off
