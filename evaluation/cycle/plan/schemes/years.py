"""The years that a plan's texts name, and the same texts for another year. No database, no clock."""

import re

_DIGITS = "〇一二三四五六七八九"
_TO_FIGURES = str.maketrans(_DIGITS + "○零", "012345678900")
_TO_CHINESE = str.maketrans("0123456789", _DIGITS)
_YEAR = rf"(?<!\d)20\d\d(?![\d字人名分元])|二[〇○零][{_DIGITS}○零]{{2}}"
_CITED = r"《[^》]*》(?:（[^）]*）)?|〔[^〕]*〕"  # a law keeps its date, and a document its number


def names_year(text: str) -> bool:
    return re.search(_YEAR, text) is not None


def for_year(text: str, former: int, year: int) -> str:
    """Return a text of the `former` year for `year`. That year and its two neighbours move; others stay."""

    def moved(named: re.Match[str]) -> str:
        written = named["year"]
        if written is None or abs((number := int(written.translate(_TO_FIGURES))) - former) > 1:
            return named[0]
        figures = str(number + year - former)
        return figures if written.isdecimal() else figures.translate(_TO_CHINESE)

    return re.sub(f"{_CITED}|(?P<year>{_YEAR})", moved, text) if year != former else text
