"""Ballots issued and returned, and how they were counted."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING, Literal, assert_never

if TYPE_CHECKING:
    from documents.facts import Round
    from documents.facts.words import Words

Counting = Literal["hand", "typed_once", "typed_twice", "phone", "paper", "both"]
BY_TIMES_TYPED: tuple[Counting, ...] = ("hand", "typed_once", "typed_twice")
BLANK = "____"


@dataclass(frozen=True, slots=True)
class _Ballots:
    issued: int
    returned: int
    valid: int
    invalid: int


@dataclass(frozen=True, slots=True)
class BoxCount(_Ballots):
    """The ballots of one box. `name`: its hall or group, if it is one of several."""

    counting: Counting | None = None
    name: str = ""
    due: int = 0
    present: int = 0


@dataclass(frozen=True, slots=True)
class WholeCount(_Ballots):
    """The ballots of all boxes behind a result. `boxes`: empty where a paper knows only their sums."""

    boxes: tuple[BoxCount, ...] = ()

    @classmethod
    def of(cls, boxes: tuple[BoxCount, ...]) -> WholeCount:
        issued, returned, valid, invalid = (sum(getattr(box, name) for box in boxes) for name in _Ballots.__slots__)
        return cls(issued, returned, valid, invalid, boxes)


Count = BoxCount | WholeCount


def day_words(day: date) -> str:
    """2026年11月8日, without leading zeros, as GB/T 9704 writes dates."""
    return f"{day.year}年{day.month}月{day.day}日"


def days_words(first: date, last: date) -> str:
    """2026年11月25日至26日, or one day."""
    if first == last:
        return day_words(first)
    year = f"{last.year}年" if last.year != first.year else ""
    month = f"{last.month}月" if year or last.month != first.month else ""
    return f"{day_words(first)}至{year}{month}{last.day}日"


def counting_of(*, by_phone: int, by_paper: int) -> Counting:
    """Of a poll, by the ballots that came back."""
    return "both" if by_phone and by_paper else "paper" if by_paper else "phone"


def way(counting: Counting, *, on_sheet: bool = False) -> str:
    """How people voted and who counted, as a clause."""
    match counting:
        case "hand":
            return "人工计票" + "，以签字的计票单为准" * on_sheet
        case "typed_once" | "typed_twice":
            return "纸质投票，逐张登记后汇总计票"
        case "phone":
            return "手机扫码投票，电子计票"
        case "paper":
            return "纸质投票，电子计票"
        case "both":
            return "手机扫码和纸质投票，电子计票"
        case _:
            assert_never(counting)


def _way_in_paper(counting: Counting, *, on_sheet: bool = False) -> str:
    """How the totals of paper ballots came into the system is said by the sheets of the count alone."""
    return "纸质投票" if counting in BY_TIMES_TYPED and not on_sheet else way(counting)


def how_counted(words: Words, count: Count | None, *, on_sheet: bool = False) -> str:
    """Box by box, where they differ."""
    boxes = count.boxes if isinstance(count, WholeCount) else (count,) if count else ()
    ways = {box.name: _way_in_paper(box.counting, on_sheet=on_sheet) for box in boxes if box.counting}
    if len(set(ways.values())) > 1:
        return f"本次{words.vote}中，" + "；".join(f"{name}为{clause}" for name, clause in ways.items()) + "。"
    return "".join(f"本次{words.vote}为{clause}。" for clause in set(ways.values()))


def how_meetings_counted(words: Words, countings: Iterable[Counting]) -> str:
    """Of several meetings; with their numbers where they differ."""
    ways = Counter(map(_way_in_paper, countings))
    return "".join(f"{f'其中{times}场' * (len(ways) > 1)}{words.vote}为{clause}。" for clause, times in ways.items())


def corrections(words: Words, made: Iterable[tuple[date, str]], *, after_void_round: bool) -> str:
    """`made`: day and reason of each correction to a recorded tally."""
    voided = f"此前进行的一轮{words.vote}已作废。" if after_void_round else ""
    return voided + "".join(correction(day, reason) for day, reason in made)


def correction(day: date, reason: str, whose: str = "") -> str:
    """`whose`: the hall, group or meeting, if it is not the paper's own. A reason about others is left out."""
    why = f"，原因：{reason.rstrip('。.')}" if reason else ""
    return f"{whose}{'的' * bool(whose)}计票记录已于{day_words(day)}更正{why}。"


def ballots(words: Words, count: Count | None) -> str:
    """Issued, returned, valid and invalid, and whose they are; blanks to fill in until they are counted."""
    issued, returned, valid, invalid = (getattr(count, name, BLANK) for name in _Ballots.__slots__)
    figures = f"发出{words.ballot}{issued}张，收回{returned}张，其中有效票{valid}张，无效票{invalid}张。"
    match count:
        case None:
            return figures
        case BoxCount():
            return f"本会场{figures}" if count.name else figures
        case WholeCount():
            return f"合计{figures}{returned_by_box(count)}" if count.boxes else figures
        case _:
            assert_never(count)


def returned_by_box(whole: WholeCount) -> str:
    returned = "、".join(f"{box.name}{box.returned}张" for box in whole.boxes)
    return f"收回票数为合计数，其中{returned}。"


def returned_by_channel(*, by_paper: int, by_phone: int) -> str:
    """Only where there were both."""
    return f"收回票中，纸质票{by_paper}张，手机票{by_phone}张。" if by_paper and by_phone else ""


def cast_with_slips(moved: int) -> str:
    """`moved`: paper ballots that were put among the phone ballots, so that neither kind is too few to stay secret."""
    return f"为保密，{moved}张纸质票由两名监票人用多余投票码代投，与手机票一并计票。" if moved else ""


def is_too_few_for_a_session(due: int, present: int) -> bool:
    """地方组织法 art. 14: a congress meets only with two thirds of its deputies or more."""
    return 3 * present < 2 * due


def session_fell_short(shared: Round, due: int, present: int) -> str:
    """Nothing for another meeting, or while attendance is not known."""
    is_short = shared.at_session and present and is_too_few_for_a_session(due, present)
    return "实到代表不足应到代表的三分之二，未达到地方组织法第十四条规定的出席人数。" if is_short else ""


def vote_stands(words: Words) -> str:
    return f"收回票数不多于发出票数，本次{words.vote}有效。"


def validity(shared: Round, due: int, present: int, joint: Count | None = None) -> str:
    """Whether the vote stands. One box of several cannot tell. `joint`: as far as the boxes are counted."""
    if isinstance(joint, WholeCount):
        due, present = sum(box.due for box in joint.boxes), sum(box.present for box in joint.boxes)
    elif shared.is_part or joint:  # true before the other boxes are counted, and after
        return f"本会场收回票数不多于发出票数，{shared.words.vote}是否有效以合并计票为准。"
    return session_fell_short(shared, due, present) or vote_stands(shared.words)


def who_keeps_the_sheet(shared: Round, *, counted: bool, on_paper: bool, moved: int = 0) -> str:
    """Under the 计票统计表 of a poll, or under the empty form."""
    with_ballots = f"连同{shared.words.ballot}" * (on_paper or not counted)
    kept = f"本表经计票人、监票人核对签字后，{with_ballots}由{shared.handled_by}封存"
    return f"{cast_with_slips(moved)}{kept}{'' if shared.announced else '，不在现场公布'}。"


def who_signed(names: str, *, typed: bool) -> str:
    """Of a recorded tally. Where the ballots were summed one by one, no sheet of totals was signed before."""
    return f"{'' if typed else '计票单签字人：'}{names}。" if names else ""
