"""How results are made known, and to whom the year is reported. Pure: no Django."""

import re
from collections import Counter
from collections.abc import Iterator

from evaluation.cycle.plan.recognition.findings import Finding
from evaluation.cycle.plan.recognition.text import SchemeText, Sentence
from evaluation.cycle.plan.recognition.vocabulary import NOT, OFFICES, clauses, plain

_HERE = r"(?:当场|现场|当众|会上|会场|即时|当即)"
_TELL = r"(?:宣布|公布|公开(?!述职|承诺|栏)|通报(?!批评|表扬)|揭晓|宣读|亮分|公示|张榜|公告)"
_RESULT = r"结果|票数|得票|得分|(?:测评|评议|评测)(?:情况|等次)"
_ELSE = r"名单|办法|纪律|议程|开始|结束|承诺|报告|整改|人选|通知|方案|时间|事项|电话|联系方式"  # is told as well
_NOT_HERE = re.compile(rf"{NOT}\w{{0,6}}{_HERE}\w{{0,6}}{_TELL}|{_HERE}{NOT}\w{{0,3}}{_TELL}")
_NOT_AT_ALL = re.compile(rf"{NOT}\w{{0,6}}{_TELL}")
_AT_THE_MEETING = re.compile(rf"{_HERE}[^，；]{{0,20}}(?!公示){_TELL}|(?:主持人|监票人)\w{{0,8}}(?:宣布|公布|宣读)")
_LATER = re.compile(r"会后|事后|结束后|择期|另行|日内|周内|公示|张榜|公告|公开栏|网站|公众号|媒体|向社会")
_IN_PRIVATE = re.compile(
    r"会后[^。；]{0,30}(?:反馈|告知|转告)|(?:个别|单独|当面)(?:反馈|告知)"
    r"|(?:反馈|告知)[^，。；]{0,8}本人|本人(?:书面)?反馈"
)


def _tellings(text: SchemeText) -> Iterator[tuple[str, Sentence]]:
    """Each clause that makes results known or forbids it: "here", "not here", "never", "later" or "sometime"."""
    for sentence in text.sentences:
        words = plain(sentence)
        if not re.search(rf"{_RESULT}|测评|评测|投票|计票", words + sentence.title):
            continue
        for clause in (part for whole in clauses(words) for part in re.split(r"并(?!宣布|公布结果)|同时|但", whole)):
            if not re.search(_TELL, clause) or (re.search(_ELSE, clause) and not re.search(_RESULT, clause)):
                continue
            if _NOT_HERE.search(clause):
                yield "not here", sentence
            elif _NOT_AT_ALL.search(clause):
                yield "never", sentence
            elif _AT_THE_MEETING.search(clause):
                yield "here", sentence
            elif re.search(_RESULT, words):
                yield "later" if _LATER.search(clause) or "会后" in words.partition(clause)[0] else "sometime", sentence


def announce(text: SchemeText) -> Iterator[Finding]:
    """Feedback means “not at the meeting” only where nothing says that results are made known at some time."""
    told = list(_tellings(text))
    stated = {"here": "on_the_spot", "not here": "private"}
    if findings := [Finding(stated[when], (sentence,)) for when, sentence in told if when in stated]:
        yield from findings
        return
    private = [sentence for when, sentence in told if when == "never" or (when == "later" and "会后" in sentence.text)]
    private += [s for s in text.sentences if _IN_PRIVATE.search(plain(s)) and re.search(_RESULT, s.text + s.title)]
    unclear = [sentence for when, sentence in told if when == "sometime" or (when == "later" and not private)]
    for sentence in unclear:
        yield Finding("on_the_spot", (sentence,), sure=False)
    yield from (Finding("private", (sentence,), sure=not unclear) for sentence in private or unclear)


def published_later(text: SchemeText) -> Iterator[Finding]:
    """应予公布 without a time is met by an announcement at the meeting, where the text has one."""
    told = list(_tellings(text))
    announced = any(when == "here" for when, _sentence in told)
    for when, sentence in told:
        if when == "later" or (when == "sometime" and not announced):
            is_sure = when == "later" or not re.search("宣布|通报|宣读", sentence.text)
            yield Finding(
                value=True, sentences=(sentence,), sure=is_sure and not re.search("可以?|视情", sentence.text)
            )


