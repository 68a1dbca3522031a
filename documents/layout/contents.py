"""The page numbers in a collection's table of contents."""

import re
from collections.abc import Sequence
from itertools import accumulate

from documents.characters import PAGE_TO_COME
from documents.layout.word_file import field

CHAPTER = re.compile(r'<w:pStyle w:val="Title9704"/>(?:<w:keep\w+/>)*<w:pageBreakBefore/>')
_PLACE_OF_A_NUMBER = re.compile(rf"(<w:t(?: [^>]*)?>){PAGE_TO_COME}(</w:t></w:r>)")
_FIRST_PARAGRAPH = re.compile("</w:pPr>(.*?)</w:p>")


def with_page_numbers(parts: Sequence[str], pages: Sequence[int]) -> str:
    """Join the XML of a cover, the contents and the chapters, with a reference to each chapter in the contents.

    `pages`: how many each part is measured to have. A word processor corrects the numbers when it updates fields.
    """
    cover, *others = parts
    references: list[str] = []
    joined = [cover]
    for part, first_page in zip(others, accumulate(pages[1:], initial=1), strict=False):
        if not CHAPTER.search(part):
            joined.append(part)
            continue
        number = len(references) + 1
        references.append(field(f"PAGEREF chapter{number} \\h", first_page))
        start = f'<w:bookmarkStart w:id="{number}" w:name="chapter{number}"/>'
        joined.append(_FIRST_PARAGRAPH.sub(rf'</w:pPr>{start}\1<w:bookmarkEnd w:id="{number}"/></w:p>', part, count=1))
    in_order = iter(references)
    return _PLACE_OF_A_NUMBER.sub(lambda run: run[1] + run[2] + next(in_order), "".join(joined), count=len(references))
