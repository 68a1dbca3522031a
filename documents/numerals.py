"""Reads and writes whole numbers in Chinese numerals.

cn2an takes a tenth of a second to import, so each function imports it when it is first needed.
"""


def chinese_number(number: int, *, financial: bool = False) -> str:
    """Return the number as papers write it: 十, 二十五, 一百零五. In financial numerals 25 is 贰拾伍."""
    import cn2an  # noqa: PLC0415 - see above

    return str(cn2an.an2cn(number, "up" if financial else "low"))


def read_numeral(text: str, *, loosely: bool = False) -> int | None:
    """Return the number that 18, 十八 or 两百 stands for, or None if the text is no whole number.

    A row of digits such as 一二 may be a list, and is only read `loosely`. So are 一千五 and 1.5万.
    """
    if text.isdecimal():
        return int(text)
    import cn2an  # noqa: PLC0415 - see above

    try:
        number = cn2an.cn2an(text.replace("两", "二").replace("〇", "零"), "smart" if loosely else "strict")
    except ValueError, KeyError:  # KeyError is its answer to 十十五
        return None
    return number if isinstance(number, int) else None
