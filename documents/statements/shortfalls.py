"""A vote that fell short of the office's own rule, and what its officers decided."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Literal, assert_never

LONGEST_KEY = 80
Kind = Literal["turnout", "group", "marks", "tie"]


@dataclass(frozen=True, slots=True, kw_only=True)
class Shortfall:
    """Too few came, a hall or group has no count, or a subject has too few valid marks or no leading grade.

    group      the hall or group; empty for the whole vote
    count      those present, the ballots that stay unread, or the valid marks. None: not known
    by_law     no decision can make up for it
    tied       the grades with most votes, each with `count`; `grade`: the one that the officers gave.
               Both are empty in a paper that may not tell whose result it is
    """

    kind: Kind
    needed: int
    count: int | None = None
    due: int = 0
    group: str = ""
    is_weighted: bool = False
    subject: str = ""
    code: str = ""  # of the subject's assessment
    by_law: bool = False
    tied: Sequence[str] = ()
    grade: str = ""

    @property
    def key(self) -> str:
        """The same for as long as the same thing is lacking, whatever the figures."""
        return f"{self.kind}:{self.code}:{'/'.join(self.tied) or self.group}"[:LONGEST_KEY]


def decided(shortfall: Shortfall, *, repeats: bool, officers: str, reason: str, weights: str = "") -> str:
    """What was lacking, who decided what, and why. `weights`: those that were applied instead of the plan's."""
    outcome = "重新组织投票" if repeats else _going_on(shortfall) + f"，实际权重为{weights}" * bool(weights)
    return f"{_lacking(shortfall)}。经{officers}研究决定，{outcome}。理由：{reason.rstrip('。.')}。"


def with_roles(officers: str, roles: Mapping[str, str]) -> str:
    """监票人甲、乙，计票人丙. `roles`: by name. Whoever held no office at the vote stays as typed."""
    names: dict[str, list[str]] = {}
    for name in officers.replace("，", "、").replace(",", "、").split("、"):
        names.setdefault(roles.get(name.strip(), ""), []).append(name.strip())
    return "，".join(role + "、".join(named) for role, named in names.items()) if any(names) else officers


def _lacking(shortfall: Shortfall) -> str:
    group, needed = shortfall.group, shortfall.needed
    match shortfall.kind:
        case "turnout":
            return f"{group}应到{shortfall.due}人，实到{shortfall.count}人，少于规定的{needed}人"
        case "group" if shortfall.count:
            return f"{group}收回{shortfall.count}张票，少于{needed}张，为保守投票秘密未予计票"
        case "group":
            return f"{group}没有可以计入的计票结果"
        case "marks":
            return f"{group}对{shortfall.subject}的有效评分少于{needed}份"
        case "tie" if not shortfall.tied:
            return "测评中有得票最多的等次并列的情况"
        case "tie":
            return f"{shortfall.subject}的{''.join(f'“{grade}”' for grade in shortfall.tied)}得票相同"
        case _:
            assert_never(shortfall.kind)


def _going_on(shortfall: Shortfall) -> str:
    shared_out = "，其权重由其余类别按原比例分担" * shortfall.is_weighted
    match shortfall.kind:
        case "turnout":
            return "认可本次到会人数，按实际投票情况计票"
        case "group":
            return f"{shortfall.group}不计入结果{shared_out}"
        case "marks":
            return f"该部分评分不公布、不计入结果{shared_out}" if shortfall.group else "不计算、不公布其得分"
        case "tie":
            return f"测评等次确定为“{shortfall.grade}”" if shortfall.grade else "从中确定一个等次"
        case _:
            assert_never(shortfall.kind)
