"""Votes. A signed one keeps its book and sheet byte for byte; slips that were printed for a later one become void."""

import hashlib
import json

from django.core.signing import Signer
from django.utils import timezone

from config.format_one.rows import Row, Tables, by_id, grouped, next_id, with_keys

SIGNED = ("certified", "announced", "private")
UNDER_WAY = ("trial", "open", "ended", "closed", "counted")
ACTIONS = {"hold_result": "keep_result_private", "settle_paper_difference": "resolve_paper_difference"}
NOT_ASKED = "升级前的版本不要求登记剩余票的去向"
UPGRADE = "系统升级"
REPRINT = "“%(meeting)s”的投票码和纸质测评票在升级前印制，现已作废。请销毁原件，并在会前重新印制。"
REPRINT_NOTE = """{vote}
  The slips printed for this vote are void now. Destroy them and print new ones before the meeting.
  为这次投票印制的投票码已作废。请销毁原件，并在会前重新印制。"""
ALTERED_NOTE = """{vote}
  The stored ballots do not match the digest that was signed. They are kept; the result cannot be announced again.
  数据库中的测评票与签字确认的摘要不符。测评票已原样保留，结果不能再次宣布。"""


def unfinished(tables: Tables) -> list[str]:
    """A line for each vote whose slips are handed out or whose count is not signed, and for each practice."""
    drawn = {entry["poll_id"] for entry in tables["voting_rollentry"] if entry["issued"] != "nothing"}
    begun = {
        poll["code"]: poll["title"]
        for poll in tables["voting_poll"]
        if poll["state"] in UNDER_WAY or (poll["state"] == "printed" and poll["id"] in drawn)
    }
    lines = []
    for meeting in tables["meeting_meeting"]:
        if meeting["state"] == "cancelled":  # before anybody voted: there is nothing to finish
            begun.pop(meeting["poll_code"], None)
        elif begun.pop(meeting["poll_code"], None) is not None or meeting["practice"]:
            lines.append(_named(tables, meeting))
    return lines + [f"{title} ({code})" for code, title in begun.items()]


def _named(tables: Tables, meeting: Row) -> str:
    congress = by_id(tables["roster_congress"])[by_id(tables["plan_plan"])[meeting["plan_id"]]["congress_id"]]
    what = "practice / 演练" if meeting["practice"] else meeting["poll_code"]
    return f"{congress['name']} {meeting['title']} ({what}): /meetings/{meeting['code']}/run/"


def convert(tables: Tables) -> list[str]:
    """After the plans. Returns what the office must know."""
    for entry in tables["voting_rollentry"]:
        entry["drawn"] = entry.pop("issued") != "nothing"  # slip or paper would identify the few who took paper
    for event in tables["voting_pollevent"]:
        _reword(event)
    plans = by_id(tables["plan_plan"])
    plan_of = {assessment["code"]: plans[assessment["plan_id"]] for assessment in tables["plan_assessment"]}
    questions, ballots = grouped(tables["voting_question"], "poll_id"), grouped(tables["voting_ballot"], "question_id")
    meetings = {meeting["poll_code"]: meeting for meeting in tables["meeting_meeting"]}
    tables["voting_signedbook"], notes = [], []
    for poll in tables["voting_poll"]:
        asked = sorted(questions[poll["id"]], key=lambda question: question["number"])
        plan, meeting = plan_of.get(asked[0]["ref"]), meetings.get(poll["code"])
        _rules_and_figures(tables, poll, plan)
        if poll["state"] in SIGNED:
            text = _book(poll, asked, ballots)
            tables["voting_signedbook"].append({"poll_id": poll["id"], "text_in_row": text})
            for question in asked:
                ballots.pop(question["id"], None)  # the book holds them all
            if _sha256(text) == poll["book_sha256"]:
                digests = f"{poll['book_sha256']} {_sha256(poll['totals'])}"
                poll["signatures"] = {"result": Signer(salt=f"voting.{poll['code']}.result").signature(digests)}
            else:
                notes.append(ALTERED_NOTE.format(vote=f"{poll['title']} ({poll['code']})"))
        elif poll["state"] == "printed" and meeting and meeting["state"] != "cancelled":
            _void_slips(tables, poll)
            _tell_organisers(tables, meeting, plans[meeting["plan_id"]]["congress_id"])
            notes.append(REPRINT_NOTE.format(vote=_named(tables, meeting | {"practice": False})))
    tables["voting_ballot"] = [ballot for rows in ballots.values() for ballot in rows]
    return notes


