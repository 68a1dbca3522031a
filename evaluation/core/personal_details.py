"""Finds and masks what identifies a person in a text. Pure.

Numbers are certain enough to be masked always. Names and addresses are only proposed to whoever approves the text.
"""

import re
from collections.abc import Iterable, Iterator
from itertools import groupby

MASK = "×××"
Span = tuple[int, int]

_NARROW = str.maketrans("０１２３４５６７８９（）－—–＋＠Ｘ", "0123456789()---+@X")
MOBILE = re.compile(r"(?<!\d)(?:\+?86[\s-]?)?1[3-9]\d[\s-]?\d{4}[\s-]?\d{4}(?!\d)")
IDENTITY = re.compile(r"(?<!\d)[1-9]\d{5}(?:19|20)\d{9}[\dXx](?!\d)")
LANDLINE = re.compile(r"(?<![\d.])(?:\(0\d{2,3}\)|0\d{2,3})[\s-]?[2-9]\d{2,3}[\s-]?\d{4}(?!\d)")
_CALL = "电话|座机|热线|传真|致电|拨打|回电|联系"
LOCAL_NUMBER = re.compile(rf"(?:{_CALL})[^\d，。；\n]{{0,6}}(?P<it>[2-9]\d{{2,3}}[\s-]?\d{{4}})(?![\d元])")
EMAIL = re.compile(r"[A-Za-z0-9._+-]{1,64}@[A-Za-z0-9-]+(?:\.[A-Za-z0-9-]+)+")
NUMBERS = (IDENTITY, MOBILE, LANDLINE, LOCAL_NUMBER, EMAIL)

_SURNAME = (
    "(?:欧阳|司马|上官|诸葛|[王李张刘陈杨黄赵吴周徐孙马朱胡郭何林罗高郑梁谢宋唐许韩邓冯曹彭曾肖萧田董潘袁蔡蒋余于杜叶程魏苏"
    "吕丁任卢姚沈钟姜崔谭陆范汪廖石金韦贾夏付傅方邹熊白孟秦邱侯江尹薛闫阎段雷龙黎史陶贺毛郝顾龚邵万覃武钱戴严莫孔向常汤康易乔赖文])"
)
_RELATIVE = (
    "其[子女父母妻夫兄弟姐妹孙]|儿子|女儿|儿媳|女婿|父亲|母亲|妻子|丈夫|爱人|老伴|"
    "孙子|孙女|哥哥|弟弟|姐姐|妹妹|邻居|患者"
)
_BEFORE_NAME = rf"{_RELATIVE}|我是|我叫|村民|居民|群众|选民|住户|业主|户主|联系人|姓名|\d[室号组]"
_AFTER_NAME = "反映|来电|来信|表示|提出|同志|先生|女士|老人|等|家|的|说|和|与|因|患|称"
_GIVEN = rf"(?:(?!{_AFTER_NAME})[\u4e00-\u9fff]){{1,2}}"
NAMES = (
    re.compile(rf"(?:{_BEFORE_NAME})[:： ]?(?P<it>{_SURNAME}{_GIVEN})"),
    re.compile(rf"{_SURNAME}(?:{_GIVEN})?(?:先生|女士|大爷|大妈|阿姨|奶奶|爷爷|师傅|同志|老人)"),
    re.compile(rf"(?<![\u4e00-\u9fff]){_SURNAME}{_GIVEN}(?=反映|来电|来信|一家|家[的里中住])"),
)
_BUILDING = "[0-9一二三四五六七八九十]{1,5}(?:号楼|号院|栋|幢|单元)"
_FLAT = r"(?:-?(?:\d{1,2}-)?\d{3,4}(?![\d室弄组年元米户人个名])[号房]?)?"  # 3栋502
ADDRESSES = (re.compile(rf"(?:(?<=[路街巷道村弄同])\d{{1,5}}号(?![楼院])|{_BUILDING}{_FLAT}|\d{{1,5}}[室弄组])+"),)
# Proposed only in a text that comes from a voter, where they are likely to be about that voter.
HEALTH = (
    re.compile(
        r"(?<![隐水忧祸疾])患有?(?![者病])[\u4e00-\u9fff]{1,6}?[症病癌炎瘤]|(?:[肺肝胃肠血]|乳腺|食[道管]|宫颈)癌|癌症|肿瘤|"
        r"(?:尿毒|抑郁|自闭|孤独|精神分裂)症?|(?:白血|糖尿|心脏|精神|艾滋|尘肺)病|乙肝|肺?结核|癫痫|痴呆|中风|脑[梗瘫]|"
        r"[偏截]瘫|瘫痪在床|失明|聋哑|[一二三四]级残疾"
    ),
)
# Numbers that may be a telephone, a bank card or a licence plate, but may as well be a sum or a file number.
OTHER_NUMBERS = (re.compile(r"(?<![\d.])\d{7,}(?![\d.元万亿米吨亩人平])|[\u4e00-\u9fff][A-Z][·\s]?[A-Z0-9]{5,6}"),)
_CLAUSE = re.compile(r"[^\s，。；！？,;!?]{4,}")
_PASSAGE = re.compile(r"[^\s，。；！？,;!?×]{3,}")
_LONG_ECHO = 6  # characters in a row that two texts hardly share by chance


