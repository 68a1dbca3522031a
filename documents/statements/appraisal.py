"""What the papers of a year's appraisal say: how it was scored, and how it came out."""

from collections.abc import Sequence

NOT_ALL_COUNTED = "最近录入的履职记录尚未计入本表。"
BY_SERVICE = "任职不满全年的，积分按任职天数折算为全年。"


def how_scored(sources: Sequence[tuple[str, str]]) -> str:
    """`sources`: the title of each, and its share of the total."""
    if len(sources) == 1:
        return f"考核得分按{sources[0][0]}计算。"
    return f"考核得分由{'、'.join(f'{title}（占{share}）' for title, share in sources)}加权计算。"


def scaled(source: str, full_points: str) -> str:
    return f"{source}按{full_points}分折合100分，最高计100分。"


def without_result(source: str, *, averaged: int, by_the_rest: int, as_zero: int = 0) -> str:
    """How those were scored who had no result of their own from `source`."""
    average = f"{averaged}名代表当年没有{source}结果，该项按其他代表的平均分计。" if averaged else ""
    zero = f"{as_zero}名代表应述职而未述职，该项不得分。" if as_zero else ""
    return average + zero + (f"{by_the_rest}名代表当年没有{source}结果，按其余项目计算得分。" if by_the_rest else "")


def graded_without_votes(source: str, count: int, *, averaged: bool) -> str:
    """How those were scored whose result from `source` is on record as a grade alone."""
    way = "该项按其他代表的平均分计" if averaged else "按其余项目计算得分"
    return f"{count}名代表的{source}结果只有等次、没有票数，{way}。" if count else ""


def commended_for(best_band: str, ranked_by: str) -> str:
    """Return what the commended have in common. `ranked_by` is “total” or “points” under a quota, else empty."""
    if not ranked_by:
        return f"考核等次为“{best_band}”"
    return "履职积分居前" if ranked_by == "points" else "考核得分居前"


def not_held(source: str) -> str:
    return f"当年没有{source}结果，其权重按比例计入其余项目。"


def overview(bands: Sequence[tuple[str, int]], left_out: int) -> str:
    """`bands`: how many deputies each has. `left_out`: those who were not appraised."""
    reached = "，".join(f"“{title}”{count}名" for title, count in bands if title and count)
    appraised = sum(count for _title, count in bands)
    lead = "，考核等次为" if all(title for title, _count in bands) else "，其中"
    said = f"共有{appraised}名代表参加考核{reached and lead + reached}。" if appraised else ""
    return said + (f"另有{left_out}名代表不参加考核。" if left_out else "")
