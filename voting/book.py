"""The two JSON files of a result, which everybody can check with verify.py. The same ballots give the same bytes.

Ballot book: every (tracker, grade or score) of every line, sorted. Sheet of totals: what the scrutineers signed, with
the SHA-256 of the book.
"""

import hashlib
import json
import re
from dataclasses import asdict
from pathlib import Path
from typing import TYPE_CHECKING, Any

from voting.box.signatures import is_signed
from voting.count.counting import total_of
from voting.count.rules import count, count_from
from voting.count.statement import line_result, subject_results

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence

    from voting.count.counting import ChannelFigures, Discrepancy
    from voting.count.rules import QuestionCount
    from voting.models import Poll, Question, RollEntry

# The content is that of the second release. It wrote /1 like the first, whose files have other keys.
BOOK_FORMAT = "ballot-book/2"
SHEET_FORMAT = "totals/2"
FORMATS_WITH_SUBJECTS = ("ballot-book/3", "totals/3")  # of every ballot but one grade a subject without ranks
FORMATS_WITH_VETO = ("ballot-book/4", "totals/4")
FORMATS_BY_MOST_VOTES = ("ballot-book/5", "totals/5")  # as 2, with the rule that gives the grade with most votes
EARLIER_FORMATS = ("ballot-book/1", "totals/1")
RULES = ("blank_is", "void_scope", "k", "members", "recused_count", "grading", "ballot")  # that decide the result
IN_VERIFIER = ("rules", "scoring", "kinds", "outcomes", "statement", "joint")  # each imports only those before it
_OWN_IMPORT = re.compile(r"^from voting\.count\.\w+ import (?:\([^)]*\)|.*)\n", re.MULTILINE)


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
        "roll": list(_roll_at_printing(poll)),
    }
    return sha256(canonical_json(facts).encode())


def _roll_at_printing(poll: Poll) -> Iterator[list[object]]:
    """Each later admission has a signature of its own, so the digest on the zero report stays true."""
    for entry in poll.roll.order_by("order"):
        if not _is_signed_as(poll, "admitted", entry):
            yield [*_identity(entry), entry.may_vote and not _is_signed_as(poll, "entitled", entry)]


def _identity(entry: RollEntry) -> list[object]:
    return [entry.order, entry.name, entry.kind, entry.group, entry.ref]


def admission_text(entry: RollEntry) -> str:
    return canonical_json([*_identity(entry), entry.may_vote])


def _is_signed_as(poll: Poll, how: str, entry: RollEntry) -> bool:
    name = f"{how} {entry.order}"
    return name in poll.signatures and is_signed(poll, name, admission_text(entry))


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
    if not poll.vote_rules.ballot.is_plain:
        return FORMATS_WITH_VETO if poll.vote_rules.ballot.veto else FORMATS_WITH_SUBJECTS
    if poll.vote_rules.grading and poll.vote_rules.grading.by_most_votes:
        return FORMATS_BY_MOST_VOTES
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
        "rules": {key: rules[key] for key in RULES if key in rules},
        "due": poll.due,
        "present": poll.present,
        "printed": {**asdict(poll.printed_figures), "reason": poll.missing_reason},
    }


def _question_result(vote: Mapping[str, Any], question: Question, counted: QuestionCount) -> dict[str, Any]:
    return line_result(vote, question.number - 1, counted, question.recused, question.recused_absent)


def _subjects(vote: Mapping[str, Any], questions: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    return {"subjects": subject_results(vote, questions)} if "ballot" in vote["rules"] else {}


def verifier() -> bytes:
    """verify.py as one file that needs only Python: the modules that it imports stand in place of its imports."""
    folder = Path(__file__).parent
    files = [folder / "verify.py", *(folder / "count" / f"{name}.py" for name in IN_VERIFIER)]
    program, *modules = (file.read_text(encoding="utf-8") for file in files)
    head, *_between, rest = _OWN_IMPORT.split(program)
    return "\n".join([head, *(_OWN_IMPORT.sub("", module) for module in modules), rest]).encode()


def book_facts(poll: Poll, ballots: Mapping[int, Sequence[tuple[str, int]]]) -> dict[str, Any]:
    """`ballots`: sorted (tracker, grade) by question number. A grade is a score or an index in the scale,
    -1 弃权 or -2 无效.
    """
    vote, rules = _vote_facts(poll), poll.vote_rules
    questions = []
    for question in poll.questions.order_by("number"):
        rows = ballots.get(question.number, ())
        body = [[tracker, grade] for tracker, grade in rows]
        counted = count((grade for _tracker, grade in rows), rules.codes_on_line(question.number))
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
    head = {"format": _formats(poll)[0], **vote, "frozen_sha256": poll.frozen_sha256}
    return {**head, **_subjects(vote, questions), "questions": questions}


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
    lines = [
        {"number": q.number, "title": q.title, "ref": q.ref, **_question_result(vote, q, questions[q.number])}
        for q in poll.questions.order_by("number")
    ]
    return {
        "format": _formats(poll)[1],
        **vote,
        "channels": [asdict(channel) for channel in channels],
        "total": asdict(total_of(channels)),
        "questions": lines,
        **_subjects(vote, lines),
        "discrepancies": [asdict(discrepancy) for discrepancy in discrepancies],
        "book_sha256": poll.book_sha256,
        "signed_by": list(signed_by),
    }


def count_grouped(
    grouped: Iterable[tuple[int, int, int]], scale: int | Callable[[int], int]
) -> dict[int, QuestionCount]:
    """From (question number, grade, ballots) as the database groups them. `scale`: grades, or those of a number."""
    tally: dict[int, dict[int, int]] = {}
    for number, grade, ballots in grouped:
        tally.setdefault(number, {})[grade] = ballots
    return {
        number: count_from(by_grade, scale(number) if callable(scale) else scale) for number, by_grade in tally.items()
    }