OF_THE_YEAR = re.compile(
    r"(?:测评|评议|评测)\w{0,4}(?:结果|情况)|述职(?:评议)?(?:工作|活动)?(?:情况|总结)|总结(?:报告|材料|归档|上报)|工作总结"
)
_COMMITTEE = r"(?:人大|人民代表大会)?(?:常委会|常务委员会)"
_SENT = (
    r"(?:报送|报告|汇报|上报|提交|提请|呈报|抄报|报)[给至到]?|向(?=[^，。；]{0,24}(?:报告|汇报|报送|备案))|[或和及、]"
)
_TO = re.compile(
    rf"(?P<sent>{_SENT})(?P<body>(?:(?![报向])[\w（）]){{0,12}}?"
    rf"(?:主席团|主任会议|党委|[县区市]委(?!员)|{_COMMITTEE}(?!\w{{0,3}}{OFFICES}|组成|领导|主任会议)))"
)
_LEVEL = re.compile(rf"([省市州县区旗乡镇])）?(?:{_COMMITTEE}|(?:人大)?主席团)")
_RANK = {sign: rank for rank, signs in enumerate(("乡镇", "县区旗", "市州", "省")) for sign in signs}
_TO_AN_OFFICE = re.compile(
    rf"(?:报送|上报|呈报|报告|报|向)[给至到]?(?P<body>(?:(?![报向])\w){{0,8}}?(?P<level>[省市州县区旗])"
    rf"(?:{_COMMITTEE}|人大)\w{{0,3}}?{OFFICES})"
)


def _addressees(text: SchemeText) -> Iterator[tuple[str, Sentence]]:
    for sentence in text.sentences:
        if OF_THE_YEAR.search(plain(sentence) + sentence.title):
            end = None
            for match in _TO.finditer(plain(sentence)):
                if match["sent"] not in "或和及、" or match.start() == end:  # a second body directly behind the first
                    end = match.end()
                    yield match["body"], sentence


def _higher_offices(text: SchemeText, own: str) -> Iterator[tuple[str, Sentence]]:
    """县人大常委会代表工委 is whom a town reports to. In a county's own scheme it only collects the papers."""
    for sentence in text.sentences if own else ():
        for clause in filter(OF_THE_YEAR.search, clauses(plain(sentence))):
            for match in _TO_AN_OFFICE.finditer(clause):
                if _RANK[match["level"]] > _RANK[own]:
                    yield match["body"], sentence


def _own_level(text: SchemeText) -> str:
    """The sign of the body that the text names most as acting: 县 for 县人大常委会; empty if it names none."""
    others = rf"(?:根据|依据|按照|邀请|贯彻|落实)[^，。；]*|(?:上报|报送|报|向)(?![^，。；]*述职)\w{{0,10}}{_COMMITTEE}"
    signs = Counter(sign for s in text.sentences for sign in _LEVEL.findall(re.sub(others, "", plain(s))))
    return next((sign for sign, _count in signs.most_common(1)), "")


def _readings(body: str, own: str) -> tuple[str | None, ...]:
    """What a body can be to the office whose level has the sign `own`."""
    if body.endswith("主席团"):
        return ("presidium",)
    if not re.search(_COMMITTEE + "$", body):
        return (None,)
    if re.search(r"所在|所属|其本级", body):
        return ("own_congress",)
    if re.search(r"上一?级", body):
        return ("higher",)
    level = _LEVEL.search(body)
    if level is None or level[1] == own:
        return ("committee",)
    return ("higher",) if own else ("committee", "higher")


def report_to(text: SchemeText) -> Iterator[Finding]:
    """报市人大常委会 is the office's own committee in a city, and a higher one in a county."""
    own = _own_level(text)
    for body, sentence in _addressees(text):
        yield from (Finding(reading, (sentence,)) for reading in _readings(body, own))
    yield from (Finding("higher", (sentence,)) for _body, sentence in _higher_offices(text, own))


def report_to_name(text: SchemeText) -> Iterator[Finding]:
    """The name of a higher body, as the text has it."""
    own, addressees = _own_level(text), list(_addressees(text))
    offices = list(_higher_offices(text, own))
    named = addressees + offices
    for body, sentence in addressees:
        if "higher" in _readings(body, own) and _LEVEL.search(body):
            yield Finding(body, (sentence,), sure=all(other == body for other, _sentence in named))
    for body, sentence in offices:
        yield Finding(body, (sentence,), sure=all(other == body for other, _sentence in named))
