"""The two JSON files of a result, which everybody can check with verify.py. The same ballots give the same bytes.

Ballot book: every (tracker, grade) of every question, sorted. Sheet of totals: what the scrutineers signed, with the
SHA-256 of the book.
"""

from __future__ import annotations

import hashlib
import json
import re
from dataclasses import asdict
from pathlib import Path
from typing import TYPE_CHECKING, Any

from voting.counting import total_of
from voting.rules import count, count_from, result_facts
from voting.signatures import is_signed

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence

    from voting.counting import ChannelFigures, Discrepancy
    from voting.models import Poll, Question
    from voting.rules import QuestionCount

# The content is that of the second release. It wrote /1 like the first, whose files have other keys.
BOOK_FORMAT = "ballot-book/2"
SHEET_FORMAT = "totals/2"
EARLIER_FORMATS = ("ballot-book/1", "totals/1")
RULES = ("blank_is", "void_scope", "k", "members", "recused_count", "grading")  # that decide the result


def canonical_json(facts: object) -> str:
    """One text for one content: sorted keys, no spaces."""
    return json.dumps(facts, ensure_ascii=False, sort_keys=True, separators=(",", ":"))


def frozen_digest(poll: Poll, questions: Iterable[Question] | None = None) -> str:
    """SHA-256 of what printing freezes: title, round, rules, questions and the list of people, without attendance."""
    if questions is None:
        questions = poll.questions.order_by("number")
    facts = {
        "title": poll.title,
        "round": poll.round,
        "rules": poll.rules,
        "questions": [[q.number, q.title, q.subtitle, q.ref, q.recused, q.recused_ref] for q in questions],
        "roll": [[p.order, p.name, p.kind, p.group, p.ref, p.may_vote] for p in poll.roll.order_by("order")],
    }
    return sha256(canonical_json(facts).encode())


def is_frozen(poll: Poll, questions: Iterable[Question] | None = None) -> bool:
    """Whether all that is as it was at printing. `questions`: those that the caller has read and will use."""
    digest = frozen_digest(poll, questions)
    return digest == poll.frozen_sha256 and is_signed(poll, "frozen", digest)


def sheet_text(facts: Mapping[str, Any]) -> bytes:
    """The sheet as indented JSON."""
    return (json.dumps(facts, ensure_ascii=False, indent=1, sort_keys=True) + "\n").encode()


def book_text(facts: Mapping[str, Any]) -> bytes:
    """The book as JSON with one line a ballot. Indenting a million rows would take much longer."""
    head = {key: value for key, value in facts.items() if key != "questions"}
    parts = [_opened(head), ',"questions":[\n', ",\n".join(_question_text(q) for q in facts["questions"]), "\n]}\n"]
    return "".join(parts).encode()


def _question_text(question: Mapping[str, Any]) -> str:
    head = {key: value for key, value in question.items() if key != "ballots"}
    rows = canonical_json(question["ballots"])[1:-1].replace("],[", "],\n[")  # no titles in here that could contain ],[
    return f'{_opened(head)},"ballots":[\n{rows}\n]}}'


def _opened(facts: Mapping[str, Any]) -> str:
    return canonical_json(facts)[:-1]


def sha256(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()


def _formats(poll: Poll) -> tuple[str, str]:
    """Of book and sheet. A count from before an upgrade is certified as it was counted: its digest may be on paper."""
    counted_earlier = poll.totals and f'"format": "{EARLIER_FORMATS[1]}"' in poll.totals
    return EARLIER_FORMATS if counted_earlier else (BOOK_FORMAT, SHEET_FORMAT)


def _vote_facts(poll: Poll) -> dict[str, Any]:
    """What both files say about the vote: together with the ballots it determines the result."""
    rules = poll.vote_rules.as_facts()
    return {
        "poll": poll.code,
        "title": poll.title,
        "round": poll.round,
        "scale": rules["grades"],
        "rules": {key: rules[key] for key in RULES},
        "due": poll.due,
        "present": poll.present,
        "printed": {**asdict(poll.printed_figures), "reason": poll.missing_reason},
    }


def _question_result(vote: Mapping[str, Any], question: Question, counted: QuestionCount) -> dict[str, Any]:
    return result_facts(vote, question.recused, counted, recused_absent=question.recused_absent)


def verifier() -> bytes:
    """verify.py as one file that needs only Python: rules.py replaces its import."""
    folder = Path(__file__).parent
    program, rules = ((folder / name).read_text(encoding="utf-8") for name in ("verify.py", "rules.py"))
    return re.sub(r"^from voting\.rules import .*$", lambda _line: rules, program, flags=re.MULTILINE).encode()


def book_facts(poll: Poll, ballots: Mapping[int, Sequence[tuple[str, int]]]) -> dict[str, Any]:
    """`ballots`: sorted (tracker, grade) by question number. A grade is an index in the scale, -1 弃权 or -2 无效."""
    vote = _vote_facts(poll)
    questions = []
    for question in poll.questions.order_by("number"):
        rows = ballots.get(question.number, ())
        body = [[tracker, grade] for tracker, grade in rows]
        counted = count((grade for _tracker, grade in rows), len(vote["scale"]))
        questions.append(
            {
                "number": question.number,
                "title": question.title,
                "subtitle": question.subtitle,
                **_question_result(vote, question, counted),
                "ballots": body,
                "sha256": sha256(json.dumps(body, separators=(",", ":")).encode()),
            }
        )
    return {"format": _formats(poll)[0], **vote, "frozen_sha256": poll.frozen_sha256, "questions": questions}


def sheet_facts(
    poll: Poll,
    *,
    questions: Mapping[int, QuestionCount],
    channels: Sequence[ChannelFigures],
    discrepancies: Sequence[Discrepancy],
    signed_by: Sequence[str],
) -> dict[str, Any]:
    """`questions`: counts by question number."""
    vote = _vote_facts(poll)
    return {
        "format": _formats(poll)[1],
        **vote,
        "channels": [asdict(channel) for channel in channels],
        "total": asdict(total_of(channels)),
        "questions": [
            {"number": q.number, "title": q.title, "ref": q.ref, **_question_result(vote, q, questions[q.number])}
            for q in poll.questions.order_by("number")
        ],
        "discrepancies": [asdict(discrepancy) for discrepancy in discrepancies],
        "book_sha256": poll.book_sha256,
        "signed_by": list(signed_by),
    }


def count_grouped(grouped: Iterable[tuple[int, int, int]], scale: int) -> dict[int, QuestionCount]:
    """From (question number, grade, ballots) as the database groups them."""
    tally: dict[int, dict[int, int]] = {}
    for number, grade, ballots in grouped:
        tally.setdefault(number, {})[grade] = ballots
    return {number: count_from(by_grade, scale) for number, by_grade in tally.items()}
