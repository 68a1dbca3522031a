"""Reads the menu of a page as its reader sees it."""

from typing import NamedTuple
from urllib.parse import urlsplit

from django.urls import resolve
from lxml import etree

from config.ui.navigation import menu_of

QUERIES_OF_MENU = 2  # the plans, and the stages of the current one
QUERIES_OF_OWN_STEPS = 1  # only in a plan that has some


class MenuLine(NamedTuple):
    state: str
    note: str
    address: str

    @property
    def route(self):
        return resolve(urlsplit(self.address).path).url_name


def lines_in(root):
    """Return the lines of the current plan in a parsed page, by their labels."""
    links = root.xpath("//nav[@class='menu']//details[contains(@class, 'plans')]/following-sibling::ul[1]/li/a")
    return {
        link.xpath("string(span[@class='label'])"): MenuLine(
            link.get("data-state", ""), link.xpath("string(small)"), link.get("href")
        )
        for link in links
    }


def without_menu(answer):
    """Return the page's HTML from the end of its menu on."""
    return answer.text.partition("</nav>")[2]


def lines_on(answer):
    return lines_in(etree.HTML(answer.text))


def areas_on(answer):
    """Return the labels of the to-dos and of the areas below the plan."""
    root = etree.HTML(answer.text)
    return root.xpath("(//div[@class='entries']/ul[1] | //div[@class='areas']/ul)/li/a/span[@class='label']/text()")


def addresses_in_menu(request):
    """Return every address that the menu offers, also in an area or a fold that is not open."""
    menu = menu_of(request)
    shown = (*menu.first, *menu.lines, *menu.areas, *menu.last, *([menu.plan] if menu.plan else []))
    return {item.url for entry in shown for item in (entry, *entry.pages, *entry.folded) if item.url}


def marked_on(answer):
    """Return the labels of the entries that are marked."""
    marked = etree.HTML(answer.text).xpath("//nav[@class='menu']//*[@aria-current='page']")
    return [entry.xpath("string(span[@class='label'])") or entry.xpath("string()") for entry in marked]
