"""The title of a concern. Pure."""

import re

from evaluation.base.core.free_text.personal_details import masked

TITLE = 40


def title_of(text: str) -> str:
    """The first sentence without people's numbers, so that nobody has to invent a title at the desk."""
    text = masked(text)
    first = re.split(r"[。！？!?\n]", text, maxsplit=1)[0].strip() or text
    return first if len(first) <= TITLE else f"{first[: TITLE - 1]}…"
