"""How grades look on walls, charts and papers: each pattern has a colour and strokes of its own.

`evaluation.base.core.drawings` chooses among them: g1 the best, g7 the worst, g0 abstained, gx invalid;
`ink` and `sand` are for bars that are no grades.
"""

from html import escape

_DARK, _LIGHT = "#fff", "#1f1b16"  # strokes on a dark and on a light colour
_LOOKS = {  # name: (colour, colour of the strokes, strokes in a square of 12)
    "g1": ("#0f5a43", "", ""),
    "g2": ("#3c8a62", _DARK, "M-3 3 3-3M0 12 12 0M9 15 15 9"),
    "g3": ("#a9cf8e", _LIGHT, "M2 3h3M8 9h3"),
    "g4": ("#f0cb5b", _LIGHT, "M0 3h12M0 9h12"),
    "g5": ("#ec9a45", _LIGHT, "M-3 9 3 15M0 0 12 12M9-3 15 3"),
    "g6": ("#cf5b38", _DARK, "M6 0v12M0 6h12"),
    "g7": ("#8f1015", _DARK, "M1.5 1.5 4.5 4.5M4.5 1.5 1.5 4.5M7.5 7.5 10.5 10.5M10.5 7.5 7.5 10.5"),
    "g0": ("#fff", "", ""),
    "gx": ("#fff", _LIGHT, "M6 0v12"),
    "ink": ("#1f1b16", "", ""),
    "sand": ("#cfc4b0", "", ""),
}


def defs(name: str, side: float = 12) -> str:
    """All patterns as `<defs>`, called `<name>-g1` and so on; a square is `side` units wide."""
    return f"<defs>{''.join(_pattern(f'{name}-{key}', side, *look) for key, look in _LOOKS.items())}</defs>"


def _pattern(name: str, side: float, colour: str, ink: str, strokes: str) -> str:
    drawn = f'<path fill="none" stroke="{ink}" stroke-width="1.6" d="{strokes}"/>' if strokes else ""
    size = f'width="{side}" height="{side}" viewBox="0 0 12 12" patternUnits="userSpaceOnUse"'
    return f'<pattern id="{escape(name)}" {size}><path fill="{colour}" d="M0 0h12v12H0z"/>{drawn}</pattern>'
