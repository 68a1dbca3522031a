"""Reads a rendered page as a critic: what is written on it, in which language, and where it leads."""

import re
from collections import Counter
from collections.abc import Callable, Iterator, KeysView
from functools import cache, cached_property
from pathlib import Path
from urllib.parse import urljoin, urlsplit

from django.apps import apps
from django.db import models
from lxml import etree

from documents.bundle.retention import RETAINED
from documents.facts import PAPERS
from documents.facts.base import is_row, slots_of
from documents.layout.fonts import LATIN
from evaluation.work.suggestion.forms.rules import WITH_DATE

SPOKEN = ("placeholder", "title", "aria-label", "alt", "data-label", "data-confirm")
UNSPOKEN = {"script", "style", "noscript", "template", "code", "kbd"}
EVALUATION = Path(__file__).resolve().parents[2] / "evaluation"
CHINESE = re.compile(r"[\u4e00-\u9fff]+")
ENGLISH = re.compile(r"[A-Za-z]{2,}(?:['’][a-z]+)?(?:[ ,;:]+[A-Za-z]{2,})+")
# names of columns and of versions stand in help texts as they stand in the reader's own files
QUOTED = re.compile(r"“[^”]*”|《[^》]*》|[\u4e00-\u9fff]+(?= \([a-z ]+\))|\([\u4e00-\u9fff]+\)")
OUT_OF_SIGHT = (
    "ancestor::dialog | ancestor::details[not(@open)] | ancestor::template | ancestor::noscript"
    " | ancestor-or-self::*[@hidden]"
)


def _has(css_class: str) -> str:
    return f"contains(concat(' ', @class, ' '), ' {css_class} ')"


def _text(element) -> str:
    return " ".join("".join(element.itertext()).split())


def faulty_controls(root) -> Iterator[str]:
    """Controls that lose what is entered, and labels of a Chinese page that Django made of a field's name."""
    for name in root.xpath("//input[@type='number']/@name"):
        yield f"a number box: {name}"
    for name in root.xpath("//*[@maxlength][not(@type='password')]/@name"):
        yield f"maxlength: {name}"
    for label in root.xpath("/html[starts-with(@lang, 'zh')]//*[self::label[@for] or self::legend]/text()[1]"):
        if re.fullmatch(r"[A-Z][a-z]+( [a-z]+)*", label.strip()):
            yield f"an English label: {label.strip()}"


class Page:
    def __init__(self, path: str, text: str) -> None:
        self.path = path
        self.root = etree.HTML(text)
        self.language = self.root.get("lang", "")

    @cached_property
    def words(self) -> list[str]:
        """Every text that a person reads or hears, except what is marked to be in another language."""
        found: list[str] = []
        languages: dict[object, str] = {}
        for element in self.root.iter("*"):
            language = element.get("lang") or languages.get(element.getparent(), "")
            languages[element] = language
            if element.tag not in UNSPOKEN and language == self.language:
                found += (str(words) for name, words in element.items() if name in SPOKEN)
                found += (element.text or "", *(child.tail or "" for child in element))
        return [words for words in found if words and not words.isspace()]

    def links(self) -> KeysView[str]:
        """The internal pages that this one leads to, in its order: codes are random, and a walk should not be."""
        here = "http://testserver" + self.path
        found = (urljoin(here, link.get("href", "")) for link in self.root.iter("a"))
        return dict.fromkeys(
            place.path + (f"?{place.query}" if place.query else "")
            for place in map(urlsplit, found)
            if place.hostname == "testserver" and place.scheme in ("http", "https")
        ).keys()

    def main_actions(self) -> list[str]:
        """Those in sight on a wide screen."""
        narrow = f"ancestor-or-self::*[{_has('if-narrow')}]"
        return list(map(_text, self.root.xpath(f"//main//*[{_has('primary')}][not({OUT_OF_SIGHT} | {narrow})]")))

    def links_twice(self) -> list[str]:
        """The words of links that repeat another's words or address.

        Rows of lists and tables may lead to one place, and a form's way out may lead where the trail does.
        """
        links = self.root.xpath(f"//main//a[@href][not({OUT_OF_SIGHT} | ancestor::li | ancestor::table)]")
        links = [link for link in links if not link.get("href").startswith("#")]
        words = Counter(map(_text, links))
        addresses = Counter(link.get("href") for link in links if not link.xpath(f"ancestor::*[{_has('trail')}]"))
        return sorted({_text(link) for link in links if words[_text(link)] > 1 or addresses[link.get("href")] > 1})

    def untranslated(self, in_data: Callable[[str], bool]) -> list[str]:
        """What is not in the language of the page, unless it stands so in the database."""
        wanted = ENGLISH if self.language.startswith("zh") else CHINESE
        return [run for words in self.words for run in wanted.findall(QUOTED.sub(" ", words)) if not in_data(run)]


def everything_in_the_database() -> Callable[[str], bool]:
    """Whether words stand in any row, or in the schemes and tables that ship with the product: the same in either
    language.
    """
    kinds = (models.CharField, models.TextField, models.JSONField)
    found: list[str] = []
    for model in apps.get_models():
        fields = [field.name for field in model._meta.concrete_fields if isinstance(field, kinds)]
        if fields:
            found += (str(value) for row in model._default_manager.values_list(*fields) for value in row)
    found += (scheme.read_text(encoding="utf-8") for scheme in sorted(EVALUATION.glob("*/*/presets/*.toml")))
    found += [*RETAINED.values(), WITH_DATE, LATIN]
    # the English explanations of the placeholders quote Chinese examples
    found += (meaning for paper in PAPERS.values() for meaning in _meanings(paper))
    return cache("\n".join(found).__contains__)  # the same words stand on every page


def _meanings(facts: type) -> Iterator[str]:
    for slot in slots_of(facts).values():
        yield slot.meaning
        if slot.rows is not None and is_row(slot.rows):
            yield from _meanings(slot.rows)
