"""The sentences of this product's own plans that free text could misread. Pure: no Django.

They are read as they were written, and no other recogniser sees them. One that somebody has changed is free text again.
`tests/properties/test_plans_read_back.py` holds them to `documents/statements/plan.py` and `rule_sentences.py`.
"""

import re
from collections import defaultdict
from collections.abc import Callable, Mapping
from typing import Any

from evaluation.cycle.plan.recognition.consequences import falling_short, poor_beside
from evaluation.cycle.plan.recognition.findings import Finding
from evaluation.cycle.plan.recognition.meeting import scale_of, threshold_in
from evaluation.cycle.plan.recognition.own_reviews import OPENING
from evaluation.cycle.plan.recognition.quantities import share
from evaluation.cycle.plan.recognition.text import SchemeText, Sentence

_Rules = Mapping[str, Any]  # values by parameter
_PARTS = {
    "investigation": "听取调查报告",
    "report": "听取(?!调查报告|表态发言)[^，]+",
    "questions": "进行[评审]议和提问",
    "vote": "组织(?:民主测评|票决)",
    "pledge": "听取表态发言",
    "leadership": "最后由领导点评",
}
_APPROVERS = {"主任会议": "chairs", "常委会会议": "committee", "主席团会议": "presidium", "工委会议": "committee"}
_USUAL_NAMES = {"部门工作评议", "任命人员述职评议", "专项工作评议", "项目票决"}
_VOTERS = {
    "voters": "选民代表",
    "committee": "组成人员|主席团成员",
    "deputies": "人大代表",
    "colleagues": "干部职工",
    "public": "群众代表",
    "others": "参评人员",
}


def _voters(match: re.Match[str]) -> _Rules:
    """Voters whom the office has named itself can be of any kind."""
    kind = next((kind for kind, name in _VOTERS.items() if re.search(f"(?:{name})$", match["name"])), None)
    return {"evaluators": kind} if kind else {"evaluators": "others", "voters_name": match["name"]}


def _period(match: re.Match[str]) -> _Rules:
    period = match["period"] or ""
    ends = {
        "当选代表以来": "since_elected",
        "本届以来": "since_elected",
        "年以来": "since_last_year",
        "年度": "year",
        "": "none",
    }
    return {"period": next(value for end, value in ends.items() if period.endswith(end))}


def _sequence(match: re.Match[str]) -> _Rules:
    order = sorted((found.start(), part) for part, words in _PARTS.items() if (found := re.search(words, match[0])))
    return {"sequence": [part for _place, part in order], "leadership_remarks": "领导点评" in match[0]}


def _after_poor(match: re.Match[str]) -> _Rules:
    follows = {"talk": "约谈", "report_again": "再次"}
    rules: dict[str, Any] = {"after_poor": [step for step, said in follows.items() if said in match["follows"]]}
    if match["grades"] and not match["too_few"]:
        rules["poor_grades"] = "lowest" if match["grades"].count("“") == 1 else "two_lowest"
    if threshold := threshold_in(match["share"] or ""):
        rules["poor_votes"] = threshold | ({"op": falling_short(match["share"])[0]} if match["too_few"] else {})
    return rules


def _share(words: str) -> str:
    return str(share(words) or "")


def _review(match: re.Match[str]) -> _Rules:
    return {"legal_basis": match["basis"], "evaluation_name": "" if match["name"] in _USUAL_NAMES else match["name"]}


def _reported_to(match: re.Match[str]) -> _Rules:
    body, usual = match["body"], {"常委会": "committee", "主席团": "presidium", "上一级人大常委会": "higher"}
    usual["乡镇人大主席团"] = "presidium"
    if body in usual or body.startswith("代表所属的"):
        return {"report_to": usual.get(body, "own_congress"), "report_to_name": ""}
    return {"report_to": "higher" if body.endswith(("常委会", "常务委员会")) else "named", "report_to_name": body}


def _reviewer(match: re.Match[str]) -> _Rules:
    named = {"代表小组组长": "group_leader", "指定的审阅人员": "person"}
    return {"reviewed_by": next((who for name, who in named.items() if match["name"].startswith(name)), "office")}


