"""Who reports, how often everybody does, who is invited who speaks, and how many voters come. Pure: no Django."""

import re
from collections.abc import Collection, Iterator
from typing import Any

from documents.spelling import comparable
from evaluation.cycle.plan.recognition.findings import Finding
from evaluation.cycle.plan.recognition.quantities import SHARE, Amount, amounts, bounds, number, share
from evaluation.cycle.plan.recognition.text import Line, SchemeText, Sentence
from evaluation.cycle.plan.recognition.vocabulary import clauses, plain

_LEVELS = {"省": "province", "市": "city", "区": "district", "县": "county", "乡": "town", "镇": "town"}
_TERM = r"(?:第\w{1,4}届|级|两级|三级)?"
_ELECTED = (
    rf"(?P<levels>(?:[省市区县乡镇]{_TERM}[、和及]?(?:\w{{0,6}}(?=[省市区县乡镇]第))?)+)(?:人民代表大会|人大)?代表"
)
_REPORTS = (
    re.compile(rf"(?:述职|评议)(?:评议)?(?:的|对象为?：?)\w{{0,4}}?{_ELECTED}"),
    re.compile(rf"{_ELECTED}(?:向|进行|开展)?[^，。；]{{0,14}}述职"),
)


def reporting_level(text: SchemeText) -> Iterator[Finding]:
    """Deputies of which congresses report. A title that names only some of the 两级 or 三级 in the text gives way."""
    named = list(_levels_named(text))
    counted = [set(finding.value) for finding, is_counted in named if is_counted]
    for finding, _is_counted in named:
        is_title = text.title and text.title in finding.sentences[0].text
        is_quota = "share_level" in dict(_coverage_in(plain(finding.sentences[0])))
        wider = [set(other.value) for other, _is_counted in named] if is_quota else counted if is_title else []
        if not any(set(finding.value) < levels for levels in wider):
            yield finding


def _levels_named(text: SchemeText) -> Iterator[tuple[Finding, bool]]:
    """Yield the levels that are named with 述职 or under 述职对象, and whether the text says how many they are."""
    order = list(dict.fromkeys(_LEVELS.values()))
    for sentence in text.sentences:
        words = re.sub(r"邀请[^。；]*", "", plain(sentence))
        words = re.sub(r"[辖选地社片园城市]区", "", words)
        words = "述职对象：" * bool(re.search("(?:述职|评议)的?(?:对象|范围)$", sentence.title)) + words
        for found in (match for pattern in _REPORTS for match in pattern.finditer(words)):
            levels = {_LEVELS[sign] for sign in re.sub(r"第\w+?届", "", found["levels"]) if sign in _LEVELS}
            yield Finding(sorted(levels, key=order.index), (sentence,)), found["levels"].endswith(("两级", "三级"))


_INVITED = re.compile(
    r"邀请(?P<who>[^。；]+?)(?:等(?:人员|同志)?|代表性人士)?(?:列席|参加|出席|到会|参会|观摩|旁听|到场|与会)(?P<what>[^。；，]*)"
)


def invited(text: SchemeText) -> Iterator[Finding]:
    """Who is invited without a vote."""
    for sentence in text.sentences:
        found = _INVITED.search(sentence.text)
        if found and not re.search(r"测评|投票|打分", found["what"]):
            yield Finding(found["who"].strip("，"), (sentence,), sure="选民" not in found["who"])


_EACH = re.compile(
    r"每(?:个|一|位|名)?(?:行政村|自然村|村|社区|居委会|小组|单位|片区?|网格|代表)|走访|联系|接待|征求|座谈"
)
_OF_VOTERS = re.compile(r"选民(?:代表)?[^。；]{0,36}$|(?:参会|到会|与会|参加测评)的?(?:人员|人数)[^。；，]{0,12}$")
ELECTORATE = r"(?:选区|登记|全体)的?选民|选民(?:总数|总人数|人?数的)"


