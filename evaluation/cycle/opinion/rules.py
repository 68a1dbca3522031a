"""Pure rules of the collection of opinions."""

import re

from evaluation.base.core.free_text.submissions import looks_like_spam

LONGEST_CELL = 32_767  # characters of one opinion in an imported list: all that a cell of Excel holds
LONGEST_TITLE = 200
MOST_NAMED = 12  # deputies whom a voter's form shows one below the other
FLOOD = 60  # opinions over one poster on one day; from then on they are flagged, none is dropped

NO_OPINION = "未提出具体意见"  # why such an answer is set aside
_NO_OPINION = re.compile(
    "(?:暂时?|目前|尚)?(?:无|没有?(?:发现)?|未发现)(?:什么|啥|任何|明显|其[他它]|别的)?"
    "(?:(?:问题|不足|意见|建议)[和或与及]?){0,3}了?"
)
_DOUBTS = {
    "accusation": re.compile(
        "[受行索]贿|贿[赂选]|贪[污了腐]|腐败|挪用|侵[占吞]|私[吞分]|克扣|截留|冒领|套取|回扣|好处费|[收送]了?[^，。；]{0,8}(?:红包|[烟酒]|礼)|"
        "收了[^，。；]{0,10}[钱元万]|收钱|举报|检举|揭发|以权谋私|徇私|优亲厚友|[霸强]占|占了?我家|黑社会|黑恶|保护伞|村霸|殴打|打人|打伤|"
        "威胁|报复|作风问题|包养|公款|违纪|纪委|买票|拉票"
    ),
    "abuse": re.compile(
        "[混王]八?蛋|王八|[他你]妈的|妈的|傻[逼子瓜Bb]|狗(?:屁|官|东西|日)|放屁|废物(?!回收|利用)|饭桶|草包|滚蛋|滚下|滚出|去死|不要脸|"
        "畜[生牲]|人渣|蠢|白痴|不是(?:个)?(?:东西|人)|什么东西|无耻|混账|缺德|骗子"
    ),
    "advertisement": re.compile(
        r"加(?:我)?(?:微信|[Vv微]|QQ|qq)|微信号|[Vv][Xx]|无抵押|[秒包]下款|放款|低息|代开|刷单|日[赚结]|博彩|优惠促销|详询|招代理"
    ),
}


def says_nothing(text: str) -> bool:
    """Return whether the text only says that there is no opinion or problem, however it is punctuated."""
    return bool(_NO_OPINION.fullmatch("".join(filter(str.isalnum, text))))


def doubts_about(text: str) -> list[str]:
    """Return why a text needs a second look: "spam", "accusation", "abuse", "advertisement"."""
    return ["spam"] * bool(looks_like_spam(text)) + [doubt for doubt, words in _DOUBTS.items() if words.search(text)]
