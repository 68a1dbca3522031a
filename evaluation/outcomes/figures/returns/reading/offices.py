"""Which office a title, a label or a cell names."""

import re
from collections import defaultdict
from collections.abc import Iterable

from documents.spelling import comparable
from evaluation.base.table_reader.cells import HAN, in_digits, squeezed

_TOWN = "(?:镇|乡|街道|苏木)"
_HIGHER = "(?:省|市|县|区|旗|自治州|盟)"
# what stands before, between and behind the names of places
_BETWEEN = re.compile(
    rf"(?:20\d\d|二[〇○零]..)年?度?|^\(?[一二三四五六七八九十\d]+[、.)]|附[件表]\d*|关于|第?[一二三四五六七八九十\d]+届|[县区市]、?[乡镇]镇?两级"
    rf"|(?:^|(?<=[县区市各]))(?:乡镇|镇街)(?:街道)?|人大|人民|主席团|工委|工作委员会|办事处|代表大会|代表"
    r"|(?:常委会|常务委员会)驻?|述职|评议|测评|统计|汇总|情况"
    rf"|报表|报送|上报|更正|最新|副本|[^{HAN}\d]"
)
_NO_PLACE = re.compile(r"[全本我各该驻][镇乡县区市]|[全本我各该]?街道|.*[选社片]区|.*各[镇乡]|[省市县区镇乡]+")
_LEVELS_BEHIND = re.compile(r"(?:(?<=..[镇乡])|(?<=街道))(?:[省市县区镇乡]级?)+$")
_ABOVE = re.compile(rf"^(?:.{{2,8}}?{_HIGHER}(?=.{{2,}}(?:{_TOWN}|{_HIGHER})$))+")


def _place_in(text: str) -> str:
    """云岚县青禾镇2025年度人大代表述职统计表 → 青禾镇. A town is preferred; empty if it names no place."""
    pieces = [_LEVELS_BEHIND.sub("", piece).lstrip("0123456789") for piece in _BETWEEN.split(squeezed(text))]
    places = [piece for piece in pieces if not _NO_PLACE.fullmatch(piece)]
    named = (place for ending in (_TOWN, _HIGHER) for place in places if re.fullmatch(f".+{ending}", place))
    return _ABOVE.sub("", next(named, ""))


def short_name(name: str) -> str:
    """青禾镇人大主席团 → 青禾镇."""
    return _place_in(name) or re.sub(r"(?<=.)(?:人大|人民代表大会).*|\((?:盖|公)?章\)", "", squeezed(name))


def is_town(name: str) -> bool:
    return bool(re.fullmatch(f".+{_TOWN}", _place_in(name)))


class Offices:
    """The receiver's lower offices. A text that names one of them gives its name; any other, the place's.

    `levels`: of the deputies that they may report on. With them, a person is there to say what a file leaves open.
    `is_city`: the receiver is a county-level city, whose own deputies are called 市人大代表 too.
    """

    def __init__(self, names: Iterable[str] = (), levels: Iterable[str] = (), *, is_city: bool = False) -> None:
        self.names, self.levels, self.is_city = tuple(names), tuple(dict.fromkeys(levels)), is_city
        self._exact = {comparable(name): name for name in self.names}
        spellings = defaultdict(set)
        for name in self.names:
            for spelling in (short_name(name), re.sub(f"(?<=..)(?:{_TOWN}|{_HIGHER})$", "", short_name(name))):
                spellings[in_digits(spelling)].add(name)
        self._spelt = {spelling: names.pop() for spelling, names in spellings.items() if len(names) == 1}

    def __contains__(self, name: str) -> bool:
        return self._exact.get(comparable(name)) == name

    def in_cell(self, text: str) -> str:
        """For a text that is meant to be an office's name, and nothing else."""
        return self._exact.get(comparable(text)) or self._spelt.get(in_digits(short := short_name(text)), short)

    def in_title(self, text: str) -> str:
        """Empty if it names none."""
        place = _place_in(text)
        if known := self._exact.get(comparable(text)) or self._spelt.get(in_digits(place)):
            return known
        pieces = () if is_town(place) else map(in_digits, _BETWEEN.split(squeezed(text)))
        return next((self._spelt[piece] for piece in pieces if piece in self._spelt), place)

    def could_send(self, name: str) -> bool:
        """False for the county's own name, which its blank may bear."""
        return name in self or is_town(name)
