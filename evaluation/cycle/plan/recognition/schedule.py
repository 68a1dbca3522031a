"""When each stage of the year begins and ends. Pure: no Django.

A day belongs to the stages that its part of the sentence names. A stage without a day of its own takes that of the
phase in whose clause it stands. A day in a sentence beats the period in the title above it.
For feedback, a limit after the meeting beats days that it shares with another stage.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date

from evaluation.cycle.plan.recognition.afterwards import COLLECTING, PLANS_MEASURES, TELLING, TO_VOTERS
from evaluation.cycle.plan.recognition.dates import (
    AFTER_MEETING,
    FROM_FEEDBACK,
    FROM_MEETING,
    LIMIT,
    SEASON,
    FromMeeting,
    Span,
    from_meeting,
    in_months,
    limit_named,
    same_day,
    spans,
)
from evaluation.cycle.plan.recognition.findings import Finding
from evaluation.cycle.plan.recognition.quantities import NUMBER
from evaluation.cycle.plan.recognition.text import SchemeText, Sentence
from evaluation.cycle.plan.recognition.vocabulary import OFFICES, REPORTED, clauses_in, plain

_REPORT = r"(?:述职\w{0,4}(?:报告|材料|稿)|书面报告)"
_HAND_IN = r"发至|发送|上交|报送|提交|上报|交|报|送"
_BREAKS = "，、\t。："
_AFTER_FEEDBACK = re.compile(
    rf"(?:反馈的?(?:评议)?|(?<=[收接]到)(?:评议|测评))(?:意见书?|结果)?(?:[之以]?后的?|之?日起)(?={LIMIT})"
)
_STARTS = re.compile(rf"{_AFTER_FEEDBACK.pattern}|(?P<meeting>{AFTER_MEETING})的?(?={LIMIT})")
_PAPERS = r"方案|措施|计划|报告|清单|台账"
_FINISHES = re.compile(
    rf"(?P<limit>{LIMIT})[^，。；内]{{0,8}}"
    rf"(?:完成(?:全部|问题)?整改(?!{_PAPERS})|整改(?:落实)?(?:完[毕成]|到位)|(?P<bare>完成)(?![^，。；])"
    r"|(?P<reported>报告整改情况))"
)
_NOT_FOR_ALL = rf"不(?:称职|满意|合格)|部门|单位|[最至][迟晚]|不得?[迟晚]于|一般|复杂|{LIMIT}[^，]*未"
_BY_AN_EVENT = re.compile(rf"(?<![目当提此今随然最先落])[前后](?![往来续果勤期提])|(?<!闭会)(?<!职)期间|之际|{SEASON}")
_BODY = r"(?:主席团|常委会|主任会议)"
# in the order of the year
STAGES: Mapping[str, str] = {
    "deployment": r"动员|部署|启动|发动|(?:准备|筹备)阶段|(?:前期|阶段：)准备|准备工作（"
    r"|(?:制定(?!本|如下|以下)|印发|下发)(?!的)[^，。；]{0,14}(?<!整改)(?:方案|通知)"
    r"|确定[^，。；]{0,12}(?:述职(?:代表|对象|人员)|代表名单)",
    "drafting": rf"(?:撰写|写好|起草|形成|准备|完成|{_HAND_IN})[^，。；]{{0,14}}{_REPORT}"
    rf"|{_REPORT}[^，。；]{{0,12}}(?:{_HAND_IN})"
    rf"|{_REPORT}[^。；]{{0,24}}前(?:{_HAND_IN})|撰写报告",
    "review": r"审核|审阅|审查|把关|审定",
    "opinions": COLLECTING + r"|走访|座谈",
    "meeting": r"(?:召开|举行|组织|开展|进行)[^，。；]{0,24}(?:(?:述职|评议|测评)[^，。；]{0,8}(?:会|评议|测评|述职)"
    r"|民主测评|口头述职|述职$)|(?:述职|评议|测评)\w{0,4}阶段|(?:集中|会议)(?:述职|评议)|述职(?:评议)?(?:会议?)?时间"
    r"|(?:述职|评议|测评)(?:大?会议?)?，?(?:一般|拟|定|计划|安排|应当?)?[于在][^，。；]{0,40}(?:进行|开展|举行|召开)"
    r"|(?:述职|评议|测评)\w{0,4}会议?（|向[^，。；]{0,8}选民述职|听取[^，。；]{0,10}述职|投票[^，。；]{0,6}测评"
    r"|前(?:全部|全面)?完成(?:代表)?述职[和与]?(?:评议|测评)(?![^，。；])"
    r"|^[（\d一二三四五六七八九十）.、]*(?:第.个?(?:阶段|步)[是为：，]?)?"
    r"(?:集中|会议|大会|现场)?(?:述职(?:[和与]?(?:评议|测评))*|民主(?:评议|测评)|评议测评)[（：\t]",
    "feedback": TELLING,
    "rectification": r"整改(?!情况[存纳归记]入)",
    "archive": r"归档|存档|立卷|装订|整理[^，。；]{0,10}(?:材料|资料|档案)",
    "reporting": rf"{REPORTED}{_BODY}(?!\w{{0,3}}{OFFICES})|向[^，。；]{{0,12}}{_BODY}(?:书面)?(?:报告|汇报)"
    rf"|向[^，。；]{{0,12}}常委会\w{{0,3}}{OFFICES}(?:书面)?(?:报告|汇报)(?!整改|履职|[本个]人)"
    r"|总结(?:阶段|上报|报告|材料|工作)|(?:形成|撰写)[^，。；]{0,8}总结|总结(?:报送?|上报)"
    r"|(?:总结|统计表|汇总表)[^，。；]{0,12}(?:报送?|上报)|(?:报送|上报)[^，。；]{0,12}(?:总结|统计表|汇总表)"
    rf"|(?:(?:工作|活动|述职|评议|开展)情况|小结)(?:书面)?上?报(?!告[交送报])[^，。；]{{0,12}}{OFFICES}",
}
# a meeting about the work to be done, and what deputies report to their voters
_OTHERS = re.compile(r"(?:召开|举行|组织)?[^，。；]{0,20}(?:动员|部署|培训|座谈|工作)(?:大?会|部署会)议?|" + TO_VOTERS)
# what a deputy hands in is no report upward
_OF_DEPUTIES = re.compile(
    rf"(?:{PLANS_MEASURES})(?:，并?[于在][^，。；]{{0,12}})?[^，。；]{{0,10}}{_BODY}"
    rf"|向[^，。；]{{0,12}}{_BODY}(?:书面)?(?:报告|汇报)整改"
    r"|将(?:述职报告|整改情况)(?:书面)?(?:[上提]?[报交]|送)[^，。；]{0,10}主席团"
)
# the words before it, where the office is the sender or its own summary goes along
_BY_THE_OFFICE = re.compile(rf"(?:(?:主席团|{OFFICES})[要应]?[将把]?|(?:工作|活动)总结[和及与、](?:代表的?)?)$")
SO_LONG = rf"(?:(?:{NUMBER}|半)(?:日|天|个工作日|周|个?月)|半年)"


@dataclass(frozen=True, slots=True)
class StageDays:
    """A stage with its days. `sure` is false where the text gives several, or days that have to be counted."""

    first: date
    last: date
    sentences: tuple[Sentence, ...]
    sure: bool
    is_counted: bool = False  # from a limit such as 会后15日内


@dataclass(frozen=True, slots=True)
class _Days:
    first: date | None
    last: date
    sentence: Sentence
    own: bool  # not the phase's
    for_measures: bool  # the day for planning rectification, which does not say when it ends
    title: str  # of the clause, if the days stand in it
    is_shared: bool  # its part of the sentence names other stages too


def schedule(text: SchemeText, year: int) -> dict[str, StageDays]:
    """The stages of which the text says when. Days of the year that it is for are moved to `year`."""
    own_year = text.year or year
    found: dict[str, list[_Days]] = defaultdict(list)
    for sentence in text.sentences:
        for stage, days in _dated(sentence, own_year):
            found[stage].append(days)
    read: dict[str, StageDays] = {}
    for stage in STAGES:
        if stage == "reporting" and "meeting" in read:  # what goes up before the meeting is a deputy's report
            found[stage] = [days for days in found[stage] if not days.is_shared or days.last >= read["meeting"].first]
        if found[stage]:
            before = read if stage == "meeting" else {}  # only meetings need a period; otherwise a deadline stays one
            ends = [days for days in found[stage] if not days.for_measures]
            read[stage] = _together(ends, before) if ends else replace(_together(found[stage], before), sure=False)
    has_own_days = any(days.own and not days.is_shared for days in found["feedback"])
    settled = {stage for stage in read if stage != "feedback" or has_own_days}
    moved = {stage: _moved(days, year - own_year) for stage, days in read.items()}
    return _with_relative(text, moved, settled, own_year)


def _moved(days: StageDays, years: int) -> StageDays:
    """The same days so many years later."""
    return replace(days, first=same_day(days.first, years), last=same_day(days.last, years))


def _dated(sentence: Sentence, year: int) -> Iterator[tuple[str, _Days]]:
    """(stage, its days) for each part of a sentence that has both, or stands below a title that has the days."""
    phase = _phase(sentence, year)
    for part, own in _parts(plain(sentence), year):
        span = own or phase
        if own and own.first is None and phase and phase.first and phase.first <= own.last:
            span = replace(own, first=phase.first)
        if span is None or from_meeting(part):
            continue
        dated = _without_other_times(part, year) if own else part
        only_plans = bool(own and own.first is None) and "整改" not in re.sub(PLANS_MEASURES, "", dated)
        title = next((title for title in sentence.titles[-1:] if title in part), "")
        named = _named(dated) or _named(part)
        for stage in named:
            for_measures = only_plans and stage == "rectification"
            yield stage, _Days(span.first, span.last, sentence, own is not None, for_measures, title, len(named) > 1)


def _named(part: str) -> list[str]:
    words = _OTHERS.sub("", part)
    return [stage for stage in STAGES if naming(stage, words if stage in ("meeting", "feedback") else part)]


def naming(stage: str, words: str) -> re.Match[str] | None:
    """Return where the words name the stage."""
    if stage == "reporting":
        words = _OF_DEPUTIES.sub(_blank_unless_by_the_office, words)
    return re.search(STAGES[stage], words)


def _blank_unless_by_the_office(sent: re.Match[str]) -> str:
    return sent[0] if _BY_THE_OFFICE.search(sent.string[: sent.start()]) else " " * len(sent[0])


def _without_other_times(part: str, year: int) -> str:
    """国庆节前归档，年底前上报: a clause that says when in other words takes no day from its neighbour."""
    return "".join(
        clause
        for clause in clauses_in(part)
        if any(spans(clause, year)) or not (_BY_AN_EVENT.search(clause) or re.search(SO_LONG, clause))
    )


def _phase(sentence: Sentence, year: int) -> Span | None:
    """The days in the innermost title above the sentence that has any."""
    for title in reversed(sentence.titles):
        if title not in sentence.text and (found := list(spans(title, year))):
            return found[0]
    return None


def _parts(words: str, year: int) -> Iterator[tuple[str, Span | None]]:
    """The sentence, cut so that every part has one day or period, with what follows it up to the next."""
    for piece in _pieces(words, year):
        found = list(spans(piece, year))
        if len(found) < 2:  # noqa: PLR2004 - nothing to cut
            yield piece, found[0] if found else None
            continue
        starts = [0] + [max(piece.rfind(sign, 0, span.at) for sign in _BREAKS) + 1 or span.at for span in found[1:]]
        for start, end, span in zip(starts, [*starts[1:], len(piece)], found, strict=True):
            yield piece[start:end], span


def _pieces(words: str, year: int) -> Iterator[str]:
    """Cut a sentence at its semicolons, and between clauses that have days, count from the meeting or from feedback."""
    for piece in words.split("；"):
        start, before = 0, None
        for clause in re.finditer(r"[^，：]+", piece):
            follows_feedback = re.search(STAGES["feedback"], piece[start : clause.start()])
            since = (bool(from_meeting(clause[0])), bool(follows_feedback and _AFTER_FEEDBACK.search(clause[0])))
            if any(since) or any(spans(clause[0], year)):
                if before not in (None, since):
                    yield piece[start : clause.start()]
                    start = clause.start()
                before = since
        yield piece[start:]


def _together(found: Sequence[_Days], before: Mapping[str, StageDays]) -> StageDays:
    """One period of all that is said of a stage: its own days before the phase's, the narrower before the wider."""
    stated = [days for days in found if days.own]
    overruled = {title for days in stated for title in days.sentence.titles if title != days.title}
    own = [days for days in stated if days.title not in overruled] or list(found)
    last = min(days.last for days in own)
    periods = [days for days in own if days.first] or [days for days in found if days.first and days.first <= last]
    first = max((days.first for days in periods if days.first), default=None)
    opening = first or next((days.first for days in reversed(list(before.values())) if days.first <= last), last)
    sentences = tuple(dict.fromkeys(days.sentence for days in own))
    if opening > last:
        return StageDays(own[0].first or own[0].last, own[0].last, sentences, sure=False)
    return StageDays(opening, last, sentences, sure=all(days.last == last for days in own))


