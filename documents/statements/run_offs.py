"""A run-off, which decides a tie unless a corrected tally has done away with that."""

from dataclasses import dataclass

from documents.numerals import chinese_number


@dataclass(frozen=True, slots=True)
class RunOff:
    """`votes`: name and votes of those whom the paper may name. `is_this`: the paper is that of the run-off."""

    votes: tuple[tuple[str, int], ...]
    is_moot: bool
    is_this: bool = False
    ballots: tuple[int, int, int] | None = None  # issued, returned, invalid
    blank: int = 0
    number: int = 1  # among the run-offs of its meeting
    ties_again: bool = False


def run_off_name(number: int) -> str:
    """Return 再次投票 for the first run-off. The second one is the meeting's 第三次投票."""
    return "再次投票" if number == 1 else f"第{chinese_number(number + 1)}次投票"


def call_for_run_off(number: int) -> str:
    """Return what the chair says after a result that leaves a tie."""
    return f"现在对并列者进行{run_off_name(number)}，以得票多者在前，监票人不变。请大家不要离场。"


def run_off(held: RunOff) -> str:
    moot, name = "不再作为确定结果的依据。", run_off_name(held.number)
    if held.is_this:
        return f"前次投票的结果已有更正，原并列情况已改变，本次{name}{moot}"
    votes = "、".join(f"{subject}得{count}票" for subject, count in sorted(held.votes, key=lambda each: -each[1]))
    votes = f"，{votes}" if votes else ""
    if held.is_moot:
        return f"曾因并列进行{name}{votes}；更正后原并列情况已改变，该次投票{moot}"
    blank = f"、弃权票{held.blank}张" * bool(held.blank)
    ballots = "{}发出{}张，收回{}张，其中无效票{}张{}。".format(name, *held.ballots, blank) if held.ballots else ""
    return f"因并列进行了{name}{votes}，{'仍有并列' if held.ties_again else '以得票多者在前'}。{ballots}"
