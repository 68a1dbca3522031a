"""A run-off, which decides a tie unless a corrected tally has done away with that."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class RunOff:
    """`votes`: name and votes of those whom the paper may name. `is_this`: the paper is that of the run-off."""

    votes: tuple[tuple[str, int], ...]
    is_moot: bool
    is_this: bool = False
    ballots: tuple[int, int, int] | None = None  # issued, returned, invalid
    blank: int = 0


def run_off(held: RunOff) -> str:
    moot = "不再作为确定结果的依据。"
    if held.is_this:
        return f"前次投票的结果已有更正，原并列情况已改变，本次再次投票{moot}"
    votes = "、".join(f"{name}得{count}票" for name, count in sorted(held.votes, key=lambda each: -each[1]))
    votes = f"，{votes}" if votes else ""
    if held.is_moot:
        return f"曾因并列进行再次投票{votes}；更正后原并列情况已改变，该次投票{moot}"
    blank = f"、弃权票{held.blank}张" * bool(held.blank)
    ballots = "再次投票发出{}张，收回{}张，其中无效票{}张{}。".format(*held.ballots, blank) if held.ballots else ""
    return f"因并列进行了再次投票{votes}，以得票多者在前。{ballots}"
