"""What became of the problems that were raised."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from operator import attrgetter
from typing import TYPE_CHECKING

from documents.statements.count import day_words
from documents.statements.feedback import REFERRED

if TYPE_CHECKING:
    from documents.facts import RectifyReport, Round
    from documents.facts.upward import EarlierMeasures, MeasureRow, OpenRow

ITEM_RETURNED = "申请销号后被退回"
ITEM_UPHELD = "经核实维持销号"


@dataclass(frozen=True, kw_only=True, slots=True)
class ProblemCounts:
    """Each problem is in exactly one of these. `upheld` is a part of `disputed`; what is `merged` counts no more."""

    solved: int = 0
    disputed: int = 0  # signed off, but a voter says that it is not solved
    upheld: int = 0  # the office has checked again and keeps the sign-off
    merged: int = 0
    not_taken_up: int = 0
    carried: int = 0
    ended: int = 0
    undecided: int = 0
    still_open: int = 0
    referred: int = 0  # to another body; only totals have these, because a subject's own figures would tell of them
    measured: int = 0  # open, and told apart only where all have their measure in a plan that asks no more

    @property
    def raised(self) -> int:
        return int(sum(_numbers(self))) - self.upheld - self.merged


_numbers = attrgetter(*ProblemCounts.__dataclass_fields__)  # `astuple` would copy each


def total_of(counts: Iterable[ProblemCounts]) -> ProblemCounts:
    columns = zip(*map(_numbers, counts), strict=True)
    return ProblemCounts(**dict(zip(ProblemCounts.__dataclass_fields__, map(sum, columns), strict=False)))


def problems_accounted(
    counts: ProblemCounts,
    *,
    still_open: Iterable[OpenRow] = (),
    has_list: bool = True,
    self_found: int = 0,
    measures_due: date | None = None,
    brought: int = 0,
    reopened: int = 0,
    overdue: int = 0,
) -> str:
    """One sentence whose figures add up; none if nothing was raised.

    `still_open`: who has the open ones.
    `has_list`: the plan keeps rectification lists here, so that a decision is expected.
    `self_found`: those that nobody else raised. `measures_due`: the last deadline of those that only need a measure.
    `brought`: those that an earlier year left open. `reopened`: those that were resumed on a voter's word.
    `overdue`: open ones whose deadline has passed; `measures_due` is that of the others.
    """
    if not counts.raised:
        return ""
    if counts.referred == counts.raised:
        return f"评议中共提出问题{counts.raised}项，{'均' * (counts.raised > 1)}已{REFERRED}。"
    listed = counts.raised - counts.referred
    referred = f"，其中{counts.referred}项{REFERRED}" * bool(counts.referred)
    rest = f"其余{listed}项" * bool(counts.referred)
    if counts.undecided == listed:
        return f"评议中共提出问题{counts.raised}项{referred}{f'，{rest}尚未明确处理意见' * has_list}。"
    whole = f"共梳理问题{counts.raised}项"
    whole += f"（含往年转入{brought}项）" * bool(brought)
    if counts.measured == listed:
        own = f"，{'其中' * (not referred)}自查{self_found}项" if self_found else ""
        rest = f"列入整改的{listed}项" if rest and own else rest
        each, due = "均" * (listed > 1), f"计划于{day_words(measures_due)}前完成" if measures_due else "正在落实"
        if overdue:
            due = f"{each}已逾期" if overdue == listed else f"有{overdue}项已逾期，其余{due}"
        return f"{whole}{referred}{own}，{rest}{each}已制定整改措施，{due}。{_resumed(reopened)}"
    upheld = f"（其中{ITEM_UPHELD}{counts.upheld}项）" if counts.upheld else ""
    names = _open_with(tuple(still_open))
    others = (
        ("已办结", counts.solved, ""),
        ("已制定整改措施", counts.measured, ""),
        ("销号后群众有异议", counts.disputed, upheld),
        ("未列入整改", counts.not_taken_up, ""),
        (REFERRED, counts.referred, ""),
        ("转入以后年度", counts.carried, ""),
        ("终止整改", counts.ended, ""),
        ("尚未明确处理意见", counts.undecided, ""),
        ("尚未办结", counts.still_open, names and f"：{names}"),
    )
    account = "，".join([whole, *(f"{words}{count}项{detail}" for words, count, detail in others if count)])
    return f"{account}。{_overdue(overdue)}{_resumed(reopened)}"


def _overdue(count: int) -> str:
    return f"尚未办结的事项中，有{count}项已逾期。" if count else ""


def _resumed(count: int) -> str:
    return f"有{count}项曾在办结后因群众反映未解决，经核实恢复整改。" if count else ""


def earlier_measures(earlier: EarlierMeasures | None) -> str:
    """Say what became of the items of earlier years; nothing if there were none."""
    if earlier is None:
        return ""
    counts = earlier.counts
    whole = f"{'上年度及以前' if earlier.has_older else '上年度'}列入整改的问题共{counts.raised}项"
    if counts.solved == counts.raised:
        return f"{whole}，{'均' * (counts.raised > 1)}已办结。{_resumed(earlier.reopened)}"
    ends = {
        "已办结": counts.solved,
        "办结后群众有异议": counts.disputed,
        "终止整改": counts.ended,
        "尚未办结": counts.still_open,
    }
    counted = "，".join([whole, *(f"{end}{count}项" for end, count in ends.items() if count)])
    names = _open_measures(earlier.measures) or _open_with(earlier.still_open)
    named = f"尚未办结的是：{names}。" * bool(names)
    return f"{counted}。{named}{_overdue(earlier.overdue)}{_resumed(earlier.reopened)}"


def deadline_in_brackets(due: date | str | None) -> str:
    """Return a measure's deadline, or the words in its place, as a note in brackets; nothing if it has neither."""
    if not due:
        return ""
    return f"（{due}）" if isinstance(due, str) else f"（完成时限{day_words(due)}）"


