"""An article as paragraphs, headings and pictures: for its page, and as HTML for another editor."""

import re
from base64 import b64encode
from collections.abc import Iterable
from dataclasses import dataclass

from django.utils.html import format_html, format_html_join

from evaluation.outcomes.public.models import Article, Picture

_PICTURE = re.compile(r"[\[【［]图\s*(\d{1,4})[\s:：]*([^\]】］\n]*)[\]】］]")  # [图1] or [图1 caption]
_HEADING = re.compile(r"[一二三四五六七八九十]{1,3}、[^。；]{1,30}")

# Editors drop style sheets and classes, so each element carries its own style.
TITLE = "margin:0 0 24px;font-size:22px;line-height:1.4;font-weight:bold;color:#222222"
HEADING = "margin:28px 0 12px;padding-left:10px;border-left:4px solid #b3261e;font-size:17px;font-weight:bold"
PARAGRAPH = "margin:0 0 16px;font-size:16px;line-height:1.75;text-align:justify;text-indent:2em;color:#333333"
CAPTION = "margin:0 0 16px;font-size:14px;text-align:center;color:#666666"
IMAGE = "display:block;max-width:100%;height:auto;margin:0 auto 8px"


@dataclass(frozen=True, slots=True)
class Block:
    """With a picture, `text` is its caption."""

    text: str
    is_heading: bool = False
    picture: Picture | None = None


def blocks_of(text: str, pictures: Iterable[Picture]) -> list[Block]:
    """A line is a paragraph. Pictures that the text does not place come last; a mark without a picture is dropped."""
    unplaced, blocks = {picture.number: picture for picture in pictures}, []
    for line in text.splitlines():
        parts = _PICTURE.split(line)
        for start in range(0, len(parts), 3):
            words, *mark = parts[start : start + 3]
            if words := words.strip():
                blocks.append(Block(words, is_heading=bool(_HEADING.fullmatch(words))))
            if mark and (picture := unplaced.pop(int(mark[0]), None)):
                blocks.append(Block(mark[1].strip(), picture=picture))
    return [*blocks, *(Block("", picture=picture) for picture in unplaced.values())]


def without_marks(text: str) -> str:
    return _PICTURE.sub("", text)


def as_inline_html(article: Article) -> str:
    """One file with its pictures inside, to open in a browser and copy into a 公众号 editor."""
    body = format_html_join(
        "\n", "{}", ((_inline(block),) for block in blocks_of(article.text, article.pictures.all()))
    )
    source = format_html('<p style="{}">来源：{}</p>', CAPTION, article.issuer) if article.issuer else ""
    return format_html(
        '<!doctype html>\n<html lang="zh-Hans"><head><meta charset="utf-8"><title>{title}</title></head><body>\n'
        '<section style="max-width:677px;margin:0 auto">\n<h1 style="{style}">{title}</h1>\n{body}\n{source}\n'
        "</section></body></html>\n",
        title=article.title,
        style=TITLE,
        body=body,
        source=source,
    )


def _inline(block: Block) -> str:
    if block.picture is None:
        return format_html('<p style="{}">{}</p>', HEADING if block.is_heading else PARAGRAPH, block.text)
    with block.picture.image.open("rb") as image:
        data = b64encode(image.read()).decode()
    return format_html(
        '<p style="{0}"><img src="data:image/jpeg;base64,{1}" alt="{2}" style="{3}">{2}</p>',
        CAPTION,
        data,
        block.text,
        IMAGE,
    )