def _with_relative(text: SchemeText, read: dict[str, StageDays], settled: set[str], year: int) -> dict[str, StageDays]:
    """会前10日 and 会后15日内, counted from the meeting where its days are known; 反馈后30日内 from feedback.

    `settled`: the stages whose days no limit after the meeting changes.
    """
    meeting = read.get("meeting")
    if meeting is None:
        return read
    for sentence in text.sentences:
        for piece in _pieces(in_months(plain(sentence)), year):
            part = _AFTER_FEEDBACK.sub("在会后", piece) if "整改" in piece and not from_meeting(piece) else piece
            if (named := from_meeting(part)) is None:
                continue
            possible = STAGES if part == piece else ["rectification"]  # what follows feedback is the deputy's work
            for stage in [stage for stage in possible if stage != "meeting" and naming(stage, part)]:
                away = _end_of_work(part, named) if stage == "rectification" else _own_limit(part, stage, named)
                if away is None or (stage in settled and read[stage].sentences[0] != sentence and away.side == "after"):
                    continue
                if away.side == "before" and re.search(STAGES["feedback"], part) and stage in {"feedback", *read}:
                    continue  # results come after the meeting, and passing opinions on comes after collecting them
                if away.side == "before":
                    last = away.counted_from(meeting.first)
                    if stage in read and read[stage].last < last:
                        continue  # the earlier day keeps the limit too
                    first = (
                        min(read[stage].first, last)
                        if stage in read
                        else min((d.first for d in read.values()), default=last)
                    )
                else:
                    first = (meeting if part == piece else read.get("feedback", meeting)).last
                    last = away.counted_from(first)
                sure = away.sure and part == piece
                read[stage] = StageDays(min(first, last), last, (sentence,), sure=sure, is_counted=True)
                settled.add(stage)
    return {stage: read[stage] for stage in STAGES if stage in read}


