"""The count, the ballot book, the sheet of totals and the remarks, each as far as it may be seen."""

import json
from collections import Counter, defaultdict
from dataclasses import astuple, dataclass
from typing import TYPE_CHECKING, Any

from django.db.models import Count, Sum
from django.utils.translation import gettext as _

from voting import book
from voting.count.counting import ChannelFigures, Discrepancy, excess_choices, reconcile, total_of
from voting.count.outcomes import is_thin
from voting.count.rules import Base, GradingRule, QuestionCount
from voting.count.rules import grade as grade_of
from voting.count.statement import spec_of, stated_counts, stated_outcomes
from voting.errors import NotPublished
from voting.line_words import count_figures, count_headings, line_titles
from voting.models.ballot import Ballot, Remark, SignedBook
from voting.specs import CertifiedTally, QuestionTally, SubjectTally
from voting.states import SIGNED, State
from voting.verify import is_of_first_release

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence

    from voting.models import Poll
    from voting.specs import VoteRules

OPENED = (State.CLOSED, State.COUNTED, *SIGNED)
Ballots = list[tuple[int, str, int]]
"""Number of the question, tracker and grade of each opened ballot."""
QuestionLine = tuple[str, list[tuple[str, int | str]]]
"""Title of a question, and how many marks were given by heading (grades, abstentions, invalid)."""


@dataclass(frozen=True, slots=True)
class Tallied:
    """A count of the opened ballots; `questions` by number."""

    questions: dict[int, QuestionCount]
    channels: tuple[ChannelFigures, ...]
    discrepancies: tuple[Discrepancy, ...]


def opened_ballots(poll: Poll) -> Ballots:
    """Whoever signs reads them once: a database that was tampered with may answer differently each time."""
    return list(Ballot.objects.filter(question__poll=poll).values_list("question__number", "tracker", "grade"))


def tally(poll: Poll, ballots: Ballots | None = None) -> Tallied:
    """Count now. Before certification only those who count and certify may see this."""
    rules = poll.vote_rules
    numbers = poll.questions.values_list("number", flat=True)
    counts = {number: QuestionCount((0,) * rules.codes_on_line(number), 0, 0) for number in numbers}
    counts |= book.count_grouped(_grouped(poll, ballots), rules.codes_on_line)
    channels = tuple(ChannelFigures(c.channel, c.issued, c.returned, c.valid, c.invalid) for c in poll.channels.all())
    discrepancies = reconcile(
        due=poll.due,
        present=poll.present,
        channels=channels,
        questions=counts,
        printed=poll.printed_figures,
        box_errors=poll.box_errors,
        k=rules.k,
    )
    in_favour = sum(counted.grades[0] for counted in counts.values())
    discrepancies += excess_choices(rules.ballot, in_favour, total_of(channels).valid)
    return Tallied(counts, channels, tuple(discrepancies))


def _signed_book(poll: Poll) -> SignedBook | None:
    """None before certification, whatever somebody has written to the database."""
    return SignedBook.objects.filter(poll=poll).first() if poll.state in SIGNED else None


def _grouped(poll: Poll, ballots: Ballots | None) -> Iterable[tuple[int, int, int]]:
    """How often each question got each mark: question number, mark, ballots."""
    if signed := _signed_book(poll):
        questions = json.loads(signed.text)["questions"]
        ballots = [(one["number"], tracker, mark) for one in questions for tracker, mark in one["ballots"]]
    if ballots is not None:
        marks = Counter((number, mark) for number, _tracker, mark in ballots)
        return [(*marked, count) for marked, count in marks.items()]
    return (
        Ballot.objects.filter(question__poll=poll)
        .values_list("question__number", "grade")
        .annotate(n=Count("tracker"))
        .order_by("question__number", "grade")
    )


def lines_to_confirm(poll: Poll) -> list[QuestionLine]:
    """The counts that two scrutineers compare before they certify."""
    counts, rules = tally(poll).questions, poll.vote_rules
    headings = [*count_headings(rules), _("Abstentions"), _("Invalid")]
    lines = [
        (title, list(zip(headings, _shown(rules, counts[number]), strict=True)))
        for number, title in enumerate(line_titles(poll), start=1)
    ]
    size = len(rules.ballot.line_names)
    return lines[size - 1 :: size] if rules.ballot.is_scored else lines  # the totals decide


def _shown(rules: VoteRules, counted: QuestionCount) -> tuple[int | str, ...]:
    """Of a line with too few marks, only how many ballots gave one or none."""
    figures = count_figures(rules, counted)
    if not (rules.ballot.has_score and 0 < sum(counted.grades) < rules.k):
        return figures
    marks = (figures[0], "—") if rules.ballot.is_scored else ("—",) * len(counted.grades)
    return (*marks, *figures[-2:])


def has_thin_line(poll: Poll) -> bool:
    """Whether the signed book gives a mean of fewer people than the minimum. Only scrutineers may then read it."""
    rules = poll.vote_rules
    subjects = certified_tally(poll).subjects if rules.ballot.has_score and poll.state in SIGNED else ()
    return any(is_thin(rules.ballot, subject.outcome.count, rules.k) for subject in subjects)


def build_book(poll: Poll, ballots: Ballots | None = None) -> bytes:
    """The ballot book of these ballots, or of those in the database."""
    rows: dict[int, list[tuple[str, int]]] = defaultdict(list)
    for number, tracker, grade in opened_ballots(poll) if ballots is None else ballots:
        rows[number].append((tracker, grade))
    # sorted here: the order of the database depends on its collation
    return book.book_text(book.book_facts(poll, {number: sorted(pairs) for number, pairs in rows.items()}))


