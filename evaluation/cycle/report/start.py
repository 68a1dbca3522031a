"""The start that an empty editor offers, and the clearing away of its questions. Pure.

Every sentence is a form of address, a heading of the plan or a verified record. The writer supplies the rest.
"""

from collections.abc import Iterable, Mapping, Sequence

from documents.facts.report import is_closing
from documents.wordcount import count
from documents.wordcount.speech import estimate
from evaluation.cycle.report.from_records import EXAMPLES, LEFT_OPEN, VerifiedRecord, paragraphs_by_item
from evaluation.cycle.report.outline import is_heading_of, numbered, without_headings
from evaluation.cycle.report.questions import QUESTION, question_under, without_questions

CLOSING = "以上报告，请予评议。谢谢大家！"


def started_report(
    *,
    greeting: str,
    opening: str,
    items: Sequence[str],
    deeds: Iterable[VerifiedRecord] = (),
    left_open: Sequence[str] = (),
    you: str = "您",
    word_minimum: int = 0,
    word_limit: int = 0,
    minutes_limit: int = 0,
) -> str:
    """Records that no heading asks about follow the opening.

    Half of each limit is left to the writer: records are told with fewer examples, then as totals, then not at all.
    """

    def with_sentences(done: Mapping[str, Sequence[str]]) -> str:
        parts = [[f"{greeting}：", opening, "".join(done.get("", ()))]]
        if left_open:
            parts.append([LEFT_OPEN, *left_open])
        parts += [
            [numbered(item, items), "".join(done.get(item, ())), question_under(item, you=you)] for item in items
        ] or [[question_under("", you=you)]]
        parts.append([CLOSING])
        return "\n\n".join("\n".join(filter(None, lines)) for lines in parts) + "\n"

    def leaves_half(text: str) -> bool:
        spoken = without_questions(text)
        whole, body = count(spoken), count(without_headings(spoken, items))
        used = ((body.words_high, word_minimum), (whole.words_high, word_limit), (estimate(whole).high, minutes_limit))
        return all(amount <= limit / 2 for amount, limit in used if limit)

    records = list(deeds)
    texts = (with_sentences(paragraphs_by_item(items, records, examples)) for examples in range(EXAMPLES, -1, -1))
    return next(filter(leaves_half, texts), with_sentences({}))


def without_answered(text: str, items: Sequence[str]) -> str:
    """Remove each question that has words beside it, or below it before the next heading."""
    lines, kept = text.split("\n"), []
    for at, line in enumerate(lines):
        below = next((later for later in lines[at + 1 :] if later.strip()), "")
        rest = without_questions(line)
        if rest != line and rest.strip():
            kept.append(rest)
        elif rest == line or not _is_answer(below, items):
            kept.append(line)
    return "\n".join(kept)


def _is_answer(line: str, items: Sequence[str]) -> bool:
    is_frame = is_closing(line) or QUESTION.match(line.strip()) or any(is_heading_of(line, item) for item in items)
    return bool(line) and not is_frame
