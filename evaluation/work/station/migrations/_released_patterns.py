"""The patterns for numbers, names and addresses with which released migrations read stored texts. Never change them."""

import re
from collections.abc import Collection, Iterable, Iterator
from itertools import groupby
from typing import Literal, NamedTuple

MASK = "×××"
TITLE = 40  # characters
Span = tuple[int, int]

_NARROW = str.maketrans("０１２３４５６７８９（）－—–＋＠Ｘ", "0123456789()---+@X")
MOBILE = re.compile(r"(?<!\d)(?:\+?86[\s-]?)?1[3-9]\d[\s-]?\d{4}[\s-]?\d{4}(?!\d)")
IDENTITY = re.compile(r"(?<!\d)[1-9]\d{5}(?:19|20)\d{9}[\dXx](?!\d)")
LANDLINE = re.compile(r"(?<![\d.])(?:\(0\d{2,3}\)|0\d{2,3})[\s-]?[2-9]\d{2,3}[\s-]?\d{4}(?!\d)")
_CALL = "电话|座机|热线|传真|致电|拨打|回电|联系"
LOCAL_NUMBER = re.compile(rf"(?:{_CALL})[^\d，。；\n]{{0,6}}(?P<it>[2-9]\d{{2,3}}[\s-]?\d{{4}})(?![\d元])")
EMAIL = re.compile(r"[A-Za-z0-9._+-]{1,64}@[A-Za-z0-9-]+(?:\.[A-Za-z0-9-]+)+")
_MESSENGER = r"(?:[微威薇vV]信|扣扣|抖音|(?<![A-Za-z])(?i:wechat|weixin|vx|wx|qq))"
_ACCOUNT_IS = r"(?:[账帐]?号码?|(?i:id))?[\s:：是为(]{0,3}"
ACCOUNTS = (
    re.compile(rf"{_MESSENGER}{_ACCOUNT_IS}(?P<it>[A-Za-z][A-Za-z0-9_-]{{4,27}}|[1-9]\d{{5,11}}(?![\d元块万]|\.\d))"),
    re.compile(r"wxid_[A-Za-z0-9_-]+"),
)
_NUMERAL = "[〇零○一幺二三四五六七八九壹贰叁肆伍陆柒捌玖]"
_DIGIT = rf"(?:[\s-]?(?:\d|{_NUMERAL}))"
_SPELLED = rf"(?<!\d)(?=[\d\s-]{{0,10}}{_NUMERAL})"
# Numerals also begin and end words (张三, 一直), so only the length says where such a number ends.
SPELLED_NUMBERS = (
    re.compile(rf"(?={_NUMERAL}){_DIGIT}{{17}}(?:{_DIGIT}|[Xx])"),
    re.compile(rf"{_SPELLED}[1一幺壹][3-9三四五六七八九叁肆伍陆柒捌玖]{_DIGIT}{{9}}"),
    re.compile(rf"(?<!二)[〇零○]{_DIGIT}{{10,11}}"),
    re.compile(rf"(?:{_CALL})[^\d，。；\n]{{0,6}}?(?P<it>{_NUMERAL}{_DIGIT}{{6,7}})"),
)
NUMBERS = (IDENTITY, MOBILE, LANDLINE, LOCAL_NUMBER, EMAIL, *ACCOUNTS, *SPELLED_NUMBERS)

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
_OF_NAME = rf"(?!{_AFTER_NAME})[\u4e00-\u9fff]"
_GIVEN = rf"{_OF_NAME}(?:(?![在被把骑]){_OF_NAME})?"
NAMES = (
    re.compile(rf"(?:{_BEFORE_NAME})[:： ]?(?P<it>{_SURNAME}{_GIVEN})"),
    re.compile(rf"(?:{_BEFORE_NAME})[:： ]?{_SURNAME}{_GIVEN}[、和](?P<it>{_SURNAME}{_GIVEN})"),
    re.compile(rf"{_SURNAME}(?:{_GIVEN})?(?:先生|女士|大爷|大妈|阿姨|奶奶|爷爷|师傅|同志|老人)"),
    re.compile(rf"(?<![\u4e00-\u9fff]){_SURNAME}{_GIVEN}(?=反映|来电|来信|一家|家[的里中住])"),
)
_BUILDING = "[0-9一二三四五六七八九十]{1,5}(?:号楼|号院|栋|幢|单元)"
_FLAT = r"(?:-?(?:\d{1,2}-)?\d{3,4}(?![\d室弄组年元米户人个名])[号房]?)?"  # 3栋502
ADDRESSES = (re.compile(rf"(?:(?<=[路街巷道村弄同组队])\d{{1,5}}号(?![楼院])|{_BUILDING}{_FLAT}|\d{{1,5}}[室弄组])+"),)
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
_OTHER_SPELLED = re.compile(rf"{_NUMERAL}{{7,}}")
# How voters name themselves and their neighbours. Too bold for the prose of an office.
_KIN = f"{_RELATIVE}|侄[子女]|外[甥孙]女?|亲戚|媳妇|老婆|老公|小舅子|孩子"
_MY_KIN = (
    "[我俺咱]们?(?:[带陪送接替帮和跟给]着?)?家?的?[大二三四小]?"
    f"(?:{_KIN}|老[头婆][子儿]?|老太婆|那口子|当家的|掌柜的|对象|男人|婆[娘姨]|闺女|丫头|亲家|丈[人母]娘?|"
    "[大二三四小老表堂外岳]?[爹娘爸妈父母哥姐兄弟妹嫂叔婶伯舅姑姨爷奶姥公婆孙儿娃]{1,2}[子夫女]?)"
)
_TITLE = "主任|书记|支书|[村组队校站所科局镇]长|会计|老师|医生|大夫|经理|老板|大娘|大?[叔婶伯嫂哥姐]|婆婆|老汉"
_CARER = "爷爷|奶奶|外[公婆]|姥[姥爷]|爸爸?|妈妈?|家[长属]"
_ENDS_NAME = rf"(?![\u4e00-\u9fff])|{_AFTER_NAME}|电话|手机|[住在是把被讲占打收不没也都就又还想要]|建议|希望|认为"
_SPOKEN = rf"(?P<it>{_SURNAME}(?:(?!{_AFTER_NAME})[\u4e00-\u9fff]){{1,2}}?)"
_LONG_NAME = rf"(?P<it>{_SURNAME}(?:(?!{_AFTER_NAME})[\u4e00-\u9fff]){{2}})"
_INTRODUCES = (
    r"本人|我是[\u4e00-\u9fff\d]{1,12}?的|[一二三四五六七八九十\d][组队社室楼栋]的?|隔壁的?|名?叫|[低五]保户|贫困户|党员|"
    rf"(?:反映|投诉|举报|建议)人|举报|{_TITLE}|{_KIN}|-"  # a dash, as `_NARROW` leaves it
)
_NEXT_DOOR = "楼[上下]|对[门面]|旁边|[前后]院|[东西]头|同[村楼院]|房东|租户"
_SIGNER = rf"(?:{_SURNAME}(?:{_OF_NAME}){{2}}|(?:欧阳|司马|上官|诸葛){_OF_NAME})"
_OF_DAY = r"[\d〇零○一二三四五六七八九十]{1,4}"
UNDER_A_SIGNATURE = rf"\s?(?:留言?|敬上|写)?\s*(?:(?:{_OF_DAY}[年./-])?{_OF_DAY}[月./-]{_OF_DAY}[日号]?\s*)?"
_SHORT_TOO = rf"{_SURNAME}(?:{_OF_NAME}){{1,2}}"  # a name of two signs counts only beside another
_SIGNED_OFF = rf"{UNDER_A_SIGNATURE}(?:\)。?\s*)?$"
SPOKEN_NAMES = (
    re.compile(r"(?:我叫|姓名[:：]|联系人[:：])\s?(?P<it>[\u4e00-\u9fff]{2,3})(?![\u4e00-\u9fff])"),
    re.compile(rf"(?=(?:{_INTRODUCES})[:： ]?{_SPOKEN}(?={_ENDS_NAME}))"),
    re.compile(
        rf"(?<![\u4e00-\u9fff]){_SPOKEN}(?=[（(]|说|讲|提出|认为|建议|家(?![长庭属电具乡])|[\s，,:：]*(?:电话|手机|1[3-9]\d))"
    ),
    re.compile(rf"(?={_LONG_NAME}(?:家(?![长庭属电具乡])|的?(?:{_KIN})|[（(]))"),
    re.compile(rf"(?:{_NEXT_DOOR})的?{_SPOKEN}(?=家(?![长庭属电具乡])|一家|两口子|夫妇|的?(?:{_KIN})|说)"),
    re.compile(rf"{_MY_KIN}(?P<it>{_SURNAME}{_GIVEN})"),
    re.compile(rf"{_MY_KIN}(?P<it>[小阿](?![学区时的孩儿班心店姨婆])[\u4e00-\u9fff])(?=[在去上说要被骑，]|$)"),
    re.compile(rf"的{_LONG_NAME}[也还都就]?(?:说|反映)"),
    re.compile(rf"(?<=[。！，、\s(])(?P<it>{_SIGNER})(?=(?:[\s、]+{_SHORT_TOO}){{0,9}}{_SIGNED_OFF})"),
    re.compile(rf"(?<=[。！，、\s(])(?P<it>{_SHORT_TOO})(?=(?:[\s、]+{_SHORT_TOO}){{1,9}}{_SIGNED_OFF})"),
    re.compile(rf"{_SIGNER}[\s、]+(?P<it>{_SHORT_TOO})(?={_SIGNED_OFF})"),
    re.compile(rf"{_SURNAME}(?:{_TITLE})|[老小]{_SURNAME}(?=家|说|头)"),
)
# Here even an everyday word is a name: 我叫高峰.
_ANY_NAME = rf"(?P<it>{_SURNAME}[\u4e00-\u9fff]{{1,2}}?)"
_THEN_NUMBER = r"[\s，,:：(]*(?:电话|手机|[1一幺][3-9三四五六七八九][\d一幺二三四五六七八九零〇])"
SURE_NAMES = (
    re.compile(rf"(?:我是|我叫|本人|姓名|联系人)[:： ]?{_ANY_NAME}(?={_THEN_NUMBER})"),
    re.compile(rf"(?:我叫|姓名[:：]|联系人[:：])\s?{_ANY_NAME}(?![\u4e00-\u9fff])"),
    re.compile(rf"(?<![\u4e00-\u9fff]){_ANY_NAME}(?=[\s:：(]*1[3-9]\d{{9}})"),
)
# In a village, where somebody lives or what they do tells as much as a name.
_REST = r"[^\s，。；！？,;!?]{1,16}"
_WHERE = r"[\u4e00-\u9fff\d]{1,14}(?:隔壁|对面|旁边|附近|[后前]面|[桥村][头口]|[组队村]|小区)"  # a complaint may follow
_LIVES = "(?<![记抓挡堵拦不得站稳忍顶保守管留困卡盖遮压封冻])住(?![院房户宅宿了的不得着]|建[局部厅委])[在址]?[是:：]?"
_LOCALITY = "(?:[村庄屯寨湾镇乡路街巷苑]|小区|社区|家属院|花园|胡同)(?:[东西南北]?[头口边])?"
_UNIT = "(?:号楼|号院|单元|楼(?![上下道梯])|[号栋幢层室弄组队社排])"
_DOOR = rf"(?:第?[\d一二三四五六七八九十百零]{{1,5}}{_UNIT}|\d{{1,4}}(?:-\d{{1,4}})+)"
_DOORS = rf"{_DOOR}(?:的?{_DOOR}|[A-Za-z东西南北]区)*{_FLAT}"
_STREET = r"[\u4e00-\u9fffA-Za-z\d]{0,16}?"
# Where somebody is said to live: all of it, from the village to the door.
_OWN_ADDRESSES = (
    re.compile(rf"(?:{_LIVES}|(?<![\u4e00-\u9fff])地址[是:：]?)\s?(?P<it>{_STREET}{_DOORS})"),
    re.compile(
        rf"(?:(?:[我俺]们?家?|本人)就?(?:是|来自)|(?:[我俺]们?|(?<![\u4e00-\u9fff]))家就?在)"
        rf"(?!觉得|认为|[说想看听])(?P<it>(?:{_STREET}{_LOCALITY})?{_DOORS})"
    ),
    re.compile(rf"{_LIVES}(?P<it>{_STREET}(?:{_LOCALITY}|隔壁|对面|旁边|附近))(?![\u4e00-\u9fff\d])"),
)
_TRADE = "电工|木匠|司机|保安|门卫|保洁员|护林员|网格员|村医|护士|教师|干部|[低五]保户|贫困户|残疾人|退伍|退休"
SELF_DESCRIPTIONS = (
    re.compile(rf"(?:[我俺]|本人)就?是[^\s，。；！？,;!?]{{1,16}}?的(?:{_CARER}|{_KIN})"),
    re.compile(rf"[我俺]们?(?:家就?(?:在|住|开|挨着|紧挨|靠着)|就?住(?![院了的不]))(?:{_WHERE}|{_REST})"),
    re.compile(
        rf"[我俺]家?的?(?:{_KIN}|男人|女人|当家的|闺女|[爸妈爹娘哥姐弟妹]|公公|婆婆)就?(?:是|在(?=.{{1,10}}(?:上班|工作|[当开干做]))|当){_REST}"
    ),
    re.compile(
        r"(?:[我俺]家?|本人)就?是(?:[开卖养种跑教修做][\u4e00-\u9fff]{1,8}的|"
        rf"[\u4e00-\u9fff\d]{{1,10}}?(?:[村组队社区楼店厂校院所站家][里上]?|[村桥][头口]|隔壁|对面)的(?:{_REST})?|"
        rf"[\u4e00-\u9fff\d]{{0,10}}?(?:{_TRADE}|{_TITLE}|{_KIN}))"
    ),
)
_OWN_TITLE = f"{_TITLE}|师傅|同志"  # not 大爷 or 阿姨: that is as likely a neighbour of the same surname
# Everyday words that begin like a surname.
_NO_NAME = re.compile(
    "马[路上桶虎]|高[峰空速中考温压层兴龄铁度额标低血价楼效]|方[便面案向式法言]|白[天色白菜]|常[年常见用来住去]|周[边围末到一二三四五六日转]|"
    "任[何务由凭]|许多|严[重格禁查管]|程[序度]|范围|文[化明件体艺物]|金[额融]|康[复养]|万[一元分]|黄[泥土色昏线]|石[头子板桥灰]|江[边水堤]|"
    "田[里地间埂边]|林[地业木子]|[董理]事|何[时况必]|余[下额]|于是|向[上下前来]|易[燃发]|钱[没不都也还]|谢谢|曾经|顾[不客虑]|夏[天季]|"
    "段[时路]|毛[病坯]|雷[雨电]|龙头|付[款费钱出]|张[贴罗]|陈[旧年]|孙[子女]|钟[头点]|史上|叶子|胡[同乱]|贺卡|戴[口头]|武装|"
    "(?<=[经非时日正平通照往])常|.代表|"
    "罗列|韩国|汤水|[向于任常付][^\\W\\d]?(?:主任|书记|支书|村长|老师|医生)|.[了着过得们]|..[了着过们]"
)
_ABOUT_NAME = re.compile(r"(?:[（(][^（()）]{1,12}[）)])?")  # 张有福（五保户）: that tells as much as the name
_HOME = re.compile(r"\d{3}|\d[室房]|\d号(?![楼院])")  # one household; a whole building is nobody's address
_LIVES_AT = re.compile(r"(?:我是|我家|住|本人)[^，。；！？,;!?]{0,12}$")
_CLAUSE = re.compile(r"[^\s，。；！？,;!?]{4,}")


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
    """Replace each telephone number, identity card number, email address and messenger account with ×××."""
    return masked(text)


