"""People's names in a cell: with notes in brackets, several together, or in the running text of an announcement."""

import re
from collections.abc import Collection
from difflib import get_close_matches
from functools import lru_cache

from documents.spelling import DOTS, Spellings
from evaluation.base.table_reader import cells
from evaluation.base.table_reader.entitlement import meanings

# notes after a name that do not tell namesakes apart: 苏映荷（女，组长）
_FACT = re.compile("|".join(filter(None, (*cells.SEXES, *cells.GROUP_ROLES, ".{1,4}族"))))
_LOST = re.compile("[?？□■\ufffd\ue000-\uf8ff]")
_NOTE = r"[(（][^()（）]*[)）]"
_BRACKETS = rf"(?:[(（](?:[^()（）]|{_NOTE})*[)）]|[(（][^()（）]*{_NOTE})"  # a mark may hold a note, or its beginning
_PARTS = re.compile(rf"(?:{_BRACKETS}|[^、，,;；。])+")
_WORDS = re.compile(rf"(?:\s*{_BRACKETS}|\s*(?!\.)[{DOTS}]\s*|\S)+")
_HAN = re.compile(rf"[{cells.HAN}·?？□\ufffd\ue000-\uf8ff]+")
_SERIAL = re.compile(r"(?:^|(?<=[\s,，、;；]))[(（]?\d{1,4}[.、．,)）\s]\s*(?=[^\d\s人名])")
_NO_PERSON = re.compile(r".*(?:[村镇乡县组团局区]|街道|名单|名册|人员|代表|委员|空白|[合小总]计|[出缺列]席|请假)")
_COMPOUND = (
    "欧阳",
    "司马",
    "上官",
    "诸葛",
    "东方",
    "皇甫",
    "尉迟",
    "公孙",
    "慕容",
    "夏侯",
    "令狐",
    "司徒",
    "宇文",
    "端木",
)
# Only to tell a list of names from other text, and two names from one with a gap. No name is refused by it.
_SURNAMES = frozenset(
    "王李张刘陈杨黄赵吴周徐孙马朱胡郭何林高罗郑梁谢宋唐许邓韩冯曹彭曾肖田董潘袁蔡蒋余于杜叶程魏苏吕丁任卢姚沈钟姜崔谭陆范汪廖石"
    "金韦贾夏付方邹熊白孟秦邱侯江尹薛闫雷龙黎史陶贺毛段郝顾龚邵万覃武钱戴严莫孔向常汤康易乔赖文施洪辛柯庄温霍柳季章鲁葛伍申尤毕"
    "聂焦邢路岳齐梅涂倪俞翟殷颜安牛樊兰詹耿关苗凌纪靳盛甘欧祝包宁符阮舒成单裴童左谷曲游蒙柴解鲍华喻卫房祁管蒲滕屈饶牟艾阳时穆农"
    "司卓古吉缪简车项连芦麦褚娄窦戚岑景党宫费卜冷晏席米柏宗瞿桂全佟应臧闵苟邬边卞姬师和仇栾隋商刁沙荣巫寇桑郎甄丛仲虞敖巩明佘池"
    "查麻苑迟邝官封谈匡鞠惠荆乐冀郁胥南班储原栗燕楚鄢劳谌奚皮粟冼蔺楼盘满闻位厉伊仝区郜海阚花权强帅屠豆朴盖练廉禹井祖漆巴丰支卿"
    "国狄平计索宣晋相初门云容敬来扈晁芮都普阙浦戈伏鹿薄邸雍辜羊乌母裘亓修邰赫杭况那宿鲜印逯隆茹诸战慕危玉银亢嵇公哈湛宾戎勾茅利"
    "傅萧阎蓝湯陳張劉楊黃趙吳孫馬羅鄭謝許鄧韓馮葉蘇呂盧鍾譚陸"
)
BETWEEN_CHOICES = "┋"  # as 问卷星 writes several choices in one cell; it is in no name, not even a project's
SHORTEST, USUAL, LONGEST = 2, 3, 4  # characters of a Han name


