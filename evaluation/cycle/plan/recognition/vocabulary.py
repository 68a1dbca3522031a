"""Recognisers made of patterns alone: who evaluates, when the result is told, and the like. Pure: no Django."""

import re
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from evaluation.cycle.plan.recognition.findings import Finding, Recogniser
from evaluation.cycle.plan.recognition.text import SchemeText, Sentence

OFFICES = r"(?:办公室|[代联]\w?工委|代表\w{0,4}(?:工作)?委员会|工作机构|人大办|选联工委|人事代表\w{0,6}委)"
REPORTED = r"(?:报|报告|汇报|上报|报送|提交|提请)[^，。；]{0,10}"
NOT = r"(?:不(?!满意|称职|合格|少于|低于|超过|记名|了解)|无需|无须)"


def plain(sentence: Sentence) -> str:
    """The sentence without the names of documents, which have words of their own."""
    return re.sub(r"《[^》]*》", "《》", sentence.text)


def clauses(words: str) -> list[str]:
    return re.split(r"[，；]", words)


def clauses_in(words: str) -> list[str]:
    """Cut after each comma, and before a 并于 or 且在, which begins another time."""
    return re.split("(?<=，)|(?=[并且][于在])", words)


def choice(*patterns: tuple[Any, str], needs: str = "") -> Recogniser:
    """(value, pattern): of each sentence the first that fits. `needs`: what the sentence must have as well."""
    compiled = [(value, re.compile(pattern)) for value, pattern in patterns]
    needed = re.compile(needs)

    def recognise(text: SchemeText) -> Iterator[Finding]:
        for sentence in text.sentences:
            words = plain(sentence)
            value = next((value for value, pattern in compiled if pattern.search(words)), Ellipsis)
            if value is not Ellipsis and needed.search(words + sentence.title):
                yield Finding(value, (sentence,), sure=True)

    return recognise


def first_of(*recognisers: Recogniser) -> Recogniser:
    """Use the first recogniser that finds anything. Later ones rely on weaker evidence."""

    def recognise(text: SchemeText) -> Iterator[Finding]:
        for recogniser in recognisers:
            if found := list(recogniser(text)):
                yield from found
                return

    return recognise


evaluators = choice(
    ("committee", r"常委会(?:全体)?(?:组成人员|委员|成员)[^。]{0,60}(?:测评|评定|投票|表决)"),
    ("committee", r"向[^，。]{0,14}常委会(?:进行|作|开展)?(?:口头|书面|会议)?述职"),
    (None, r"(?:主席团成员|全体代表|小组成员|参会代表|与会代表)[^。，]{0,30}(?:投票|测评)"),
    ("committee", r"常委会组成人员参加"),
    ("voters", r"向(?:原?选区)?的?选民(?:代表)?(?:进行|作|开展)?(?:口头|书面|会议)?(?:述职|报告)"),
    ("voters", r"选民(?:代表)?[^。，；]{0,30}(?:测评|评测|投票|打分)"),
    ("voters", r"(?<!邀请)选民(?:代表)?[^。，；]{0,6}评议，(?:并|再|以|采[取用]|按)[^。，；]{0,30}(?:测评|投票)"),
)
_AGREED = r"[^，。；]{0,10}(?:研究|讨论|审议|审定|同意|通过|决定)"
approved_by = choice(
    ("chairs", r"主任会议" + _AGREED),
    ("presidium", r"主席团(?:第\w+次)?(?:会议)?" + _AGREED),
    ("committee", r"常委会(?:第\w+次)?会议" + _AGREED),
    needs=r"(?:^|，|（)(?:[^，。；]{0,12}经|20\d\d年)|方案[^。；]{0,20}(?:报|提请)",
)
_HANDED_IN = (
    r"(?:(?:述职|书面)\w{0,4}(?:报告|材料|稿)(?:(?!总结)[^。；]){0,30}(?:交|报|送|经)"
    r"|(?<!总结)(?<!总结[上报])(?:交|报|送)[^。；]{0,4}(?:由|经)?)[^。；]{0,12}"
)
_READS = r"[^。；]{0,14}(?:审核|审阅|审查|把关)"
takes_reports = choice(
    ("group_leader", _HANDED_IN + r"(?:小组)?组长|组长" + _READS),
    ("person", r"述职报告[^。；]{0,20}(?:指定|专人)[^。；]{0,10}(?:审核|审阅|把关)"),
    (None, r"述职\w{0,4}(?:报告|材料|稿)[^。；]{0,30}(?:主席团|主席|主任会议|党委)[^。；]{0,8}(?:审|把关)"),
    ("office", rf"{_HANDED_IN}{OFFICES}|{OFFICES}(?:{_READS}|提交|报送)"),
    needs=r"述职\w{0,4}(?:报告|材料|稿)|书面报告",
)
_reads_reports = first_of(
    takes_reports,
    choice(("office", OFFICES + r"[^。；]{0,12}(?:负责|承担|牵头)[^。；]{0,12}(?:具体|日常|组织|实施)")),
)
_office_tells = choice(("office", rf"(?:主席团?|{OFFICES})[^，。；组]{{0,20}}(?:反馈|告知|通知|送达)"), needs="结果")


