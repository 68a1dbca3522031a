"""A rectification item becomes a case; its progress and its events in the log become the steps of that case."""

from django.utils.text import Truncator

from config.format_one.rows import Row, Tables, by_id, grouped
from config.format_one.years import actors

BY_STATE_AFTER = {
    "": "rectification.report_progress",
    "handed_in": "rectification.hand_in_item",
    "returned": "rectification.return_item",
    "closed": "rectification.sign_off_item",
    "under_way": "rectification.reopen_item",
}
PLANNED = "rectification.plan_item"
ONLY_LOGGED = (PLANNED, "rectification.escalate_item", "rectification.carry_over_item")


def convert(tables: Tables) -> None:
    progress = tables.pop("rectification_progress")
    tables["cases_step"] = _steps(tables, progress)
    tables["rectification_evidence"] = [
        # the same number: it stands in the address of the file
        {"id": p["id"], "item_id": p["item_id"], "name": p["evidence_name"], "file": p["evidence"], "sent_at": p["at"]}
        for p in progress
        if p["evidence"]
    ]
    plans, assessments = by_id(tables["plan_plan"]), by_id(tables["plan_assessment"])
    tables["cases_case"] = []
    for item in tables["rectification_item"]:
        case = {column: item.pop(column) for column in ("id", "code", "made_at")}
        case["congress_id"] = plans[assessments[item["assessment_id"]]["plan_id"]]["congress_id"]
        case["title"] = Truncator(item["problem"]).chars(60, truncate="…")
        tables["cases_case"].append(case)
        item["case_ptr_id"] = case["id"]
        del item["closed_at"], item["closed_by_id"]  # the step that signed it off says both


def _steps(tables: Tables, progress: list[Row]) -> list[Row]:
    members, items = actors(tables), by_id(tables["rectification_item"])
    logged = [
        {
            "case_id": event["target_id"],
            "at": event["at"],
            "by_id": members[event["congress_id"], event["user_id"], event["role"]],
            "action": event["action"],
            "due_on": event["facts"].get("due_on"),
        }
        for event in tables["core_auditevent"]
        if event["action"] in ONLY_LOGGED and event["target_id"] in items
    ]
    for pk, plannings in grouped((step for step in logged if step["action"] == PLANNED), "case_id").items():
        plannings[-1]["words"] = items[pk]["measure"]  # earlier measures were overwritten
    written = [
        {
            "case_id": row["item_id"],
            "at": row["at"],
            "by_id": row["by_id"],
            "action": BY_STATE_AFTER[row["state_after"]],
            "words": row["text"],
        }
        for row in progress
    ]
    steps = sorted(logged + written, key=lambda step: step["at"])
    return [step | {"id": number} for number, step in enumerate(steps, start=1)]