def title_of(text: str) -> str:
    """Return the first sentence, without people's numbers."""
    text = without_numbers(text)
    first = re.split(r"[。！？!?\n]", text, maxsplit=1)[0].strip() or text
    return first if len(first) <= TITLE else f"{first[: TITLE - 1]}…"


class Mark(NamedTuple):
    """A passage that may tell who a person is."""

    start: int
    end: int
    kind: Literal["number", "name", "address", "health", "description"]


def marks_in(text: str, names: Iterable[str] = (), spare: Collection[str] = ()) -> list[Mark]:
    """What the office looks at before a voter's words go further, or before a voter reads somebody else's.

    names  people who are known to be near, marked wherever they stand
    spare  names that give nothing away, such as that of the deputy whom the text is about; also as 陈书记
    """
    spared, known = [*places_of(text, spare), *_titled(text, spare)], [name for name in names if name in text]
    guessed = (span for span in spans_of(text, (*NAMES, *SPOKEN_NAMES)) if not _NO_NAME.match(text, *span))
    people = [
        (start, end + len(_ABOUT_NAME.findall(text, end, end + 14)[0]))
        for start, end in (*guessed, *spans_of(text, SURE_NAMES), *places_of(text, known))
        if not any(first <= start < last and (end <= last or text[start:end] not in known) for first, last in spared)
    ]
    homes = [
        (start, end)
        for start, end in spans_of(text, ADDRESSES)
        if _HOME.search(text, start, end) or _LIVES_AT.search(text, max(0, start - 16), start)
    ]
    numbers = list(spans_of(text, (*NUMBERS, *OTHER_NUMBERS)))
    numbers += _apart(spans_of(text, [_OTHER_SPELLED]), numbers)
    return sorted(
        {
            *(Mark(*span, "number") for span in numbers),
            *(Mark(*span, "description") for span in _apart(spans_of(text, SELF_DESCRIPTIONS), [*people, *homes])),
            *(Mark(*span, "name") for span in people),
            *(Mark(*span, "address") for span in (*homes, *spans_of(text, _OWN_ADDRESSES))),
            *(Mark(*span, "health") for span in spans_of(text, HEALTH)),
        }
    )


def _titled(text: str, names: Iterable[str]) -> Iterator[Span]:
    """Where these people are called by surname and title. Writers who call themselves so are somebody else."""
    for surname in filter(None, (re.match(_SURNAME, name) for name in names)):
        titled = re.finditer(f"(?<![我俺][是叫]){surname[0]}(?:{_OWN_TITLE})", text)
        yield from (match.span() for match in titled)


def _apart(spans: Iterable[Span], exact: Collection[Span]) -> list[Span]:
    """Those of the spans in which, or right after which, nothing is marked more exactly."""
    return [(start, end) for start, end in spans if not any(first <= end and start < last for first, last in exact)]


def without_marks(text: str, marks: Iterable[Mark]) -> str:
    spans = [(mark.start, mark.end) for mark in marks]
    return "".join(MASK if is_inside else run for run, is_inside in pieces(text, spans)) if spans else text


def without_details(text: str, names: Iterable[str] = (), spare: Collection[str] = ()) -> str:
    """Replace all that `marks_in` marks with ×××."""
    return without_marks(text, marks_in(text, names, spare))