def spans_of(text: str, patterns: Iterable[re.Pattern[str]]) -> Iterator[Span]:
    """Where the patterns match, or their group `it`. Full-width digits count as digits."""
    narrow = text.translate(_NARROW)
    for pattern in patterns:
        yield from (match.span(pattern.groupindex.get("it", 0)) for match in pattern.finditer(narrow))


def places_of(text: str, passages: Iterable[str]) -> Iterator[Span]:
    for passage in filter(None, passages):
        yield from (match.span() for match in re.finditer(re.escape(passage), text))


def quoted(text: str, source: str) -> list[str]:
    """The clauses of `source` that `text` repeats word for word."""
    return [clause for clause in _CLAUSE.findall(source) if clause in text]


def echoed(text: str, source: str) -> list[str]:
    """The passages of `text` that repeat a clause or a long run of `source`, however either is punctuated."""
    text, source = masked(text), masked(source)  # parts of a telephone number are nobody's words
    places = [place for place, sign in enumerate(text) if sign.isalnum()]
    letters, said = "".join(text[place] for place in places), "".join(filter(str.isalnum, source))
    clauses = {
        "".join(filter(str.isalnum, clause)) for clause in _CLAUSE.findall(f"{text} {source}".replace(MASK, " "))
    }
    runs = {said[start : start + _LONG_ECHO] for start in range(len(said) - _LONG_ECHO + 1)}
    shared = places_of(letters, (run for run in clauses | runs if run in said and run in letters))
    spans = [(places[start], places[end - 1] + 1) for start, end in shared]
    marked = "\n".join(run for run, is_inside in pieces(text, spans) if is_inside)
    return list(dict.fromkeys(_PASSAGE.findall(marked)))


def without_numbers_of(text: str, phone: str, *words: str) -> str:
    """Mask one person's numbers, however they are spaced: their `phone`, and those in their own `words`."""
    own = re.findall(r"\d(?:[\s-]?\d){6,10}", phone.translate(_NARROW))
    own += [said[start:end] for said in (phone, *words) for start, end in spans_of(said, NUMBERS)]
    bare = {re.sub(r"^\+?86(?=\d{11}$)", "", re.sub(r"[\s()-]", "", number.translate(_NARROW))) for number in own}
    patterns = (re.compile(r"[\s().-]{0,2}".join(map(re.escape, number))) for number in bare)
    return "".join(MASK if is_inside else run for run, is_inside in pieces(text, spans_of(text, patterns)))


def pieces(text: str, spans: Iterable[Span]) -> Iterator[tuple[str, bool]]:
    """Cut the text into runs, each with whether it lies inside a span. Spans may overlap."""
    inside = {place for start, end in spans for place in range(start, end)}
    for is_inside, run in groupby(enumerate(text), lambda pair: pair[0] in inside):
        yield "".join(sign for _place, sign in run), is_inside


def masked(text: str, passages: Iterable[str] = ()) -> str:
    """Replace the numbers of people, and these passages, with ×××."""
    spans = [*spans_of(text, NUMBERS), *places_of(text, passages)]
    return "".join(MASK if is_inside else run for run, is_inside in pieces(text, spans)) if spans else text


def without_numbers(text: str) -> str:
    """Replace each telephone number, identity card number and email address with ×××."""
    return masked(text)