def _own_limit(part: str, stage: str, named: FromMeeting) -> FromMeeting | None:
    """会后10日内上报，30日内归档: the limit in the stage's clause, or the last one before it. `named` is the first.

    None where that limit counts from something else.
    """
    words = naming(stage, part)
    if words is None:
        return None
    end = words.end() + len(clauses_in(part[words.end() :])[0])
    clauses = [clause for clause in clauses_in(part[:end]) if re.search(LIMIT, clause)]
    if not clauses:
        return named
    if own := from_meeting(clauses[-1]):
        return own
    if named.side == "before" or re.search(rf"[后起]的?{LIMIT}", clauses[-1]):
        return None
    return from_meeting(f"会后{re.findall(LIMIT, clauses[-1])[0]}")


def _end_of_work(part: str, named: FromMeeting) -> FromMeeting | None:
    """会后15日内提出整改措施，3个月内报告整改情况: only the later limit ends the stage. Likewise after feedback."""
    planning = re.search(rf"内[^。；]{{0,20}}?(?:{PLANS_MEASURES}|{STAGES['feedback']}(?![^，]*整改))", part)
    if planning is None or re.search("整改", re.sub(PLANS_MEASURES, "", planning[0])):
        return _own_limit(part, "rectification", named)
    later = re.search(rf"({LIMIT})[^，]*(?:整改|完成)", part[planning.end() :])
    away = from_meeting(f"会后{later[1]}") if later else None
    return replace(away, sure=False) if away else None


def rectify_within(text: SchemeText) -> Iterator[Finding]:
    """反馈后3个月内完成整改. A limit without a start has the previous one's, or follows feedback between them.

    Where no limit of the sentence has a start, both are offered.
    """
    for sentence in text.sentences:
        words = in_months(plain(sentence))
        if "整改" not in words or (work := _FINISHES.search(words)) is None:
            continue
        if work["bare"] and not re.search(rf"整改(?:工作)?[应须要在于]|(?:{PLANS_MEASURES})，", words[: work.start()]):
            continue
        starts = [start for start in _STARTS.finditer(words) if start.end() <= work.start()]
        between = words[starts[-1].end() if starts else 0 : work.end("limit")]
        if re.search(rf"[后起]的?{LIMIT}", between):
            continue
        since = [FROM_MEETING] if not starts or starts[-1]["meeting"] else []
        since += [FROM_FEEDBACK] if not starts or not since or re.search(TELLING, between) else []
        limits = [start + work["limit"] for start in since]
        sure = len(limits) == 1 and not work["reported"] and not re.search(_NOT_FOR_ALL, words)
        yield from (Finding(limit, (sentence,), sure=sure) for limit in limits if limit_named(limit))
