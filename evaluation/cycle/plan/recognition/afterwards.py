"""Which further stages a scheme has, and what follows the vote. Pure: no Django."""

import re
from collections.abc import Iterator, Sequence

from evaluation.cycle.plan.recognition.dates import AFTER_MEETING, DAYS, day_words, from_meeting, spans
from evaluation.cycle.plan.recognition.findings import Finding, Recogniser
from evaluation.cycle.plan.recognition.quantities import NUMBER, number
from evaluation.cycle.plan.recognition.text import SchemeText
from evaluation.cycle.plan.recognition.vocabulary import NOT, choice, clauses_in

COLLECTING = (
    r"(?:(?:征求|征集|收集|听取)[^。；]{0,24}(?:意见|建议|评价)|意见(?:建议)?(?:征集|收集)(?![表箱]))"
    r"(?![^。；，]{0,8}的情况)"
)
_MEASURES = r"整改(?:方案|措施|计划)"
TELLING = (
    r"(?<!向选民)(?<!向群众)"
    rf"(?:反馈|告知|(?:评议意见(?:(?![制拟][定订]{_MEASURES})[^。；]){{0,30}}?|结果(?:书面)?)"
    r"(?:转?交|送交|送达|转达)给?(?:述职)?代表(?![工小团联大]))"
)
TO_VOTERS = r"整改[^，。；]{0,14}(?:反馈|告知)[^，。；]*"  # of the deputies: not the feedback that they are given
_AFTER_SO_MANY_DAYS = re.compile(
    rf"{AFTER_MEETING}的?(?:{NUMBER}[日天周]|半个?月)[之以]?内，?(?P<what>(?:(?![日天周月底][之以]?[内前])[^。；])*)"
    r"(?=[，。；]|并|$)"
)
_COMMON_YEAR = 2025
_ANSWERS_FEEDBACK = r"(?:根据|针对|对照|收到|接到)[^，]{0,8}反馈|(?:反馈|告知)给?(?:选民|群众)(?!的?意见)"
_STAGES = {
    # whoever merely listens to opinions, without a way to reach people, collects none
    "opinions": rf"(?!听取){COLLECTING}|(?:走访|入户|座谈|接待|听取(?=\w{{0,4}}(?:选民|群众)))[^。；]*意见",
    "feedback": TELLING + r"(?![^，。；]{0,8}(?:时间|地点|办理|的情况))",
    "rectification": r"整改(?![^，。；]{0,6}的情况[；。]?$)",
}
_CHANNELS = {
    "visit": r"走访|入户|上门",
    "forum": r"座谈",
    "station": r"(?:联络|工作|活动)(?:站|室|点)|接待",
    "telephone": r"电话",
    "web": r"网络|网上|微信|二维码|扫码|线上|电子问卷|小程序",
}


def stages(text: SchemeText) -> Iterator[Finding]:
    """The optional stages. A scheme that has a schedule but mentions none of them has none."""
    found = {
        stage: [s for s in text.sentences if re.search(pattern, re.sub(TO_VOTERS, "整改", s.text))]
        for stage, pattern in _STAGES.items()
    }
    named = [stage for stage, sentences in found.items() if sentences]
    dated = [s for s in text.sentences if re.search(r"时间安排|步骤|阶段|进度|日程", s.title)]
    if named or dated:
        yield Finding(named, tuple(found[stage][0] for stage in named) or (dated[0],))


def all_stages(findings: Sequence[Finding]) -> Finding:
    """Stages that are named in several places add up."""
    naming = [finding for finding in findings if finding.value]
    named = [stage for stage in _STAGES if any(stage in finding.value for finding in naming)]
    return Finding(named, tuple(sentence for finding in naming for sentence in finding.sentences))


def channels(text: SchemeText) -> Iterator[Finding]:
    """How opinions are collected."""
    for sentence in text.sentences:
        found = [channel for channel, pattern in _CHANNELS.items() if re.search(pattern, sentence.text)]
        if found and re.search(COLLECTING, sentence.text):
            yield Finding(found, (sentence,))


_USE = re.compile(r"结果[^。；]{0,20}?(?:作为|列为)(?P<use>[^。；]+)")
_FILED_IN = re.compile(r"结果[^。；]{0,12}?(?:纳入|记入|计入|载入|存入|列入|归入|装入)(?P<use>[^。；]+)")


