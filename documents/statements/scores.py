"""How a trimmed or weighted score came about, and how many scores stand behind it."""

from collections.abc import Sequence
from typing import NamedTuple


class GroupScores(NamedTuple):
    """`valid`: ballots that gave a score. `group` and `weight` (70%) are empty where all votes weigh the same."""

    valid: int
    group: str = ""
    weight: str = ""


class ScoresBehind(NamedTuple):
    """Of one subject. `trim`: how many are dropped at each end. `has_parts`: the criteria's means are printed too."""

    name: str
    groups: tuple[GroupScores, ...]
    trim: int = 0
    has_parts: bool = False
    is_one_of_more: bool = False  # the paper has subjects to whom no row applies


def scores_explained(rows: Sequence[ScoresBehind]) -> str:
    """Subjects are named only where their numbers differ."""
    if not rows:
        return ""
    first = rows[0]
    dropped = f"去掉{first.trim}个最高分和{first.trim}个最低分后" if first.trim else ""
    weights = "、".join(f"{each.group}{each.weight}" for each in first.groups if each.weight)
    how = f"各类投票人的评分分别{dropped}取平均分，再按{weights}加权" if weights else f"得分是{dropped}的平均分"
    parts = "分项分数按全部有效评分平均，没有去掉最高分和最低分，因此不能由分项分数直接算出得分。" * first.has_parts
    names: dict[str, list[str]] = {}
    for row in rows:
        names.setdefault(_how_many(row), []).append(row.name)
    differ = len(names) > 1 or first.is_one_of_more
    counts = [f"{'、'.join(named)}：{said}" for said, named in names.items()] if differ else list(names)
    return f"得分说明：{how}。{parts}{'；'.join(counts)}。"


def _how_many(row: ScoresBehind) -> str:
    return "，".join(
        f"{each.group}有效评分{each.valid}份" + f"（计入{max(each.valid - 2 * row.trim, 0)}份）" * bool(row.trim)
        for each in row.groups
    )