def opened_digest(poll: Poll, ballots: Ballots) -> str:
    """SHA-256 of all opened ballots and of the figures that were fixed with them."""
    facts = (
        (poll.due, poll.present, poll.box_errors, astuple(poll.printed_figures), poll.missing_reason),
        sorted(poll.channels.values_list("channel", "issued", "returned", "valid", "invalid")),
        sorted(poll.questions.values_list("number", "recused_absent")),
        sorted(ballots),
    )
    return book.sha256(repr(facts).encode())


def build_sheet(poll: Poll, counted: Tallied, signed_by: Sequence[str] = ()) -> str:
    """The sheet of totals for this count."""
    facts = book.sheet_facts(
        poll,
        questions=counted.questions,
        channels=counted.channels,
        discrepancies=counted.discrepancies,
        signed_by=signed_by,
    )
    return book.sheet_text(facts).decode()


def book_bytes(poll: Poll) -> bytes:
    """ballot-book-*.json: the signed text, or before certification the current one.

    After the announcement everybody may read it, before that only scrutineers and presidium.
    """
    signed = _signed_book(poll)
    return signed.text.encode() if signed else build_book(poll)


def totals_bytes(poll: Poll) -> bytes:
    """totals-*.json: the sheet of the last count, with signatures once it is certified."""
    return str(poll.totals).encode()


def book_name(poll: Poll) -> str:
    return f"ballot-book-{poll.code}-{poll.round}.json"


def totals_name(poll: Poll) -> str:
    return f"totals-{poll.code}-{poll.round}.json"


def certified_tally(poll: Poll) -> CertifiedTally:
    """The signed result. Raises NotPublished before certification and for a void round."""
    if poll.state not in SIGNED:
        raise NotPublished
    sheet = json.loads(poll.totals)
    if is_of_first_release(sheet):
        sheet = _completed(sheet, poll.vote_rules.grading)
    spec, lines = spec_of(sheet), sheet["questions"]
    subjects = zip(lines[:: len(spec.line_names)], stated_outcomes(sheet, lines), strict=True)
    return CertifiedTally(
        code=poll.code,
        title=poll.title,
        round=poll.round,
        scale=tuple(sheet["scale"]),
        questions=tuple(map(_question_tally, lines, stated_counts(spec, lines), strict=True)),
        due=sheet["due"],
        present=sheet["present"],
        channels=tuple(ChannelFigures(**channel) for channel in sheet["channels"]),
        total=ChannelFigures(**sheet["total"]),
        book_sha256=sheet["book_sha256"],
        signed_by=tuple(sheet["signed_by"]),
        ballot=spec,
        subjects=tuple(
            SubjectTally(number, line["title"], line["ref"], outcome)
            for number, (line, outcome) in enumerate(subjects, start=1)
        ),
        paper_moved=poll.paper_moved,
    )


def _completed(sheet: dict[str, Any], rule: GradingRule | None) -> dict[str, Any]:
    """A sheet of the first release, with the bases and grades that it worked out from the plan afterwards."""
    total, questions = sheet["together"], []
    for row in sheet["questions"]:
        bases: dict[Base, int] = {"returned": total["returned"], "valid": total["valid"], "marks": sum(row["grades"])}
        bases |= {"present": sheet["present"], "due": sheet["due"], "members": sheet["due"]}
        given = grade_of(dict(zip(sheet["scale"], row["grades"], strict=True)), bases, rule).grade if rule else ""
        questions.append(row | {"bases": bases, "base": bases[rule.base if rule else "returned"], "grade": given})
    return sheet | {"total": total, "questions": questions}


def _question_tally(row: dict[str, Any], counted: QuestionCount) -> QuestionTally:
    stated: dict[str, Any] = {"bases": {}, "base": sum(counted.grades), "grade": "", **row}  # scores state none
    names = ("number", "title", "ref", "abstain", "invalid", "bases", "base", "grade")
    return QuestionTally(grades=counted.grades, **{name: stated[name] for name in names})


def published_book(poll: Poll) -> dict[str, Any]:
    """The whole ballot book. Raises NotPublished unless the result is announced, and for one with a thin line."""
    if poll.state != State.ANNOUNCED or has_thin_line(poll):
        raise NotPublished
    facts: dict[str, Any] = json.loads(book_bytes(poll))
    return facts


def counted_trackers(poll: Poll) -> list[str]:
    """All trackers without question or grade: they prove only that a ballot was counted.

    Raises NotPublished before certification: a paper ballot could still be added, and the difference between two lists
    would show which trackers belong to it.
    """
    if poll.state not in SIGNED:
        raise NotPublished
    questions = json.loads(book_bytes(poll))["questions"]
    return sorted(tracker for question in questions for tracker, _grade in question["ballots"])


def remarks(poll: Poll) -> dict[int, list[str]]:
    """Remarks by the number of their subject, in random order (of their keys).

    Raises NotPublished before closing, and for fewer than k ballots.
    """
    returned = poll.channels.aggregate(total=Sum("returned"))["total"] or 0
    if poll.state not in OPENED or returned < poll.vote_rules.k:
        raise NotPublished
    texts: dict[int, list[str]] = defaultdict(list)
    rows = Remark.objects.filter(question__poll=poll).order_by("key")
    lines = len(poll.vote_rules.ballot.line_names)
    for number, text in rows.values_list("question__number", "text"):
        texts[(number - 1) // lines + 1].append(text)
    return dict(texts)
