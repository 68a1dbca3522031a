"""The sheet for the wall of a village office: one code to say something, one to see what became of it."""

from dataclasses import dataclass

import segno

from documents.addresses import is_local_address
from documents.pictures.drawing import GILT, GOLD, HALL, INK, PAGE, RED, SOFT, Drawing, width_of
from documents.pictures.tally import draw_mark
from documents.vocabulary import DEPUTY, reword

WHITE = "#fff"
MIDDLE, EDGE = 105, 14  # mm
BAND = 92  # the red at the top
CODE = 71  # a code with its white edge


@dataclass(frozen=True, slots=True)
class Poster:
    """`about`: who reports, as a sentence. The addresses are those behind the codes."""

    office: str
    about: str
    opinion_url: str
    look_up: str
    until: str = ""  # the last day, in words
    phone: str = ""
    over: bool = False
    asked: tuple[str, str] = ("代表做得怎么样？", "有什么事要他们办？")
    subjects: str = DEPUTY


def draw_poster(poster: Poster) -> str:
    page = Drawing(*PAGE)
    page.rect(0, 0, PAGE[0], BAND, HALL)
    page.rect(0, BAND, PAGE[0], 1.6, GILT)
    size = min(8.6, 150 / width_of(poster.office))
    left = MIDDLE - (width_of(poster.office) + 1.6) * size / 2
    draw_mark(page, left, 18 - size * 1.1, size * 1.35, WHITE, GILT)
    page.text(left + size * 1.6, 18, poster.office, size, bold=True, song=True, colour=WHITE)
    page.text(EDGE, 57, "听您说", 28.5, bold=True, song=True, colour=WHITE)
    page.text(PAGE[0] - EDGE - 3 * 28.5, 57, "为您办", 28.5, bold=True, song=True, colour=GILT)
    size = min(8.6, 182 / width_of(poster.about))
    page.text(MIDDLE, 78, poster.about, size, anchor="middle", colour=WHITE)
    page.rect(MIDDLE, 114, 0.3, 131, GOLD)
    for middle, title, address, lines in (
        (56.5, "说一说", poster.opinion_url, tuple(reword(line, poster.subjects) for line in poster.asked)),
        (153.5, "查结果", poster.look_up, ("说过的事办到哪一步？", "扫码，输入查询码")),
    ):
        page.text(middle, 130, title, 17, bold=True, song=True, anchor="middle")
        _code(page, address, middle - CODE / 2, 143)
        for number, line in enumerate(lines):
            page.text(middle, 228 + number * 10.5, line, 7.4, anchor="middle")
    _foot(page, poster)
    return page.svg(f"听您说 为您办：{poster.about}")


def _foot(page: Drawing, poster: Poster) -> None:
    if is_local_address(poster.opinion_url):
        page.text(MIDDLE, 253, "手机要先连上本单位的无线网络，才能扫码打开", 6, bold=True, anchor="middle", colour=RED)
    page.line(EDGE, 257, PAGE[0] - EDGE, INK, 0.8)
    words = f"不用留姓名。征求意见到{poster.until}为止。" if poster.until else "不用留姓名，也不用留电话。"
    if poster.over:
        words = "本次征求意见已经结束，左边的码不再接收意见。"
    page.text(MIDDLE, 269, words, 6, bold=poster.over, anchor="middle", colour=RED if poster.over else INK)
    if poster.phone:
        page.text(MIDDLE, 279, f"不用手机，请打电话 {poster.phone}", 6, bold=True, anchor="middle")
    page.text(MIDDLE, 288, poster.opinion_url.split("://")[-1], 3.8, anchor="middle", colour=SOFT)


def _code(page: Drawing, address: str, x: float, y: float) -> None:
    """With so much redundancy that the sign in its middle covers nothing that is missed."""
    rows = [bytes(row) for row in segno.make_qr(address, error="h").matrix]
    module = CODE / (len(rows) + 4)
    path = "".join(
        f"M{column} {number}h1v1h-1z" for number, row in enumerate(rows) for column, dark in enumerate(row) if dark
    )
    place = f"translate({x + 2 * module:.3f} {y + 2 * module:.3f}) scale({module:.4f})"
    page.add("path", d=path, transform=place, fill="#000", shape_rendering="crispEdges")
    hole = CODE * 0.2
    left, top = x + (CODE - hole) / 2, y + (CODE - hole) / 2
    page.rect(left, top, hole, hole, WHITE)
    draw_mark(page, left + hole * 0.08, top + hole * 0.08, hole * 0.84, INK, RED)
