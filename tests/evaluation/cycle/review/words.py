"""Finds words about deputies in a paper or a page about other subjects."""

import html
import re

from documents.vocabulary import _tables

# deputies who are not the subject; 我的 and 代表 in the menu are outside <main>
KEPT = re.compile("|".join(map(re.escape, sorted(_tables()["kept"], key=len, reverse=True))))


def about_deputies(text, words="代表|述职"):
    return re.findall(rf".{{0,8}}(?:{words}).{{0,8}}", KEPT.sub("·", text))


def main_of(page):
    """Without the home page's offers of other work, which name the deputies' year."""
    page = re.sub(r"<summary>办理其他工作</summary>.*?</details>", "", page, flags=re.DOTALL)
    main = re.search(r"<main.*</main>", page, re.DOTALL)
    return html.unescape(re.sub(r"<[^>]*>|\s+", " ", main[0] if main else page))
