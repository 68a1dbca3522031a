"""The start that an empty editor offers, and the clearing away of its questions. Pure.

Every sentence is a form of address, a heading of the plan or a verified record. The writer supplies the rest.
"""

from collections.abc import Iterable, Sequence

from documents.facts.report import is_closing
from evaluation.report.from_records import LEFT_OPEN, VerifiedRecord, paragraphs_by_item
from evaluation.report.outline import is_heading_of, numbered
from evaluation.report.questions import QUESTION, question_under, without_questions

CLOSING = "以上报告，请予评议。谢谢大家！"


def started_report(
    *,
    greeting: str,
    opening: str,
    items: Sequence[str],
    deeds: Iterable[VerifiedRecord] = (),
    left_open: Sequence[str] = (),
    you: str = "您",
) -> str:
    """Records that no heading asks about follow the opening."""
    done = paragraphs_by_item(items, deeds)
    parts = [[f"{greeting}：", opening, "".join(done.get("", ()))]]
    if left_open:
        parts.append([LEFT_OPEN, *left_open])
    parts += [
        [numbered(item, items), "".join(done.get(item, ())), question_under(item, you=you)] for item in items
    ] or [[question_under("", you=you)]]
    parts.append([CLOSING])
    return "\n\n".join("\n".join(filter(None, lines)) for lines in parts) + "\n"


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