def _voters(text: SchemeText) -> Iterator[tuple[Sentence, Amount]]:
    """The numbers of people that are those of a meeting's voters."""
    for sentence in text.sentences:
        for amount in amounts(sentence.text, "[人名位]"):
            before, after = sentence.text[: amount.start], sentence.text[amount.end :]
            named = _OF_VOTERS.search(before)
            if not (named or re.match(r"的?(?:原?选区)?选民", after)) or re.match(
                r"的?(?:人大|述职)?代表|监票|计票", after
            ):
                continue
            if not _EACH.search((named[0] if named else "") + clauses(before)[-1]) and not before.endswith(
                ("每", "各")
            ):
                yield sentence, amount


def voters_about(text: SchemeText) -> Iterator[Finding]:
    """About how many voters a meeting has; a range or a largest number is asked about."""
    for sentence, amount in _voters(text):
        if amount.about or amount.most:
            for count in filter(None, (amount.least, amount.most, amount.about)):
                yield Finding(count, (sentence,), sure=bool(amount.about))


def voters_minimum(text: SchemeText) -> Iterator[Finding]:
    """不少于30人, 30人以上."""
    yield from (Finding(amount.least, (s,)) for s, amount in _voters(text) if amount.least and not amount.most)


def voters_share(text: SchemeText) -> Iterator[Finding]:
    """参加的选民不少于选区选民总数的2%."""
    for sentence in text.sentences:
        if re.search(r"参加|到会|参会|与会|出席|选民代表", sentence.text):
            for clause in clauses(sentence.text):
                if re.search(ELECTORATE, clause) and not re.search(r"票|满意|称职|联名|罢免|述职的代表", clause):
                    for bound in bounds(clause):
                        yield Finding(str(bound.share), (sentence,), sure=not bound.below)


_ORAL = r"口头|(?:会议|大会|会上|现场|当面)(?:进行|作)?述职"
_WRITTEN = r"书面(?:形式|方式)?(?:进行)?述职(?!报告|材料)"


def oral_share(text: SchemeText) -> Iterator[Finding]:
    """The share that speaks, or what the share that writes leaves."""
    for sentence in text.sentences:
        for clause in clauses(sentence.text):
            part = share(clause)
            if part is None or part > 1 or re.search(rf"票|出席|到会|{ELECTORATE}(?!\w{{0,4}}述职)", clause):
                continue
            oral, written = re.search(_ORAL, clause), re.search(_WRITTEN, clause)
            if oral:
                yield Finding(str(part), (sentence,), sure=not written)
            elif written:
                yield Finding(str(1 - part), (sentence,))
            elif re.search(_ORAL, sentence.text) and re.search(rf"{_WRITTEN}|口头", sentence.text):
                yield Finding(str(part), (sentence,), sure=False)


_A_TIME = r"(?:(?:述职|报告)(?:评议|履职情况)?(?:至少|不少于)?[一1]次|[一1]次(?:口头|书面)?(?:述职|履职情况))"
_ONCE = re.compile(
    rf"(?:届内|任期内?|每届|一届|本届)[^，。；]{{0,20}}{_A_TIME}|(?:届内|任期内?)[^，。；]{{0,10}}轮[^，。；]{{0,4}}一[遍次]"
)
_WITHIN = re.compile(
    r"(?<!\d)(?P<years>\d|[一二两三四五])年(?:之?内|时间)?[^，。；]{0,10}(?:完成|轮|全覆盖|述职一[遍次])"
)
_EVERY = re.compile(
    rf"每(?P<years>[二两三23])?年度?[^，。；]{{0,20}}{_A_TIME}"
    rf"|一年一述|代表(?:应当?|都要|均须?|要|须)*每年[都均应当要须]*向\w{{0,10}}(?:述职|报告)"
)
_OF_ONE_LEVEL = re.compile(r"(?:的|于|安排|组织|每年|^)([省市区县乡镇])(?:(?<=乡)镇)?(?:级|级?人大)?代表")
_A_YEAR = re.compile(r"每年|今年|本年度?|每批|确定|安排|组织")


