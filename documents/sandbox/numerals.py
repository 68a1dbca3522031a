"""Writes a number in one of Word's number formats (ISO 29500-1, 17.18.59). Unknown formats give Arabic digits."""

from typing import Final

from documents.numerals import chinese_number

LARGEST: Final = 9_999
DIGITS: Final = "〇一二三四五六七八九"
COUNTING: Final = (
    "chineseCounting",
    "chineseCountingThousand",
    "japaneseCounting",
    "taiwaneseCounting",
    "taiwaneseCountingThousand",
)
SERIES: Final = {
    "decimalEnclosedCircle": "①②③④⑤⑥⑦⑧⑨⑩⑪⑫⑬⑭⑮⑯⑰⑱⑲⑳",
    "decimalEnclosedCircleChinese": "①②③④⑤⑥⑦⑧⑨⑩",
    "decimalEnclosedParen": "⑴⑵⑶⑷⑸⑹⑺⑻⑼⑽⑾⑿⒀⒁⒂⒃⒄⒅⒆⒇",
    "decimalEnclosedFullstop": "⒈⒉⒊⒋⒌⒍⒎⒏⒐⒑⒒⒓⒔⒕⒖⒗⒘⒙⒚⒛",
    "ideographEnclosedCircle": "㈠㈡㈢㈣㈤㈥㈦㈧㈨㈩",
    "ideographTraditional": "甲乙丙丁戊己庚辛壬癸",
    "ideographZodiac": "子丑寅卯辰巳午未申酉戌亥",
}
BY_DIGIT: Final = {
    "decimalFullWidth": "０１２３４５６７８９",
    "decimalFullWidth2": "０１２３４５６７８９",
    "ideographDigital": DIGITS,
    "taiwaneseDigital": DIGITS,
}
ROMAN: Final = (
    (1000, "M"), (900, "CM"), (500, "D"), (400, "CD"), (100, "C"), (90, "XC"), (50, "L"), (40, "XL"),
    (10, "X"), (9, "IX"), (5, "V"), (4, "IV"), (1, "I"),
)  # fmt: skip


def numeral(number: int, style: str) -> str:
    if style in ("none", "bullet"):
        return ""
    if style in BY_DIGIT:
        return str(number).translate(str.maketrans("0123456789", BY_DIGIT[style]))
    if 0 < number <= len(SERIES.get(style, "")):
        return SERIES[style][number - 1]
    spelled = _spelled(number, style) if 0 < number <= LARGEST else ""
    return spelled or str(number).zfill(2 if style == "decimalZero" else 1)


def _spelled(number: int, style: str) -> str:
    if style in COUNTING:
        return chinese_number(number)
    if style in ("chineseLegalSimplified", "ideographLegalTraditional"):
        return chinese_number(number, financial=True)
    letters = ""
    if style.endswith("Letter"):
        rounds, place = divmod(number - 1, 26)
        letters = chr(ord("A") + place) * (rounds + 1)
    elif style.endswith("Roman"):
        for value, sign in ROMAN:
            times, number = divmod(number, value)
            letters += sign * times
    return letters.lower() if style.startswith("lower") else letters