_PERIOD = r"(?:(?P<period>当选代表以来|本届以来|\d{4}年度|\d{4}年以来)的)?"
_OWN_LINE = "既[^，]+又参加(?:测评|票决)的，本人一栏不填，"
_PARTY, _VOTE = "(?:述职代表|被评议单位|被评议人员|责任单位)", "(?:测评|票决)"
_PART = f"(?:{'|'.join(_PARTS.values())})"
_SENTENCES: dict[str, _Rules | Callable[[re.Match[str]], _Rules]] = {
    r"为进一步增强人大代表履职意识[^，]*，[^，]*，根据(?P<basis>.+)，[^，]+决定组织开展\d{4}年[^，]+": (
        lambda match: {"legal_basis": match["basis"]}
    ),
    rf"{OPENING}，根据(?P<basis>.+)，[^，]+决定组织开展\d{{4}}年(?P<name>[^，]+)": _review,
    rf"{_PARTY}报告{_PERIOD}(?:履职|工作|项目)情况，包括以下\d+个方面：": _period,
    rf"{_PARTY}应当全面总结{_PERIOD}(?:履职|工作)情况，既总结成绩，又查找不足，[^，]*"
    "(?:，不得以本职工作代替代表履职)?": _period,
    r"(?:采取会议述职的方式，)?由[^，]+召开专题会议，(?P<name>[^，]+)参加(?:评议和测评|票决)": _voters,
    rf"[^，]*召开[^，]+，(?:代表向选民述职，)?[^，]+当面提出意见建议并进行{_VOTE}": {"evaluators": "voters"},
    rf"会议依次(?:{_PART}，)*{_PARTS['vote']}(?:，{_PART})*": _sequence,
    rf"召开(?P<name>[^，]+)，听取(?:述职|汇报)，提问[评审]议，进行无记名{_VOTE}": lambda match: {
        "meeting_name": match["name"]
    },
    r"未选择等次的，(?:(?P<abstains>视为弃权)|对该[^，；]+的测评无效)；"
    r"选择两个以上等次的，(?:(?P<whole>整张测评票)|对该[^，；]+的测评)无效": (
        lambda match: {
            "blank_is": "abstain" if match["abstains"] else "invalid",
            "void_scope": "ballot" if match["whole"] else "row",
        }
    ),
    _OWN_LINE + "人数和票数的基数不变": {"own_line": "blank"},
    _OWN_LINE + "该栏的人数和票数基数不含本人": {"own_line": "recused"},
    r"(?:述职报告|工作报告|情况报告|项目情况说明)于\d{4}年\d+月\d+日前送"
    r"(?P<name>[^，]+(?:组长|人员|办公室|主席团|委员?会?))": _reviewer,
    "测评采用无记名方式": {"ballot": None},  # another kind of ballot follows, in words that `own_ballots` does not know
    r"会前应当通过[^，]+等形式，就述职代表的履职情况广泛征求选民意见，汇总后向代表反馈": {"stages": ["opinions"]},
    # free text is read in the words of a duty report, which a review does not use
    "口头汇报的[^，]+占[^，]+的(?P<share>[^，]+)": lambda match: {"oral_share": _share(match["share"])},
    rf"书面汇报的[^，]+(?:(?P<rated>一并接受)|不列入){_VOTE}": lambda match: {
        "written_on_ballot": bool(match["rated"])
    },
    r"书面(?:工作报告|情况报告|项目情况说明)(?:不少于(?P<least>\d+)|不超过(?P<most>\d+))字": (
        lambda match: {"word_minimum": int(match["least"])} if match["least"] else {"word_limit": int(match["most"])}
    ),
    r"会上汇报不超过(?P<most>\d+)分钟": lambda match: {"minutes_limit": int(match["most"])},
    r"到会参加票决的人数(?:不少于(?P<least>\d+)人)?(?:，且)?(?:不少于选区选民总数的(?P<share>[^，]+))?": (
        lambda match: {"voters_minimum": int(match["least"] or 0), "voters_share": _share(match["share"] or "")}
    ),
    "会后另行公布": {"published_later": True},
    rf"(?:代表)?对{_VOTE}结果有异议的，可以(?:在得知结果之日起(?P<days>\d+)日内)?提出": (
        lambda match: {"objections": True, "objection_days": int(match["days"] or 0)}
    ),
    r"(?:排在后\d+名|(?:测评等次为)?(?P<grades>(?:“[^”]+”或?)+)"
    r"(?:票(?:合计)?(?P<share>(?P<too_few>未)?[^，]+))?)"
    r"的(?:代表|单位|被评议人员|事项)，"
    r"(?P<follows>予以约谈|(?:予以约谈，)?(?:次年再次述职|整改后再次接受测评))": _after_poor,
    rf"{_VOTE}结果和[评审]议情况向(?P<body>[^，]+)书面报告": _reported_to,
    rf"本方案经(?P<body>{'|'.join(_APPROVERS)})通过后施行": lambda match: {"approved_by": _APPROVERS[match["body"]]},
    "本方案由[^，]+直接印发施行": {"approved_by": "nobody"},
}
_COMPILED = [(re.compile(pattern), rules) for pattern, rules in _SENTENCES.items()]


def own_sentences(text: SchemeText) -> tuple[dict[str, list[Finding]], set[Sentence]]:
    """What they say, by parameter, and the sentences themselves."""
    findings: dict[str, list[Finding]] = defaultdict(list)
    sentences = set()
    for sentence in text.sentences:
        for pattern, rules in _COMPILED:
            if match := pattern.fullmatch(sentence.text.removesuffix("。")):
                sentences.add(sentence)
                for key, value in (rules(match) if callable(rules) else rules).items():
                    findings[key].append(Finding(value, (sentence,)))
                if match.groupdict().get("too_few"):  # it names the good grades
                    poor = poor_beside(re.findall("“(.+?)”", match["grades"]), scale_of(text))
                    findings["poor_grades"].append(Finding(poor, (sentence,)))
    return findings, sentences
