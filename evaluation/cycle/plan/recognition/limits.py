"""How long a report must and may be, and how long it may take: every number has to belong to the report.

Pure: no Django.
"""

import re
from collections.abc import Iterator

from evaluation.cycle.plan.recognition.findings import Finding
from evaluation.cycle.plan.recognition.quantities import Amount, amounts
from evaluation.cycle.plan.recognition.text import SchemeText, Sentence

_WRITTEN = re.compile(
    r"(?P<other>整改\w{0,6}|评议意见|意见建议|简历|简介|总结(?:报告|材料)?|小结|提纲|信息|事迹|情况说明|每条|点评|评语)"
    r"|(?P<own>述职\w{0,2}(?:报告|材料|稿|发言)|书面报告|报告(?!会)|述职)"
)
_SPOKEN = re.compile(
    r"(?P<other>提问|询问|点评|评议(?:发言|意见)|集中评议|发言评议|入场|签到|到会|投票|填票|填写|回答|讨论|互动|测评|提前)"
    r"|(?P<own>述职(?:报告)?(?!评议|测评)|汇报|作报告|口头报告)"
)
_WORDS = r"个?汉?字|(?<=\d{3})(?![\d个汉字年份人名元%号\-—–~～至到])(?=[以之左，。；]|$)"  # 字数不少于2000


def word_limit(text: SchemeText) -> Iterator[Finding]:
    """The most that is allowed. A number alone, or 左右, may be no limit at all."""
    for sentence, amount, is_own in _of_report(text, _WORDS, _WRITTEN):
        if amount.most or amount.about:
            yield Finding(amount.most or amount.about, (sentence,), sure=is_own and not amount.about)


def word_minimum(text: SchemeText) -> Iterator[Finding]:
    for sentence, amount, is_own in _of_report(text, _WORDS, _WRITTEN):
        if amount.least:
            yield Finding(amount.least, (sentence,), sure=is_own)


def minutes_limit(text: SchemeText) -> Iterator[Finding]:
    """每人10分钟 is a limit; 10分钟左右 may be none."""
    for sentence, amount, is_own in _of_report(text, "分钟", _SPOKEN):
        if amount.most or amount.about:
            yield Finding(amount.most or amount.about, (sentence,), sure=is_own and not amount.vague)


def _of_report(text: SchemeText, unit: str, subject: re.Pattern[str]) -> Iterator[tuple[Sentence, Amount, bool]]:
    """The amounts that are not about something else, and whether they are surely about the report.

    The subject is the one that follows 的 (2000字的述职报告), else the nearest before.
    """
    for sentence in text.sentences:
        for amount in amounts(sentence.text, unit):
            if unit == _WORDS and "字" not in sentence.text[: amount.end]:
                continue
            after = re.match(r"的(?:书面|个人)?", sentence.text[amount.end :])
            about = (
                (after and subject.match(sentence.text, amount.end + after.end()))
                or _last(subject, sentence.text[: amount.start])
                or _last(subject, _before(text, sentence))
            )
            if not about or about["own"]:
                yield sentence, amount, bool(about)


def _last(subject: re.Pattern[str], text: str) -> re.Match[str] | None:
    return next(reversed(list(subject.finditer(text))), None)


def _before(text: SchemeText, sentence: Sentence) -> str:
    """The titles above a sentence, and what its paragraph says before it."""
    line = text.lines[sentence.line].sentences
    return sentence.title + "".join(earlier.text for earlier in line if earlier.start < sentence.start)
