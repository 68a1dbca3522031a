"""Plans with their rules, the lists of meetings, and the processes of years that are over."""

import re
from typing import Any
from zoneinfo import ZoneInfo

from config.format_one.rows import Row, Tables, by_id, grouped

SHANGHAI = ZoneInfo("Asia/Shanghai")
OPTIONAL_STAGES = ("opinions", "feedback", "rectification")
RETENTION = {
    "index": 0, "plan": 0, "notice": 10, "report": 30, "opinion": 10, "result": 0,
    "ballot": 10, "ballot_book": 0, "feedback": 30, "rectification": 30, "upward": 0,
}  # fmt: skip
RETAINED = {"plan": "plan", "report": "report", "ballot": "ballot", "book": "ballot_book"}
# format 1 let them, and reviewers are named already
PEERS_REVIEW = {"value": True, "source": "default", "basis": "沿用升级前的做法"}
LISTS = {
    "standing": ("member_id", "roster_standingmember"),
    "voter": ("voter_id", "roster_voterrep"),
    "deputy": ("deputy_id", "roster_deputy"),
}
CYCLE = "workflows/flows.cycle.CycleFlow"
STEPS = {"reports": ("drafting", "review"), "prepared": ("heard",), "outcomes": ("feedback", "is_rectified")}


def convert(tables: Tables) -> None:
    _plans(tables)
    _reports_upward(tables)
    _reporting_years(tables)
    _meetings(tables)
    _processes(tables)
    for opinion in tables["opinion_opinion"]:
        if opinion["state"] == "held":
            opinion["state"] = "quarantined"


def _plans(tables: Tables) -> None:
    sealed = {bundle["plan_id"] for bundle in tables["archive_bundle"]}
    for plan in tables["plan_plan"]:
        plan["parameters"] = parameters(plan["parameters"])
        if plan["state"] != "draft":
            plan["parameters"]["peers_review"] = PEERS_REVIEW
        if plan["state"] == "running" and plan["id"] in sealed:
            plan["state"] = "sealed"
    for amendment in tables["plan_amendment"]:
        for side in ("before", "after"):
            if "parameters" in amendment[side]:
                amendment[side] = amendment[side] | {"parameters": parameters(amendment[side]["parameters"])}


def parameters(old: Row) -> Row:
    """All of a plan, or the few of an amendment. An amendment has None where the plan lacked the rule."""
    new = {}
    for key, entry in old.items():
        source = "default" if entry and entry["source"] == "house" else entry and entry["source"]
        new["reviewed_by" if key == "told_by" else key] = entry and entry | {
            "value": _value(key, entry["value"]),
            "source": source,
        }
    if "consequence" in new:  # now a part of how results are used
        consequence, use = new.pop("consequence"), new.get("use_of_result")
        if "evaluators" not in new or (consequence and consequence["value"]):
            words = "；".join(part["value"] for part in (use, consequence) if part and part["value"])
            new["use_of_result"] = consequence and consequence | {"value": words}
    return new


def _value(key: str, value: Any) -> Any:
    match key, value:
        case "grading" | "quorum", {"base": "ballots", **rule}:
            return {"base": "returned", **rule}
        case "told_by", _:
            return "group_leader" if value == "group_leader" else "office"
        case "stages", list(stages):
            return [stage for stage in stages if stage in OPTIONAL_STAGES]
        case "retention", dict(periods):
            return RETENTION | {RETAINED[kind]: _years(words) for kind, words in periods.items() if kind in RETAINED}
    return value


def _years(words: str) -> int:
    """0 is for ever: what cannot be read as years is never offered for destruction."""
    years = re.fullmatch(r"\s*(\d{1,3})\s*年?\s*", words)
    return int(years[1]) if years else 0


def actors(tables: Tables) -> dict[tuple[int, int, str], int]:
    """The membership behind an event of the log, by its congress, user and role."""
    return {(row["congress_id"], row["user_id"], row["role"]): row["id"] for row in tables["roster_membership"]}


def _reports_upward(tables: Tables) -> None:
    """Format 1 had only the event of the log; the plan says to whom."""
    plans, congresses, members = by_id(tables["plan_plan"]), by_id(tables["roster_congress"]), actors(tables)
    events = (event for event in tables["core_auditevent"] if event["action"] == "archive.report_upward")
    tables["archive_upwardreport"] = []
    for number, (pk, (event, *_again)) in enumerate(grouped(events, "target_id").items(), start=1):
        body = "主席团" if plans[pk]["parameters"]["report_to"]["value"] == "presidium" else "常委会"
        report = {
            "id": number,
            "plan_id": pk,
            "addressee": congresses[plans[pk]["congress_id"]]["name"].removesuffix("常委会") + body,
            "reported_on": event["at"].astimezone(SHANGHAI).date(),
            "at": event["at"],
            "by_id": members[event["congress_id"], event["user_id"], event["role"]],
        }
        tables["archive_upwardreport"].append(report)


def _reporting_years(tables: Tables) -> None:
    """A deputy reports once a year. Where format 1 had two plans for one, the first holds the year."""
    plans, taken = by_id(tables["plan_plan"]), set()
    for assessment in tables["plan_assessment"]:
        plan = plans[assessment["plan_id"]]
        year = assessment["mandate_id"], plan["year"]
        if (
            plan["state"] not in {"draft", "cancelled"}
            and assessment["participation"] == "active"
            and year not in taken
        ):
            assessment["reports_in"] = plan["year"]
            taken.add(year)


def _meetings(tables: Tables) -> None:
    for meeting in tables["meeting_meeting"]:
        del meeting["practice"]  # none is under way
    listed = {table: by_id(tables[table]) for _column, table in LISTS.values()}
    for attendee in tables["meeting_attendee"]:
        attendee["staff"] = attendee.pop("kind") == "staff" and not attendee["votes"]
        origin, _, number = attendee.pop("origin").partition(":")
        if origin in LISTS and int(number) in listed[LISTS[origin][1]]:
            attendee[LISTS[origin][0]] = int(number)


def _processes(tables: Tables) -> None:
    """A year that is over keeps the steps of its flowchart. One under way gets a new process after migrating."""
    over = {plan["id"]: plan for plan in tables["plan_plan"] if plan["state"] in {"finished", "cancelled"}}
    cycles = (process for process in tables["viewflow_process"] if process["flow_class"] == CYCLE)
    kept = by_id(process for process in cycles if process["seed_object_id"] in over)
    tasks: list[Row] = []
    for task in tables["viewflow_task"]:
        if process := kept.get(task["process_id"]):
            step = task["flow_task"].rpartition(".")[2]
            steps = STEPS.get(step, (step,))
            if (
                step == "outcomes"
                and "rectification" in over[process["seed_object_id"]]["parameters"]["stages"]["value"]
            ):
                steps += ("rectification",)
            tasks += [task | {"flow_task": f"{CYCLE}.{name}"} for name in steps]
    tables["viewflow_process"] = list(kept.values())
    tables["viewflow_task"] = [task | {"id": number} for number, task in enumerate(tasks, start=1)]