def reviewed_by(text: SchemeText) -> Iterator[Finding]:
    """One rule says who reads the reports and who tells the results. Where a text names two, people must choose."""
    found = list(_reads_reports(text))
    yield from found
    if any(each.value == "group_leader" for each in found):
        yield from _office_tells(text)


def leader_collects(text: SchemeText) -> Iterator[Finding]:
    """Only where `reviewed_by` cannot say it, since the office tells the results."""
    if any(_office_tells(text)):
        yield from (replace(each, value=True) for each in _reads_reports(text) if each.value == "group_leader")


_plans_to_office = choice(
    (True, rf"整改(?:措施|方案|计划)[^。；组]{{0,30}}(?:报|送|交)[^，。；组]{{0,10}}(?:主席团|常委会|{OFFICES})")
)


def office_takes_plans(text: SchemeText) -> Iterator[Finding]:
    """Only where `reviewed_by` would have them go to somebody else."""
    if any(each.value in {"group_leader", "person"} for each in _reads_reports(text)):
        yield from _plans_to_office(text)


blank_is = choice(
    ("abstain", r"(?:空白|未|不|没有)[^。；]{0,14}(?:视为|视作|作为?|按|算|为|计)\w{0,2}弃权"),
    (
        "invalid",
        r"(?:空白|未填|未打|未选|不填|不选|不打)[^。；]{0,14}(?:视为|视作|作为?|按|算|为|计)\w{0,2}(?:无效|废票)",
    ),
)
_SPOILT = r"(?:多选|多填|选择?两个?|两个(?:以上|及以上)|重复|同时)[^。；]{0,24}"
void_scope = choice(
    ("row", _SPOILT + r"(?:该项|该行|该栏|该名?代表|对其|对该)[^。；]{0,8}无效"),
    ("ballot", _SPOILT + r"(?:整张|整票|全票|该张|该票|此票)\w{0,4}(?:无效|作废)"),
    (None, _SPOILT + r"(?:无效|作废|废票)"),
)
_OWN = r"(?:述职|被评议|评议对象)[^。；]{0,24}(?:回避|不(?:参加|参与|填写?)[^，。；]{0,4}(?:对)?(?:本人|自己))"
own_line = choice((None, _OWN))
leadership_remarks = choice(
    (True, r"领导(?:作|进行|做)?(?:点评|讲话|总结讲话)|(?:主任|主席|领导)[^，。；]{0,10}(?:点评|讲话)"),
    needs=r"测评|评议|程序|议程",
)
period = choice(
    ("since_elected", r"(?:当选|任职|换届|本届|届内|任期|担任)[^，。；]{0,8}(?:以来|来的?)"),
    (
        "year",
        r"(?:20\d\d年度?|本年度?|今年|一年来?|全年|上年度?)(?:以来)?(?:的|以来的|来)?(?:履职|履行\w{0,4}(?:职责|职务)|代表工作)(?!评议|测评)",
    ),
    needs=r"报告|总结|汇报|述职",
)
_IN_WRITING = r"书面述职(?!报告|材料)[^。；]{0,16}"
written_on_ballot = choice(
    (False, _IN_WRITING + NOT + r"\w{0,6}(?:测评|投票)|[只仅]对口头述职\w{0,10}测评"),
    (True, _IN_WRITING + r"(?:一并|一同|同时|同样|也|均|都)\w{0,8}(?:测评|投票)"),
)
by_constituency = choice(
    (True, r"(?<!不)(?:按照?|分)原?选区\w{0,4}(?:进行|组织|召开|开展|举行|述职)"),
    (True, r"以原?选区为单位|各选区(?:分别)?(?:组织|召开|举行)"),
    needs=r"述职|评议会|测评",
)
own_constituency_only = choice(
    (True, rf"(?:只|仅|分别|各自)\w{{0,6}}(?:本|所在|各自)选区的?\w{{0,4}}代表|{NOT}\w{{0,4}}(?:跨|其他|外)选区"),
    needs=r"测评|评测|投票|打分",
)
