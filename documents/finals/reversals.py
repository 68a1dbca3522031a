"""Finds the sentences that a word turns into their opposite: 测评有效 and 测评无效, 通过 and 未通过."""

import re
from collections.abc import Sequence
from difflib import SequenceMatcher
from typing import Final

MAX_SENTENCES: Final = 300  # changed ones on each side; more are not searched
ALIKE: Final = 0.5
_NOT: Final = "不予|未能|未获|未予|未被|没有|不再|尚未|[不未无非没]"
_OUTCOME: Final = re.compile(
    f"(?:{_NOT}|基本)?(?:通过|当选|入选|合格|同意|赞成|满意|称职|属实|成立|过半|达到|符合|办结|完成|采纳|批准|接受)"
    "|[有无]效|否决|落选|反对|弃权|作废|驳回|维持|撤销"
)
_NEGATION: Final = re.compile(_NOT)
_OPPOSITES: Final = ({"上", "下"}, {"高", "低"}, {"多", "少"}, {"应", "实"}, {"是", "否"}, {"前", "后"})


def reversals(removed: Sequence[str], added: Sequence[str]) -> list[tuple[str, str]]:
    """Each sentence of the draft that the final version reverses, with what it became."""
    candidates = [(sentence, set(sentence)) for sentence in added[:MAX_SENTENCES]]
    pairs = []
    for was in removed[:MAX_SENTENCES] if candidates else ():
        signs = set(was)
        likeness, now = max((len(signs & others) / len(signs | others), now) for now, others in candidates)
        if likeness >= ALIKE and _is_reversed(was, now):
            pairs.append((was, now))
    return pairs


def _is_reversed(was: str, now: str) -> bool:
    """A word for an outcome gave way to another, or an edit does nothing but negate."""
    old, new = _OUTCOME.findall(was), _OUTCOME.findall(now)
    if old != new and (len(old) == len(new) or (set(old) - set(new) and set(new) - set(old))):
        return True
    edits = SequenceMatcher(None, was[:2000], now[:2000], autojunk=False).get_opcodes()
    return any(_negates(was[a:b], now[c:d]) for tag, a, b, c, d in edits if tag != "equal")


def _negates(old: str, new: str) -> bool:
    if {old, new} in _OPPOSITES:
        return True
    return any(
        _NEGATION.fullmatch(no) and yes in {"", "已", "有", "予以", "予", "了"} for no, yes in ((old, new), (new, old))
    )
