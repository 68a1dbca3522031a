"""A drawing in millimetres, written as SVG. Text is broken here, because SVG does not wrap it."""

from html import escape

from documents.characters import one_line

INK, SOFT, RED, HALL, GOLD, GILT = "#1f1b16", "#4a4339", "#a1151a", "#8a0f14", "#b3842a", "#f6dc97"
LINE, OFF = "#ddd4c3", "#d3c8b3"
SANS = "Source Han Sans SC, Noto Sans CJK SC, Noto Sans SC, PingFang SC, Microsoft YaHei, sans-serif"
SONG = "FZXiaoBiaoSong-B05S, 方正小标宋简体, Source Han Serif SC, Noto Serif CJK SC, STZhongsong, SimSun, serif"
LATIN = 0.56  # of an em: the mean width of letters and figures; a Chinese sign takes a whole one
WIDE = "“”‘’…—·"  # as wide as a Chinese sign in Chinese fonts
PAGE = (210, 297)


def width_of(words: str) -> float:
    """In em, near enough to break lines and to choose sizes."""
    return sum(LATIN if ord(sign) < 0x2E80 and sign not in WIDE else 1 for sign in words)  # noqa: PLR2004 - where Chinese signs begin


def wrapped(words: str, width: float) -> list[str]:
    """Lines of at most `width` em. Marks that open or close stay with their word; Latin words stay whole."""
    lines, line = [], ""
    for part in _parts(words):
        if line and width_of((line + part).rstrip()) > width and part not in "，。、；：！？）”》%":
            lines.append(line.strip())
            line = ""
        line += part
    return [*lines, line.strip()] if line.strip() else lines


def _parts(words: str) -> list[str]:
    parts: list[str] = []
    for sign in words:
        joins = sign.isascii() and not sign.isspace() and parts and parts[-1].isascii() and not parts[-1].isspace()
        if joins or (parts and parts[-1][-1] in "“（《"):
            parts[-1] += sign
        else:
            parts.append(sign)
    return parts


class Drawing:
    """Elements one after another; `svg()` makes the file."""

    def __init__(self, width: float, height: float) -> None:
        self.width, self.height = width, height
        self.elements: list[str] = []

    def add(self, name: str, content: str = "", /, **attributes: object) -> None:
        """An element; `_` in a name stands for `-`. `content` is written as it is."""
        written = "".join(f' {key.replace("_", "-")}="{_text(_short(value))}"' for key, value in attributes.items())
        self.elements.append(f"<{name}{written}>{content}</{name}>" if content else f"<{name}{written}/>")

    def rect(self, x: float, y: float, width: float, height: float, fill: str, **more: object) -> None:
        self.add("rect", x=x, y=y, width=width, height=height, fill=fill, **more)

    def line(self, x1: float, y: float, x2: float, colour: str = LINE, thick: float = 0.25) -> None:
        self.rect(x1, y - thick / 2, x2 - x1, thick, colour)

    def text(
        self,
        x: float,
        y: float,
        words: str,
        size: float,
        *,
        bold: bool = False,
        song: bool = False,
        colour: str = INK,
        anchor: str = "start",
    ) -> None:
        """One line on the baseline `y`."""
        self.add(
            "text",
            _text(words),
            x=x,
            y=y,
            font_size=size,
            fill=colour,
            text_anchor=anchor,
            font_family=SONG if song else SANS,
            font_weight=700 if bold else 400,
        )

    def letterhead(self, words: str, middle: float, y: float, size: float, width: float) -> None:
        """A name set wide; each sign has its place, because LibreOffice knows no letter spacing."""
        size = min(size, width / (1.25 * len(words)))
        start = middle - (len(words) * 1.25 - 0.25) * size / 2
        places = " ".join(_short(start + index * size * 1.25) for index in range(len(words)))
        self.add("text", _text(words), x=places, y=y, font_size=size, font_family=SONG, font_weight=700, fill=RED)

    def counted(self, middle: float, y: float, number: str, size: float, what: str, small: float) -> None:
        """A large number with a small word after it, the two centred together."""
        start = middle - (width_of(number) * size + width_of(what) * small + 1) / 2
        self.text(start, y, number, size, bold=True)
        self.text(start + width_of(number) * size + 1, y, what, small)

    def paragraph(
        self, x: float, y: float, words: str, size: float, width: float, *, most: int = 9, **more: object
    ) -> float:
        """As many lines as it takes, `most` at most; returns the baseline of the line after the last."""
        lines = wrapped(words, width / size)
        if len(lines) > most:
            lines[most - 1] = lines[most - 1][:-1] + "…"
        for line in lines[:most]:
            self.text(x, y, line, size, **more)  # type: ignore[arg-type]  # the keywords of `text`
            y += size * 1.45
        return y

    def svg(self, title: str, patterns: str = "") -> str:
        size = f'width="{self.width}mm" height="{self.height}mm" viewBox="0 0 {self.width} {self.height}"'
        return (
            f'<svg xmlns="http://www.w3.org/2000/svg" {size} role="img"><title>{_text(title)}</title>{patterns}'
            f'<path fill="#fff" d="M0 0h{self.width}v{self.height}H0z"/>{"".join(self.elements)}</svg>'
        )


def _text(words: str) -> str:
    return escape(one_line(words))


def _short(value: object) -> str:
    return f"{value:.2f}".rstrip("0").rstrip(".") if isinstance(value, float) else str(value)