@lru_cache(maxsize=4096)
def person_in(text: str) -> tuple[str, tuple[str, ...]] | None:
    """The name, with any mark that tells namesakes apart, and all its notes in brackets. None for what is no name."""
    bare, marks = cells.with_marks(text)
    if re.search(rf"[)）]\s*[^\s(（]|[{cells.HAN}]\s+[A-Za-z]{{2}}", text):  # something else follows the name
        return None
    telling = [mark for mark in marks if not _FACT.fullmatch(mark) and not meanings(mark)]
    name = cells.read_name(f"{bare}（{'、'.join(telling)}）" if telling else bare)
    return (name, tuple(marks)) if name else None


def name_on_record(text: str, spellings: Spellings) -> str | None:
    """Return the name in a text, in its stored spelling if it has one. None for what is no name."""
    if stored := spellings.find(text):
        return stored
    person = person_in(text)
    return spellings.of(person[0]) if person else None


def meant_by(name: str, names: Collection[str]) -> tuple[bool, list[str]]:
    """Whether `names` has people of exactly this name, and those whom it may mean."""
    namesakes = sorted(other for other in names if other.partition("（")[0] == name)
    marked = [other for other in namesakes if other != name]
    return bool(namesakes), marked or get_close_matches(name, names, cutoff=0.5)


def why_no_name(text: str) -> str:
    """The code of the finding about a cell that `person_in` does not read."""
    if is_bare_number(text):
        return "number_for_name"
    return "formula_unsaved" if cells.is_formula(text) else "character_lost" if _LOST.search(text) else "unreadable"


def is_bare_number(value: object) -> bool:
    """Return whether a cell holds a number and nothing else. That is never a name."""
    return bool(re.fullmatch(r"[+-]?\d+(?:[.,]\d+)*%?", cells.squeezed(value)))


def looks_like_name(text: str) -> bool:
    """Whether this is a name even where no heading says so."""
    bare = _bare(text)
    if not _HAN.fullmatch(bare) or _NO_PERSON.fullmatch(bare):
        return False
    is_usual = SHORTEST <= len(bare) <= USUAL and bare[0] in _SURNAMES
    return is_usual or "·" in bare or (bare.startswith(_COMPOUND) and SHORTEST < len(bare) <= LONGEST)


def has_form_of_name(text: str) -> bool:
    """Whether this may be a name among others: 阿依古丽 has no Han surname."""
    bare = _bare(text)
    return bool(_HAN.fullmatch(bare)) and len(bare) >= SHORTEST and not _NO_PERSON.fullmatch(bare)


def without_serials(text: str) -> str:
    """“1.柳承安 2.石晚晴” without its numbers."""
    return _SERIAL.sub("", text)


@lru_cache(maxsize=4096)
def names_in(text: str) -> tuple[str, ...]:
    """“石晚晴（女）　乔　本、柳承安” → three names as written. 乔　本 and 欧阳 修文 are one each."""
    if cells.is_formula(text.strip()):
        return (text,)
    return tuple(name for part in _PARTS.findall(text) for name in _split_at_blanks(part.strip()))


def _split_at_blanks(text: str) -> list[str]:
    words = _WORDS.findall(text)
    if len(words) <= 1 or not all(_HAN.fullmatch(_bare(word)) for word in words):
        return [text] if text else []
    whole = "".join(map(_bare, words))
    has_inner_note = any(_bare(word) != cells.squeezed(word) for word in words[:-1])
    if not has_inner_note and len(whole) <= (LONGEST if whole.startswith(_COMPOUND) else USUAL):
        return [text]
    names: list[str] = []
    for word in words:
        if names and (len(_bare(names[-1])) == 1 or names[-1] in _COMPOUND):
            names[-1] += word  # a name of two characters is printed as wide as one of three
        else:
            names.append(word)
    is_one = len(names) == SHORTEST and not has_inner_note and not any(map(looks_like_name, names))
    return [text] if is_one or any(len(_bare(name)) == 1 for name in names) else names


def _bare(text: str) -> str:
    return re.sub(_BRACKETS, "", cells.with_usual_dots(cells.squeezed(text))).strip("*★☆●▲△#")
