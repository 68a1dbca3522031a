"""The ballot of one of this product's own plans, unless it is one grade a subject in one hall. Pure: no Django.

`tests/properties/test_plans_read_back.py` holds the sentences to `plan/ballots/words.py`.
"""

import re
from collections.abc import Callable, Mapping
from fractions import Fraction
from typing import Any

from evaluation.cycle.plan.recognition.findings import Finding
from evaluation.cycle.plan.recognition.meeting import threshold_in
from evaluation.cycle.plan.recognition.text import SchemeText, Sentence
from voting.count.kinds import CHOSEN_OR_NOT, FOR_AGAINST, OVERALL, BallotSpec
from voting.count.scoring import BallotRuleError

_Rules = Mapping[str, Any]  # fields of a `BallotSpec`, and the parameters in `_BESIDE`
_BESIDE = ("scale", "blank_is", "void_scope", "voter_groups")
_NUMBER = r"\d+(?:\.\d+)?"
_BAND = rf"(?:({_NUMBER})分及以上)?、?(?:不满({_NUMBER})分)?为“([^”]+)”"


def _one_mark(match: re.Match[str]) -> _Rules:
    grades = match["grades"].split("、")
    return {"kind": "for_against" if tuple(grades) == FOR_AGAINST else "grade", "scale": grades}


def _graded(match: re.Match[str]) -> _Rules:
    names = match["criteria"].split("、")
    criteria = [{"name": name} for name in names if name != OVERALL]
    return {"kind": "criteria", "criteria": criteria, "overall": OVERALL in names, "scale": match["grades"].split("、")}


def _scored(match: re.Match[str]) -> _Rules:
    named = re.findall(r"(.+?)（满分(\d{1,3})分）、?", match["criteria"])
    return {"kind": "score", "criteria": [{"name": name, "maximum": int(most)} for name, most in named]}


def _bands(match: re.Match[str]) -> _Rules:
    edges = re.findall(_BAND, match[0])
    return {
        "bands": [{"grade": grade, "start": start or None, "below": below or None} for start, below, grade in edges]
    }


def _weights(match: re.Match[str]) -> _Rules:
    """A third is printed with four decimals."""
    shares = re.findall(rf"([^、]+?)({_NUMBER})%", match["shares"])
    groups = [{"name": name, "weight": str(Fraction(share).limit_denominator(100))} for name, share in shares]
    return {"voter_groups": groups}


def _count(field: str) -> Callable[[re.Match[str]], _Rules]:
    return lambda match: {field: int(match[1])}


_SENTENCES: dict[str, _Rules | Callable[[re.Match[str]], _Rules]] = {
    "(?:测评|票决)采用无记名方式": {},
    "每行在(?P<grades>.+)中选一项": _one_mark,
    "对每个..对象的(?P<criteria>.+)逐项选一个等次，等次分为(?P<grades>.+)": _graded,
    "对每个..对象的(?P<criteria>.+)逐项打分，只打整数": _scored,
    "赞成的打“√”，其余不作标记": {"kind": "choose", "scale": list(CHOSEN_OR_NOT)},
    r"赞成超过(\d{1,3})项的，整张票无效": _count("choices"),
    "(?:整行不填|某项不选)的，视为(?:对该项)?弃权": {"blank_is": "abstain"},
    "(?:整行不填|某项不选)的，该[行项]无效": {"blank_is": "invalid"},
    "(?:一行中漏填或超过满分|一行中多选|某项多选)的，整张票无效": {"void_scope": "ballot"},
    "(?:一行中漏填或超过满分|一行中多选|某项多选)的，该[行项]无效": {"void_scope": "row"},
    "全部打满分的票无效": {"void_all_full": True},
    "各..对象总分完全相同的票无效": {"void_all_same": True},
    "(?P<halls>[^，]+、[^，]+)的票合并计算": (
        lambda match: {"voter_groups": [{"name": name, "weight": "0"} for name in match["halls"].split("、")]}
    ),
    "各类投票人分别投票，按平均分加权计算：(?P<shares>.+)": _weights,
    r"各等次从高到低依次计((?:\d{1,3}、)+\d{1,3})分，得分取平均分": (
        lambda match: {"points": list(map(int, match[1].split("、")))}
    ),
    "每张票的分数为各项的平均分": {"averaged": True},
    r"去掉(\d{1,3})个最高分和\1个最低分": _count("trim"),
    rf"(?:{_BAND}，)+{_BAND}": _bands,
    "“(?P<name>[^”]+)”一票否决：该项最低等次的票数(?P<share>.+)的，直接定为最低等次": (
        lambda match: {"veto": {"criterion": match["name"], **threshold_in(match["share"])}}
    ),
    "赞成票须(?P<share>.+)": lambda match: {"majority": threshold_in(match["share"]) or {"share": None}},
    "先按等次、再按该等次的得票率排名|按最高等次的得票率排名": {"ranked": True},
    r"得票最多的(\d{1,3})项入选": _count("seats"),
    r"列出前(\d{1,3})名": _count("seats"),
    r"列出后(\d{1,3})名": _count("last"),
    "每张票的分数为各项之和|得分为计分各票的平均分|被否决的不列入前几名|因并列不能确定的，经再次投票确定"
    "|再次投票按得票多少确定，不另设得票比例要求": {},
}
_COMPILED = [(re.compile(pattern), rules) for pattern, rules in _SENTENCES.items()]


def own_ballot(text: SchemeText) -> tuple[dict[str, Finding], set[Sentence]]:
    """What the paragraph that names the kind of ballot says, by parameter, and the sentences that say it."""
    for line in text.lines:
        said = {sentence: rules for sentence in line.sentences if (rules := _said_by(sentence)) is not None}
        if any("kind" in rules for rules in said.values()):
            beside = {key: Finding(rules[key], (s,)) for s, rules in said.items() for key in _BESIDE if key in rules}
            stated = {key: value for rules in said.values() for key, value in rules.items()}
            return beside | {"ballot": Finding(_spec(stated), tuple(said))}, set(said)
    return {}, set()


def _said_by(sentence: Sentence) -> _Rules | None:
    for pattern, rules in _COMPILED:
        if match := pattern.fullmatch(sentence.text.removesuffix("。")):
            return rules(match) if callable(rules) else rules
    return None


def _spec(stated: _Rules) -> dict[str, Any] | None:
    """None if somebody has changed the sentences so that they make no ballot."""
    fields = {key: value for key, value in stated.items() if key not in _BESIDE}
    if fields["kind"] == "choose" and fields.get("choices") == fields.get("seats"):
        fields["choices"] = 0
    if fields.get("seats") or fields.get("last"):  # they bring ranks anyway
        fields["ranked"] = False
    try:
        spec = BallotSpec.of(fields)
        spec.check(len(stated.get("scale", ())))
    except BallotRuleError, KeyError, TypeError, ValueError:
        return None
    return spec.as_json()
