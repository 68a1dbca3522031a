"""Search keys for names: full pinyin and initials.

The dictionary is read at the first name: most programs of the house never need one, and it takes a third of a second.
"""

import re

# where a surname is read otherwise than the word; of two readings in use, the more frequent
_SURNAMES = dict(
    pair.split(":")
    for pair in [
        "曾:zeng",
        "单:shan",
        "單:shan",
        "解:xie",
        "仇:qiu",
        "区:ou",
        "區:ou",
        "查:zha",
        "朴:piao",
        "乐:yue",
        "樂:yue",
        "盖:ge",
        "覃:qin",
        "翟:zhai",
        "缪:miao",
        "繆:miao",
        "繁:po",
        "种:chong",
        "折:she",
        "召:shao",
        "秘:bi",
        "员:yun",
        "贠:yun",
        "句:gou",
        "黑:he",
        "都:du",
        "长:chang",
        "重:chong",
        "行:xing",
        "薄:bo",
        "柏:bai",
        "卜:bu",
        "沈:shen",
        "谌:chen",
        "隗:wei",
        "郇:xun",
        "祭:zhai",
        "蕃:pi",
        "宓:mi",
        "乜:nie",
        "粘:nian",
        "藏:zang",
        "铫:yao",
        "邬:wu",
        "尉:wei",
        "蔚:yu",
        "朝:chao",
        "晟:sheng",
        "过:guo",
        "能:nai",
        "洗:xian",
        "冼:xian",
        "适:kuo",
        "眭:sui",
        "阚:kan",
        "辟:bi",
        "厍:she",
        "那:na",
        "佴:nai",
        "殳:shu",
        "瞿:qu",
        "贲:ben",
        "莘:shen",
        "宿:su",
        "单于:chan-yu",
        "尉迟:yu-chi",
        "万俟:mo-qi",
        "长孙:zhang-sun",
        "澹台:tan-tai",
        "乐正:yue-zheng",
        "令狐:ling-hu",
        "皇甫:huang-fu",
    ]
)
_IN_GIVEN_NAMES = {"长": "chang", "長": "chang", "朝": "chao", "曾": "zeng", "茜": "qian", "传": "chuan", "行": "xing"}
_NO_PERSON = re.compile(r"..+[局委办室处院所站厅部队会校村镇乡县区市组团]|单位.*|区(?:政府|人大|政协|残联|妇联|科协)")
_LONGEST = 4  # characters of a Han name


def _syllables(name: str) -> list[str]:
    from pypinyin import lazy_pinyin  # noqa: PLC0415 - see above

    bare = re.split("[(（]", name)[0]
    syllables: list[str] = lazy_pinyin(bare, errors="ignore")
    if len(syllables) == len(bare) <= _LONGEST and not _NO_PERSON.fullmatch(bare):
        surname = (_SURNAMES.get(bare[:2] if bare[2:] else "") or _SURNAMES.get(bare[:1]) or "").split("-")
        syllables[1:] = [_IN_GIVEN_NAMES.get(sign, usual) for sign, usual in zip(bare[1:], syllables[1:], strict=True)]
        if surname[0]:
            syllables[: len(surname)] = surname
    return [*syllables, *lazy_pinyin(name[len(bare) :], errors="ignore")]


def pinyin_of(name: str) -> str:
    """曾家玲 → zengjialing, at most 120 letters. Other characters with two readings get the likelier one."""
    return "".join(_syllables(name))[:120].lower()


def initials_of(name: str) -> str:
    """曾家玲 → zjl."""
    return "".join(syllable[:1] for syllable in _syllables(name))[:30].lower()
