"""How long a report may be and how long it may take: every number has to belong to the report. Pure: no Django."""

import re
from collections.abc import Iterator

from evaluation.plan.recognition.findings import Finding, Recogniser
from evaluation.plan.recognition.quantities import NUMBER, number
from evaluation.plan.recognition.text import SchemeText, Sentence

_TO = r"[-—–~～至到]+"


def _limit(unit: str, of_report: str, of_others: str) -> Recogniser:
    """Recognise an upper limit in `unit`. The nearest preceding subject decides if it applies to the report."""
    amount = re.compile(
        rf"(?P<least>不少于|不低于|至少|提前)?(?:{NUMBER}(?:{unit})?{_TO})?(?P<number>{NUMBER}){unit}(?P<about>左右|上下)?(?P<more>以上)?"
    )
    subject = re.compile(f"(?P<other>{of_others})|(?P<own>{of_report})")

    def recognise(text: SchemeText) -> Iterator[Finding]:
        for sentence in text.sentences:
            for found in amount.finditer(sentence.text):
                if found["least"] or found["more"]:
                    continue
                about = _last(subject, sentence.text[: found.start()]) or _last(subject, _before(text, sentence))
                if about is None or about["own"]:
                    yield Finding(number(found["number"]), (sentence,), sure=not found["about"] and about is not None)

    return recognise


def _last(subject: re.Pattern[str], text: str) -> re.Match[str] | None:
    return next(reversed(list(subject.finditer(text))), None)


def _before(text: SchemeText, sentence: Sentence) -> str:
    """The titles above a sentence, and what its paragraph says before it."""
    line = text.lines[sentence.line].sentences
    return sentence.title + "".join(earlier.text for earlier in line if earlier.start < sentence.start)


word_limit = _limit(
    "个?字",
    r"述职\w{0,2}(?:报告|材料|稿|发言)|书面报告|报告(?!会)|述职",
    r"整改\w{0,6}|评议意见|意见建议|简历|简介|总结(?:报告|材料)?|小结|提纲|信息|事迹|情况说明|每条|点评|评语",
)
minutes_limit = _limit(
    "分钟",
    r"述职(?:报告)?(?!评议|测评)|汇报|作报告|口头报告",
    r"提问|询问|点评|评议(?:发言|意见)|集中评议|发言评议|入场|签到|到会|投票|填票|填写|回答|讨论|互动|测评",
)