def _reword(event: Row) -> None:
    event["action"] = ACTIONS.get(event["action"], event["action"].replace("_session", "_poll"))
    facts = event["facts"] = with_keys(event["facts"], {"box_faults": "box_errors", "breaches": "discrepancies"})
    if event["action"] == "print_slips":
        facts["reason"] = ""
    if event["action"] == "update_roll" and "issued" in facts:
        facts["drawn"] = facts.pop("issued") != "nothing"
    if facts.get("was") == "held":
        facts["was"] = "private"


def _rules_and_figures(tables: Tables, poll: Row, plan: Row | None) -> None:
    del poll["paper_key"]  # empty unless the box is open
    rules = {key: value for key, value in poll["rules"].items() if key not in {"base", "wrap_key"}}
    grading = plan["parameters"]["grading"]["value"] if plan else None
    poll["rules"] = rules | {"grading": grading or None, "recused_count": False, "key_cards": False}
    poll["state"] = "private" if poll["state"] == "held" else poll["state"]
    for channel in tables["voting_channelcount"]:
        if channel["poll_id"] == poll["id"] and channel["channel"] == "paper":
            poll["paper_issued"], poll["paper_returned"] = channel["issued"], channel["returned"]
    if poll["state"] in SIGNED:
        poll["printed"] = poll["printed_paper"] + sum(batch["count"] for batch in _valid_batches(tables, poll))
        poll["missing"] = poll["printed"] - poll["issued"] - poll["destroyed"]
        poll["missing_reason"] = NOT_ASKED if poll["missing"] else ""


def _valid_batches(tables: Tables, poll: Row) -> list[Row]:
    batches = (batch for batch in tables["voting_slipbatch"] if batch["poll_id"] == poll["id"])
    return [batch for batch in batches if not batch["trial"] and not batch["voided"]]


def _book(poll: Row, questions: list[Row], ballots: dict[int, list[Row]]) -> str:
    """As format 1 wrote it whenever somebody asked: it stored only the ballots and the digest."""
    head = {"format": "ballot-book/1", "session": poll["code"], "scale": poll["rules"]["grades"]}
    head |= {key: poll[key] for key in ("title", "round", "frozen_sha256")}
    parts = []
    for question in questions:
        rows = _compact(sorted([ballot["tracker"], ballot["grade"]] for ballot in ballots.get(question["id"], ())))
        about = {key: question[key] for key in ("number", "title", "subtitle")} | {"sha256": _sha256(rows)}
        lines = rows[1:-1].replace("],[", "],\n[")
        parts.append(f'{_compact(about)[:-1]},"ballots":[\n{lines}\n]}}')
    return "".join([_compact(head)[:-1], ',"questions":[\n', ",\n".join(parts), "\n]}\n"])


def _compact(content: object) -> str:
    return json.dumps(content, ensure_ascii=False, sort_keys=True, separators=(",", ":"))


def _sha256(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()


def _void_slips(tables: Tables, poll: Row) -> None:
    """Format 1 kept a digest of each slip. Format 2 needs its public key, which only the slip itself could give."""
    events = tables["voting_pollevent"]
    for batch in _valid_batches(tables, poll):
        batch["confirmed"], batch["voided"] = False, True
        event = {"id": next_id(events), "poll_id": poll["id"], "at": timezone.now(), "action": "void_batch"}
        facts = {"batch": batch["id"], "slips": batch["count"]}
        events.append(event | {"name": UPGRADE, "role": "organiser", "facts": facts})
    tables["voting_credential"] = [slip for slip in tables["voting_credential"] if slip["poll_id"] != poll["id"]]
    poll.update(state="prepared", frozen_sha256="", printed_paper=0)


def _tell_organisers(tables: Tables, meeting: Row, congress: int) -> None:
    """Whoever upgrades may not be who holds the meeting."""
    members = (row for row in tables["roster_membership"] if row["congress_id"] == congress and not row["ended_at"])
    notices = tables["core_notice"]
    for user in sorted({member["user_id"] for member in members if member["role"] == "organiser"}):
        notice = {"id": next_id(notices), "congress_id": congress, "user_id": user, "made_at": timezone.now()}
        notice |= {"about": f"reprint:{meeting['poll_code']}", "text": REPRINT, "facts": {"meeting": meeting["title"]}}
        notices.append(notice | {"link": f"/votes/{meeting['poll_code']}/slips/"})
