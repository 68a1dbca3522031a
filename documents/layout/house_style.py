"""The fonts and the line spacing of an office's papers. The defaults are those of GB/T 9704-2012."""

from dataclasses import dataclass

from documents.layout.fonts import BLACK, BODY, KAI, LATIN, TITLE, Font
from documents.layout.page import PITCH

TIGHTEST, LOOSEST = 500, 720  # of a line: 25 pt still holds a title of 22 pt


@dataclass(frozen=True, slots=True)
class HouseStyle:
    """`pitch`: of a line of text, in twentieths of a point."""

    title_font: str = TITLE.name
    body_font: str = BODY.name
    heading_font: str = BLACK.name
    subheading_font: str = KAI.name
    latin_font: str = LATIN
    pitch: int = PITCH

    def name_of(self, font: Font) -> str:
        """What the office uses in the place of an official font."""
        own = {TITLE: self.title_font, BODY: self.body_font, BLACK: self.heading_font, KAI: self.subheading_font}
        return own.get(font, font.name)


STANDARD = HouseStyle()
FONT_FIELDS = ("title_font", "body_font", "heading_font", "subheading_font", "latin_font")