def coverage(text: SchemeText) -> Iterator[Finding]:
    """How often everybody reports, put together from all sentences that say something of it."""
    stated = [(part, value, sentence) for sentence in text.sentences for part, value in _coverage_in(plain(sentence))]
    reporting = {level for finding, _is_counted in _levels_named(text) for level in finding.value}
    stated = [each for each in stated if each[0] not in {"share_level", "due_level"} or {each[1]} < reporting]
    sentences = tuple(dict.fromkeys(sentence for _part, _value, sentence in stated))
    silent: dict[str, Any] = {"every_years": 0, "once_a_term": False, "share_a_year": ""}
    for order in (stated, stated[::-1]) if stated else ():  # two values for one part make two readings
        yield Finding(silent | {part: value for part, value, _sentence in order}, sentences)


def _coverage_in(words: str) -> Iterator[tuple[str, Any]]:
    for clause in clauses(words):
        if re.search(r"票|测评|出席|到会|应到|提问|整改", clause):
            continue
        every, part = _EVERY.search(clause), share(clause)
        if _ONCE.search(clause) and not every:
            yield "once_a_term", True
            yield from (("due_level", level) for level in _only_level(clause))
        if every and not part and not re.search(r"组织|安排|召开|举行|部分|若干|听取|主席团|常委会(?:每|应)", clause):
            yield "every_years", number(every["years"] or "1")
        elif within := _WITHIN.search(clause):
            yield "every_years", number(within["years"])
        others = re.search(rf"{_ORAL}|{_WRITTEN}|{ELECTORATE}(?!\w{{0,4}}述职)|选民代表|优秀|满意|称职|表彰", clause)
        if part and part <= 1 and not others and _A_YEAR.search(words) and re.search(r"代表|述职|每年安排", clause):
            yield "share_a_year", str(part)
            yield from (("share_level", level) for level in _only_level(clause) if _OF_ONE_LEVEL.search(clause))
            if re.search(rf"(?:不[得能应]?[少低]于|至少)[^，。；%\d]{{0,20}}?(?:{SHARE})|(?:{SHARE})及?以上", clause):
                yield "at_least", True


def _only_level(clause: str) -> set[str]:
    """Return the level of the deputies whom a clause names; nothing if it names none or several."""
    listed = re.findall(r"((?:[省市区县乡镇]级?[、和及]?)+)(?:两级)?(?:人大)?代表", clause)
    named = {_LEVELS[sign] for signs in listed for sign in signs if sign in _LEVELS}
    return named if len(named) == 1 else set()


_LISTS = re.compile(
    r"(?:述职|评议)的?(?:\w{0,8}代表|对象|人员|人选|名单)|(?:名|位|等|安排|确定)[^，。；]{0,40}代表[^，。；]{0,14}述职"
)
_OTHER_PART = re.compile(r"组长|主任|主席(?!团)|主持|负责|联系人|联络员|成员|监票|计票|邀请|列席|已于|已述职|去年|上年")
_WITH_A_TASK = re.compile(r"领导小组|主持|负责|联系人|监票|计票|邀请|列席|已于|已述职|去年|上年")
_A_HEADING = 20  # signs


def named_as_reporting(text: SchemeText, names: Collection[str]) -> set[str]:
    """Those of the names that stand in a sentence about who reports, or under such a heading."""
    known = {comparable(name): name for name in names}
    longest_first = re.compile("|".join(map(re.escape, sorted(known, key=len, reverse=True))))
    parts = map(comparable, _about_who_reports(text)) if known else ()
    return {known[name] for part in parts for name in longest_first.findall(part)}


def _about_who_reports(text: SchemeText) -> Iterator[str]:
    heading: Line | None = None
    for line in text.lines:
        if heading and line.level is not None and heading.level is not None and line.level <= heading.level:
            heading = None
        if heading and heading.level is None and line.is_title and line.level is not None:
            heading = None
        if heading:
            yield from (part for part in re.split("[，。；]", line.words) if not _WITH_A_TASK.search(part))
        elif _LISTS.search(line.words) and len(line.words) <= _A_HEADING and not re.search("[，。]|：.", line.words):
            heading = None if line.words == text.title else line
        else:
            for sentence in (each.text for each in line.sentences if _LISTS.search(each.text)):
                parts = re.split("[，；]", re.sub("（[^）]*）", "", sentence))
                yield from (part for part in parts if not _OTHER_PART.search(part))
