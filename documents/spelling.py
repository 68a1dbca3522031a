"""The one way to compare names: spaces, the kinds of dot, capitals and look-alike characters make no difference."""

import re
import unicodedata
from collections import defaultdict
from collections.abc import Iterable
from functools import cache
from itertools import chain

DOTS = "·•‧∙・･⋅．."
INVISIBLE = "\u200b-\u200f\u202a-\u202e\u2060\u2066-\u2069\ufeff"
# What may stand inside a name. Tabs and line ends are not among it, because they separate the names of a list.
_GAP = f"[{DOTS} \u00a0\u2000-\u200a\u202f\u3000{INVISIBLE}]"
_IGNORED = re.compile(rf"{_GAP}|\s")

# PDFs hold a radical in place of the character that looks like it. NFKC leaves most of the CJK Radicals Supplement
# alone, so these pairs follow Unicode's Equivalent_Unified_Ideograph. For the last two, NFKC gives 戶 and 靑.
_RADICALS = (
    "⺁厂 ⺂乛 ⺃乚 ⺄乙 ⺅亻 ⺆冂 ⺇𠘨 ⺈刀 ⺉刂 ⺊卜 ⺋㔾 ⺌小 ⺍小 ⺎兀 ⺏尣 ⺐尢 ⺑𡯂 ⺒巳 ⺓幺 "
    "⺔彑 ⺕彐 ⺖忄 ⺗心 ⺘扌 ⺙攵 ⺛旡 ⺜日 ⺝月 ⺞歺 ⺟母 ⺠民 ⺡氵 ⺢氺 ⺣灬 ⺤爫 ⺥爫 ⺦丬 ⺧牛 "
    "⺨犭 ⺩王 ⺪𤴔 ⺫目 ⺬示 ⺭礻 ⺮𥫗 ⺯糹 ⺰纟 ⺱罓 ⺲罒 ⺳㓁 ⺴冗 ⺵𦉫 ⺶羊 ⺷𦍌 ⺸𦍋 ⺹耂 ⺺肀 "
    "⺻聿 ⺼肉 ⺽𦥑 ⺾艹 ⺿艹 ⻀艹 ⻁虎 ⻂衤 ⻃覀 ⻄西 ⻅见 ⻆角 ⻇𧢲 ⻈讠 ⻉贝 ⻊𧾷 ⻋车 ⻌辶 ⻍辶 "
    "⻎辶 ⻏邑 ⻐钅 ⻑長 ⻒镸 ⻓长 ⻔门 ⻕𨸏 ⻖阝 ⻗雨 ⻘青 ⻙韦 ⻚页 ⻛风 ⻜飞 ⻝食 ⻞𩙿 ⻟飠 ⻠饣 "
    "⻡𩠐 ⻢马 ⻣骨 ⻤鬼 ⻥鱼 ⻦鸟 ⻧卤 ⻨麦 ⻩黄 ⻪黾 ⻫斉 ⻬齐 ⻭歯 ⻮齿 ⻯竜 ⻰龙 ⻱龜 ⻲亀 ⻳龟 "
    "⼾户 ⾭青"
)
# Windows used to map these 80 characters (including 䶮) to the Private Use Area
_ONCE_PRIVATE = {
    0xE815 + place: sign
    for place, low in enumerate([*range(0x50, 0x7F), *range(0x80, 0xA1)])
    if not "\ue000" <= (sign := bytes([0xFE, low]).decode("gb18030")) < "\uf900"
}
_FOR_RADICAL = {ord(pair[0]): pair[1] for pair in _RADICALS.split()}
# Latin letters, Roman numerals, radicals, compatibility ideographs and full-width forms
_WITH_LOOK_ALIKES = ((0x21, 0x24F), (0x2160, 0x217F), (0x2E80, 0x303F), (0xF900, 0xFFEF), (0x2F800, 0x2FA1F))


def usual_characters(text: str) -> str:
    """Return the text with the usual character for each look-alike: 文 for ⽂, A for Ａ."""
    return unicodedata.normalize("NFKC", text.translate(_ONCE_PRIVATE).translate(_FOR_RADICAL))


def comparable(name: str) -> str:
    """Return what all spellings of a name have in common. It is for comparing, and is never shown."""
    return _IGNORED.sub("", usual_characters(name)).lower()


@cache
def _look_alikes() -> dict[str, str]:
    """Return, for a character of a comparable name, the other characters that are read as it."""
    codes = chain(_ONCE_PRIVATE, *(range(first, last + 1) for first, last in _WITH_LOOK_ALIKES))
    look_alikes: dict[str, str] = defaultdict(str)
    for character in map(chr, codes):
        if (usual := comparable(character)) != character:
            look_alikes[usual] += character
    return dict(look_alikes)


def any_spelling(name: str) -> str:
    """Return a regular expression that finds the name in every spelling. Python and PostgreSQL read it alike."""
    choices = (character + _look_alikes().get(character, "") for character in comparable(name))
    spelt = f"{_GAP}*".join(f"[{re.escape(choice)}]" for choice in choices)
    as_given = re.escape(name)
    return f"(?:{spelt}|{as_given})" if spelt else as_given


class Spellings:
    """Finds which of some stored names a typed name is. The punctuation of a namesake's mark makes no difference."""

    def __init__(self, names: Iterable[str] = ()) -> None:
        self._names: dict[str, set[str]] = defaultdict(set)
        for name in names:
            self._names[self._key(name)].add(name)

    @staticmethod
    def _key(name: str) -> str:
        bare, bracket, mark = comparable(name).partition("(")
        return bare + bracket + "".join(filter(str.isalnum, mark))

    def find(self, typed: str) -> str | None:
        """Return the stored spelling. If several stored names are alike, only the exact one is found."""
        alike = self._names.get(self._key(typed), set())
        if typed in alike:
            return typed
        return next(iter(alike)) if len(alike) == 1 else None

    def of(self, typed: str) -> str:
        """Return the stored spelling, or the name as it was typed if none is found."""
        return self.find(typed) or typed


NO_NAMES = Spellings()
