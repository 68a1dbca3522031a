"""The meeting and its vote: name, order, grades, quorum. Pure: no Django."""

import re
from collections import Counter
from collections.abc import Iterator
from itertools import groupby

from evaluation.cycle.plan.recognition.findings import Finding
from evaluation.cycle.plan.recognition.people import ELECTORATE
from evaluation.cycle.plan.recognition.quantities import NUMBER, bounds, number
from evaluation.cycle.plan.recognition.text import SchemeText, Sentence
from evaluation.cycle.plan.recognition.vocabulary import clauses, plain
from voting.count.rules import Base

GRADE = (
    r"(?:非常满意|比较满意|较为满意|较满意|很满意|基本满意|不满意|满意|优秀|良好|基本称职|不称职|称职|基本合格|不合格|合格"
    r"|较好|一般|较差|好|差)"
)
_AND = r"[、，和及与或/]*"
_NO_GRADE = r"弃权|不了解"
_LIST = re.compile(
    rf"(?P<grades>“?(?:“?(?:{GRADE}|{_NO_GRADE})”?{_AND}){{2,}}|(?:“[^”，。]{{1,8}}”{_AND}){{2,}})"
    rf"(?!票|得票|率|之和|合计|两项|相加)(?:等|这)?(?P<count>{NUMBER})?个?(?P<kind>等次|档次|层次|等级|等第|档|级|种)?"
)

_CALLED = r"(?:等次|档次|层次|等级|等第)(?:分别)?(?:分为|设为|设|分|为|有|是|包括)?：?$"


def scale(text: SchemeText) -> Iterator[Finding]:
    """The grades, best first: a list that is called one; else the longest list in a sentence about the vote."""
    named, others = [], []
    for sentence in text.sentences:
        for found in _LIST.finditer(sentence.text):
            known = re.findall(f"{GRADE}|{_NO_GRADE}", found["grades"])
            named_otherwise = re.sub(f"{GRADE}|{_NO_GRADE}|{_AND}|[“”]", "", found["grades"])
            listed = re.findall(r"“([^”]+)”", found["grades"]) if named_otherwise else known
            grades = [grade for grade in listed if grade not in _NO_GRADE.split("|")]
            counted = found["count"] is None or number(found["count"]) == len(listed)
            finding = Finding(grades, (sentence,), sure=counted and "不了解" not in listed)
            if found["kind"] or re.search(_CALLED, sentence.text[: found.start()]):
                named.append(finding)
            elif len(grades) > 2 and re.search(r"测评|评定|评价|票", sentence.text):  # noqa: PLR2004 - two may be counted together
                others.append(finding)
    yield from named or others


def after_scale(words: str) -> str:
    """Without a list of the grades at their beginning, which is no part of the condition that follows."""
    return re.split(r"[个种](?:等次|档次|层次|等级|等第)[，：]", words)[-1]


def scale_of(text: SchemeText) -> list[str]:
    """The grades, where the text leaves no doubt."""
    if text.grades:
        return list(text.grades)
    found = list(scale(text))
    same = all(finding.sure and finding.value == found[0].value for finding in found)
    return list(found[0].value) if found and same else []


_MEETING = re.compile(
    r"(?:(?<!人大)代表)?(?:向选民)?述职(?:和|暨)?(?:评议|测评|民主测评|民主评议)*(?:大会|会议|会)(?!议?[程室题])"
)


def meeting_name(text: SchemeText) -> Iterator[Finding]:
    """What the text calls its meeting most often; a name that ends with another one counts with it."""
    found = [(match[0], sentence) for sentence in text.sentences for match in _MEETING.finditer(plain(sentence))]
    full = {name: max((other for other, _s in found if other.endswith(name)), key=len) for name, _sentence in found}
    counted = Counter(full[name] for name, _sentence in found)
    most = max(counted.values(), default=0)
    for name in [name for name, count in counted.items() if count == most]:
        yield Finding(name, (next(sentence for other, sentence in found if full[other] == name),))


_PARTS = {
    "report": r"述职报告|代表[^，。；]{0,8}述职|(?:口头|逐一|依次|进行|作|会议)述职|向[^，。；]{0,8}选民述职|^述职",
    "questions": r"评议|提问|询问|提出[^，。；]{0,4}意见",
    "vote": r"测评|评测|投票",
    "pledge": r"表态",
    "leadership": r"点评|讲话",
}
_NAMES = re.compile(r"述职(?:评议)?(?:测评)?(?:大会|会议|会)|述职评议|会议评议|民主评议会")


def sequence(text: SchemeText) -> Iterator[Finding]:
    """In which order the meeting does its parts: where the text calls it an order, else where it tells them."""
    called = [s for s in text.sentences if re.search(r"程序|议程|流程|依次", s.text + s.title)]
    parts = [tuple(part) for _title, part in groupby(called, key=lambda sentence: sentence.titles[:1])]
    lines = [line.sentences for line in text.lines]
    for sentences in (*((sentence,) for sentence in called), *parts, *lines):
        if found := _order(sentences):
            yield Finding(found, sentences)
            return


def _order(sentences: tuple[Sentence, ...]) -> list[str]:
    words = _NAMES.sub("", "。".join(plain(sentence) for sentence in sentences))
    places = {part: match.start() for part, pattern in _PARTS.items() if (match := re.search(pattern, words))}
    order = sorted(places, key=lambda part: places[part])
    return order if {"report", "vote"} <= places.keys() and len(order) > 2 and order[0] == "report" else []  # noqa: PLR2004


BASES: tuple[tuple[Base, str], ...] = (
    ("members", r"全体(?:组成人员|委员|成员|代表)|组成人员(?:总数|的)"),
    ("valid", r"有效"),
    ("marks", r"作出评价的票数"),
    ("returned", r"收回|回收|(?:参评|参加测评|测评|投票)[^，。；]{0,10}票数|总票数|票总数"),
    ("due", r"应到|应参加|应出席"),
    ("present", r"到会|实到|参会|在场|出席"),
)
_ATTEND = re.compile(r"(?:出席|到会|参加|实到|与会)")
_VALID = re.compile(r"方可|方能|始得|才能|方为|有效|可以?(?:召开|举行|进行)|须有|应当?有|必须")


def threshold_in(words: str) -> dict[str, str]:
    """超过收回票数半数, as a plan keeps it; empty unless share and base are both named."""
    base = next((base for base, name in BASES if re.search(name, words)), None)
    return next(({"op": bound.op, "share": str(bound.share), "base": base} for bound in bounds(words) if base), {})


def quorum(text: SchemeText) -> Iterator[Finding]:
    """How many must be present for the meeting to vote."""
    for sentence in text.sentences:
        if not (_ATTEND.search(sentence.text) and _VALID.search(sentence.text)) or re.search(
            GRADE + "票", sentence.text
        ):
            continue
        of_those_due = "，".join(clause for clause in clauses(sentence.text) if not re.search(ELECTORATE, clause))
        for bound in bounds(of_those_due):
            base = next(
                (base for base, words in BASES if base in ("members", "due") and re.search(words, sentence.text)), "due"
            )
            for op in (">=", ">") if bound.unclear else (bound.op,):
                value = {"op": op, "share": str(bound.share), "base": base}
                yield Finding(value, (sentence,), sure=not bound.below and not bound.unclear)
