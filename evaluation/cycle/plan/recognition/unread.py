"""The sentences of a scheme for which no rule was found. Pure: no Django."""

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping

from evaluation.cycle.plan.recognition.afterwards import PLANS_MEASURES
from evaluation.cycle.plan.recognition.dates import SEASON, spans
from evaluation.cycle.plan.recognition.findings import Fact
from evaluation.cycle.plan.recognition.quantities import NUMBER, SHARE
from evaluation.cycle.plan.recognition.schedule import SO_LONG, STAGES, StageDays, clauses_in, naming
from evaluation.cycle.plan.recognition.text import SchemeText, Sentence

# read from one word of a sentence
_BY_A_WORD = {"stages", "meeting_name", "reporting_level", "period", "objections", "sign_off"}
# a quantity → the rules that take one of its kind
_QUANTITIES = {
    rf"{NUMBER}个?字": {"word_limit", "word_minimum"},
    rf"{NUMBER}分钟": {"minutes_limit"},
    SHARE: {"coverage", "oral_share", "voters_share", "quorum", "grading", "warnings", "poor_votes"},
    r"(?:\d+|[两二三四五六七八九十]+)[份件户]": set(),
    rf"{NUMBER}月{NUMBER}日[之以]?前|每年{NUMBER}月": {"schedule"},
}
_LASTING = rf"(?:{NUMBER}|半)(?:个月|天|个工作日)|半年|[日周月][之以]?内"
# too loose to date a stage by, and good enough to ask
_HINTS = {"meeting": r"(?:述职|评议|测评)大?会(?![前后])", "reporting": r"报送?\w{0,6}常委会|向\w{0,8}常委会"}
_DAY = rf"{NUMBER}月(?:{NUMBER}日|底|[上中下]旬)"
_TIME_LIMIT = re.compile(rf"{SO_LONG}[之以]?内|不得?超过{SO_LONG}")
_TAKE_A_LIMIT = {"measures_days", "objection_days"}  # one each
_ANY_YEAR = 2000
_SHORTEST = 8  # signs; less is a name, a date or a salutation


def unread(
    text: SchemeText,
    rules: Mapping[str, Fact],
    items: Iterable[Sentence],
    dated: Iterable[Sentence],
    counted: Iterable[Sentence] = (),
) -> tuple[Sentence, ...]:
    """Sentences that gave no rule, item or day, and those with a quantity or time limit that no rule took.

    `counted`: a sentence once for each day that was counted from a limit in it.
    """
    limits = Counter(counted)
    read: dict[Sentence, set[str]] = defaultdict(set)
    for key in rules.keys() - _BY_A_WORD:
        for finding in rules[key].findings:
            for sentence in finding.sentences:
                read[sentence].add(key)
    for sentence in dated:
        read[sentence].add("schedule")
    listed = {sentence.line for sentence in items}
    return tuple(
        sentence
        for line in text.lines
        for sentence in line.sentences
        if sentence.line not in listed
        and sentence.text != text.title
        and not _is_heading(sentence, is_title=line.is_title)
        and _has_more(sentence.text, read[sentence], limits[sentence])
    )


def not_taken(
    text: SchemeText, schedule: Mapping[str, StageDays], unread: Collection[Sentence], stage: str
) -> tuple[Sentence, ...]:
    """整改期限为半年, 国庆节前归档: the sentences that seem to time a stage and did not give its days."""
    if stage not in STAGES:
        return ()
    if own := schedule.get(stage):
        time = "" if stage == "meeting" else f"{_LASTING}|{_DAY}"
        others = [sentence for sentence in _but_titles(unread, own.sentences) if sentence not in own.sentences]
    else:
        time = rf"{NUMBER}月" if stage == "meeting" else SO_LONG  # a limit beside the meeting counts from it
        handing_in = schedule["drafting"].sentences if "drafting" in schedule else ()
        others = [sentence for sentence in text.sentences if sentence not in handing_in]
    return tuple(
        sentence
        for sentence in others
        if ((time and re.search(time, sentence.text)) or re.search(SEASON, sentence.text))
        and (_names(sentence.text, stage) or (stage in _HINTS and re.search(_HINTS[stage], sentence.text)))
    )


def with_a_time(unread: Iterable[Sentence], schedule: Mapping[str, StageDays]) -> list[Sentence]:
    """Those that name a day or a limit. The period in a title above a stage is read, and a date line is no time."""
    dated = [sentence for days in schedule.values() for sentence in days.sentences]
    return [
        sentence
        for sentence in _but_titles(unread, dated)
        if _says_when(sentence.text) and not re.fullmatch(rf"{NUMBER}年(?:{_DAY}|{NUMBER}月)", sentence.text)
    ]


def _says_when(words: str) -> bool:
    return any(spans(words, _ANY_YEAR)) or bool(re.search(f"{_LASTING}|{SEASON}", words))


def _but_titles(sentences: Iterable[Sentence], below: Collection[Sentence]) -> list[Sentence]:
    titles = {title for sentence in below for title in sentence.titles if _says_when(title)}
    return [each for each in sentences if each in below or not any(title in each.text for title in titles)]


def _names(clause: str, stage: str) -> bool:
    """The days for planning measures are a rule, and do not time rectification."""
    return bool(naming(stage, re.sub(PLANS_MEASURES, "", clause) if stage == "rectification" else clause))


def _shares_limit(words: str) -> bool:
    """会后15日内反馈并提出整改措施: one limit serves the rule for measures and a stage."""
    timed = (clauses_in(after.lstrip("，"))[0] for after in _TIME_LIMIT.split(words)[1:])
    return any(re.search(PLANS_MEASURES, clause) and _names(clause, stage) for clause in timed for stage in STAGES)


def _is_heading(sentence: Sentence, *, is_title: bool) -> bool:
    if len(sentence.text) < _SHORTEST or sentence.text.endswith("："):
        return True
    return (is_title or not sentence.line) and not re.search(r"[，。；]|应当?|必?须|不得", sentence.text)


def _has_more(words: str, keys: set[str], counted: int) -> bool:
    if any(re.search(_DAY, clause) and re.search(PLANS_MEASURES, clause) for clause in clauses_in(words)):
        return True  # the rule for measures holds a number of days, not a day
    counted = counted or len(keys & {"feedback_days", "rectify_within"})  # each also gives the day of its stage
    shared = bool(counted) and "measures_days" in keys and _shares_limit(words)
    if len(_TIME_LIMIT.findall(words)) > len(keys & _TAKE_A_LIMIT) + counted - shared:
        return True
    return not keys or any(re.search(quantity, words) and not keys & takers for quantity, takers in _QUANTITIES.items())