def use_of_result(text: SchemeText) -> Iterator[Finding]:
    """What the result is used for: the text after 作为."""
    for sentence in text.sentences:
        if found := _USE.search(sentence.text):
            yield Finding(found["use"], (sentence,))
        elif _FILED_IN.search(sentence.text):
            yield Finding(None, (sentence,))


def commends(text: SchemeText) -> Iterator[Finding]:
    """Whether that use is an award."""
    for use in use_of_result(text):
        if use.value and re.search("优秀|评优|评先|先进|表彰", use.value):
            yield Finding(True, use.sentences)  # noqa: FBT003 - the rule's value


def _days(about: str, before: str = "") -> Recogniser:
    pattern = re.compile(
        rf"{before}(?P<days>{NUMBER})(?P<unit>日|天|个工作日|周|个月|月)(?:之?内|以内)"
        rf"(?:(?![日天周月][之以]?内)[^。；]){{0,20}}(?:{about})"  # with no other limit between
    )

    def recognise(text: SchemeText) -> Iterator[Finding]:
        for sentence in text.sentences:
            if found := pattern.search(sentence.text):
                days = number(found["days"]) * DAYS[found["unit"]]
                yield Finding(days, (sentence,), sure=found["unit"] in ("日", "天"))

    return recognise


objections = choice(
    (False, rf"{NOT}\w{{0,2}}(?:受理|设)\w{{0,4}}异议"),
    (True, r"(?<!无)(?<!没有)异议|结果有(?:不同意见|疑[义问])|申请复核|申诉|申辩"),
    needs=r"结果|测评|评测|等次|代表如?有异议[^。；]{0,20}[日天]内",
)
sign_off = choice((False, rf"{NOT}\w{{0,4}}销号"), (True, "销号"))


def objection_days(text: SchemeText) -> Iterator[Finding]:
    """10日内提出异议, or 有异议的，在10日内提出."""
    yield from _days(r"提出(?:书面)?(?:异议|复核|申诉|申辩)|申请复核|申诉")(text)
    yield from _days(
        r"提出",
        r"(?<!无)(?<!没有)(?:异议|不服|结果有(?:不同意见|疑[义问]))(?:的?，|的|(?=[可应须在于]))(?:[^。；]{0,8}?|[^，。；]{0,16}?[起后])",
    )(text)


PLANS_MEASURES = (
    rf"(?:[制拟][定订]|[提拿]出|[提上]交|上报|报送|形成)[^。；]{{0,8}}{_MEASURES}"
    rf"|{_MEASURES}(?:[^，。；]{{0,12}}[前内])?(?:书面)?(?:[上提]?[报交]|送)(?!告)"
)
measures_days = _days(PLANS_MEASURES)


def measures_from_meeting(text: SchemeText) -> Iterator[Finding]:
    """会后15日内提出整改措施."""
    for found in _days(PLANS_MEASURES, f"{AFTER_MEETING}的?")(text):
        yield Finding(True, found.sentences)  # noqa: FBT003 - the rule's value


def measures_by(text: SchemeText) -> Iterator[Finding]:
    """11月25日前将整改方案报主席团: a last day in the clause that asks for the measures."""
    for sentence in text.sentences:
        for clause in clauses_in(sentence.text.replace("；", "，")):
            deadlines = (span for span in spans(clause, _COMMON_YEAR) if span.first is None)
            if re.search(PLANS_MEASURES, clause) and (deadline := next(deadlines, None)):
                yield Finding(day_words(deadline.last), (sentence,))


def feedback_days(text: SchemeText) -> Iterator[Finding]:
    """会后7日内反馈. Working days and months are no number of days: they only date the stage.

    A limit may not reach beyond its clause.
    """
    for sentence in text.sentences:
        for found in _AFTER_SO_MANY_DAYS.finditer(re.sub(TO_VOTERS, "整改", sentence.text)):
            tells = re.search(_STAGES["feedback"], found["what"])
            if tells and not re.search(_ANSWERS_FEEDBACK, found["what"]) and (limit := from_meeting(found[0])):
                yield Finding(limit.days, (sentence,), sure="，" not in found["what"][: tells.start()])