def _open_measures(rows: Sequence[MeasureRow]) -> str:
    """Name each with its deadline. A day that all share is said once."""
    named, days = [f"{row.name}“{_bare(row.problem)}”" for row in rows], {row.due_on for row in rows}
    if len(rows) > 1 and len(days) == 1 and isinstance(day := days.pop(), date):
        return f"{'；'.join(named)}。完成时限均为{day_words(day)}"
    return "；".join(name + deadline_in_brackets(row.due_on) for name, row in zip(named, rows, strict=True))


def _open_with(rows: Sequence[OpenRow]) -> str:
    """Name who has how many open items, and their last deadline. A day that all share is said once."""
    named, days = [f"{row.name}{row.items}项" for row in rows], {row.due_on for row in rows}
    if len(rows) > 1 and len(days) == 1 and (day := days.pop()):
        are = "最迟为" if any(row.has_earlier for row in rows) else "均为"
        return f"{'、'.join(named)}，完成时限{are}{day_words(day)}"
    return "、".join(name + _last_deadline(row) for name, row in zip(named, rows, strict=True))


def _last_deadline(row: OpenRow) -> str:
    return f"（完成时限{'最迟为' * row.has_earlier}{day_words(row.due_on)}）" if row.due_on else ""


def problems_not_taken_up(reasons: Iterable[tuple[str, str]], *, is_partial: bool = False) -> str:
    """Each problem in the office's words with its reason; nothing if there is none."""
    named = [f"{_bare(problem)}（{_bare(reason)}）" for problem, reason in dict.fromkeys(reasons)]
    return f"{'部分' * is_partial}未列入整改的问题及理由：{'；'.join(named)}。" if named else ""


def problems_without_sign_off(
    rows: Iterable[tuple[str, ProblemCounts]], without_row: Iterable[tuple[str, ProblemCounts]] = ()
) -> str:
    """The note under a table of problems raised and solved: what is not outstanding, and what the table lacks."""
    rows = list(rows)
    named = [f"{name}未列入整改{counts.not_taken_up}项" for name, counts in rows if counts.not_taken_up]
    note = f"问题数中，以下问题不单独销号，未计入办结数：{'；'.join(named)}。" if named else ""
    if disputed := sum(counts.disputed for _name, counts in rows):
        note += f"销号后群众有异议的{disputed}项，未计入办结数。"
    if others := [(name, counts.raised) for name, counts in without_row if counts.raised]:
        whose = "、".join(f"{name}{count}项" for name, count in others)
        note += f"问题总数中另有{sum(count for _name, count in others)}项未列入本表：{whose}。"
    return note and f"注：{note}"


def origin_of_items(shared: Round, are_carried: Sequence[bool]) -> str:
    """Return the words before 的…项整改事项."""
    if are_carried and all(are_carried):
        return "往年遗留"
    return f"{shared.year}年{shared.words.review}确定{'和往年遗留' * any(are_carried)}"


def item_reopened(*, disputed: bool) -> str:
    return "销号后群众提出异议，已恢复整改" if disputed else "销号后已恢复整改"


def what_follows(report: RectifyReport) -> str:
    """Nothing once an item was discontinued, as when the mandate has ended."""
    shared, we = report.round, report.round.words.we
    if report.discontinued_count:
        return ""
    if report.open_count:
        return f"对尚未办结的事项，{we}将继续跟踪，办结后再作报告。"
    if report.disputed_count:
        return f"对群众有异议的事项，{we}将继续听取意见。"
    return f"整改事项虽已办结，{we}将{'坚持经常联系群众' if shared.about_deputies else '巩固整改成效'}，防止问题反复。"


def evidence_given(photos: int, other_files: int) -> str:
    parts = [f"照片{photos}张"] * bool(photos) + [f"书面材料{other_files}份"] * bool(other_files)
    return f"以上整改情况，已提交{'、'.join(parts)}作为佐证。" if parts else ""


def _bare(text: str) -> str:
    return " ".join(text.split()).rstrip("。；;.")
