"""A page as a person sees it: its main button, its tables, and the fields that are shown."""

import io
import re
from copy import deepcopy
from urllib.parse import urljoin, urlsplit

from django.urls import resolve
from lxml import etree
from openpyxl import load_workbook

from tests.golden.reading_back import lines_of
from tests.tabs import BOXES, Tab

MAIN = "contains(concat(' ', @class, ' '), ' primary ')"
OUT_OF_SIGHT = "ancestor-or-self::*[@hidden] | ancestor::details[not(@open)] | self::*[@type='hidden']"


class FaultError(AssertionError):
    """The product did wrong. `kind` is the same wherever the same thing goes wrong."""

    def __init__(self, kind, detail=""):
        super().__init__(f"{kind}: {detail}" if detail else kind)
        self.kind = kind


def expect(is_right, kind, detail=""):
    if not is_right:
        raise FaultError(kind, detail)


def words_of(element):
    return " ".join("".join(element.itertext()).split())


def is_shown(element):
    return not element.xpath(OUT_OF_SIGHT)


def route_of(address):
    return resolve(urlsplit(address).path).url_name


class Page(Tab):
    """The page at which an address or an answer ends. Its form is the one with the main button."""

    def __init__(self, client, address, response=None):
        response = response or client.get(address)
        while response.status_code in {301, 302, 303}:
            address = urljoin(address, response["Location"])
            response = client.get(address)
        expect("html" in response["Content-Type"], f"{route_of(address)} gives a file where a page is needed")
        super().__init__(client, address, response=response)
        self.route = route_of(address)
        self.blank_row = next(iter(self.root.xpath("//template[@data-blank-row]/tbody")), None)
        etree.strip_elements(self.root, "template", "script", with_tail=False)
        for button in self.root.xpath("//button[@form]"):
            for form in self.root.xpath("//form[@id=$id]", id=button.get("form")):
                form.append(button)
        buttons = self.root.xpath(f"//main//*[self::a[@href] or self::button[ancestor::form[@method='post']]][{MAIN}]")
        self.main = min(filter(is_shown, buttons), key=lambda button: button.tag == "a", default=None)
        self.form = None if self.main is None else next(self.main.iterancestors("form"), None)

    @property
    def words(self):
        return words_of(next(iter(self.root.xpath("//main")), self.root))

    @property
    def action(self):
        """Return the route to which the form's button sends it."""
        return route_of(urljoin(self.address, self.main.get("formaction") or self.form.get("action", "")))

    def links(self, route="", within="//main"):
        """Return the addresses of the page's links, or of those that lead to one route."""
        targets = self.root.xpath(f"{within}//a[starts-with(@href, '/') or starts-with(@href, '?')]/@href")
        addresses = dict.fromkeys(urljoin(self.address, target) for target in targets)
        return [address for address in addresses if not route or route_of(address) == route]

    def link(self, words):
        """Return the address of the first link with these words, or None."""
        targets = self.root.xpath("//main//a[contains(., $words)]/@href", words=words)
        return urljoin(self.address, targets[0]) if targets else None

    def turn_to(self, words):
        """Choose the form with these words in its button or address, and unfold it. Return whether there is one."""
        fitting = "contains(., $words) or ancestor::form[contains(@action, $words)]"
        buttons = self.root.xpath(f"//main//form[@method='post']//button[{fitting}]", words=words)
        if buttons:
            self.main, self.form = buttons[0], next(buttons[0].iterancestors("form"))
            _unfold(self.main)
        return bool(buttons)

    def unfold(self, name):
        for control in self.controls(name):
            _unfold(control)

    def fields(self, pattern=".*"):
        """Return the names of the shown fields that match."""
        controls = [] if self.form is None else self.controls()
        matching = (control for control in controls if re.fullmatch(pattern, control.get("name")))
        return list(dict.fromkeys(control.get("name") for control in matching if is_shown(control)))

    def shows(self, name):
        return self.form is not None and any(map(is_shown, self.controls(name)))

    def controls(self, name=""):
        if not name:
            return super().controls()
        return self.form.xpath(".//*[@name=$name][not(self::button or @disabled or @type='file')]", name=name)

    def fill(self, name, *values):
        expect(self.shows(name), f"{self.route} does not show a field that the work needs", name)
        return self.enter(name, *map(str, values))

    def offer(self, name, *values):
        """Fill in a field if it is shown."""
        if self.shows(name):
            self.enter(name, *map(str, values))

    def choices(self, name):
        """Return the values that a field offers, each with its words."""
        first = self.controls(name)[0]
        if first.get("type") in BOXES:
            return {box.get("value", "on"): words_of(box.getparent()) for box in self.controls(name)}
        options = first.xpath("//datalist[@id=$id]/option | .//option", id=first.get("list", ""))
        return {
            option.get("value"): words_of(option) or option.get("value") for option in options if option.get("value")
        }

    def row_of(self, name):
        """Return the words of the sheet's row in which a field stands, with what is typed in it."""
        row = self.controls(name)[0].xpath("ancestor::tbody")[0]
        return " ".join([words_of(row), *row.xpath(".//input[@type='text']/@value")])

    def new_row(self):
        """Return the prefix of an empty row of the sheet, and add one as the page's script does if there is none."""
        names = self.fields(r"new\d+-about")
        last_typed = next((place for place in reversed(range(len(names))) if self[names[place]] != [""]), -1)
        if empty := names[last_typed + 1 :]:
            return empty[0].removesuffix("about")
        expect(self.blank_row is not None, f"{self.route} takes no new row")
        row = deepcopy(self.blank_row)
        for control in row.xpath(".//*[@name]"):
            control.set("name", control.get("name").replace("__number__", str(100 + len(names))))
        self.form.xpath(".//table")[0].append(row)
        return f"new{100 + len(names)}-"

    def save(self):
        """Press the form's button, and return whether it was accepted and the page that follows."""
        answer = self.press(max(self.main.itertext(), key=lambda words: len(words.strip())).strip())
        following = Page(self.client, answer.address, answer.response)
        refused = following.root.xpath("//*[@role='alert'][contains(@class, 'refusal') or @data-errors]")
        return following.status == 200 and not any(map(is_shown, refused)), following

    def faulty_controls(self):
        """Return what the list of errors points to: a control, or None where the page has none of that id."""
        targets = self.root.xpath("//*[@role='alert']//a[starts-with(@href, '#')]/@href")
        inside = "//*[@id=$id]/descendant-or-self::*[self::input or self::select or self::textarea][@name]"
        return [next(filter(is_shown, self.root.xpath(inside, id=target[1:])), None) for target in targets]

    def table(self, heading):
        """Return the rows of the first table with this column, as dictionaries of cells."""
        for table in self.root.xpath("//main//table[thead//th[normalize-space() = $heading]]", heading=heading)[:1]:
            heads = [words_of(cell) for cell in table.xpath("thead/tr[last()]/*")]
            return [dict(zip(heads, row.xpath("th | td"), strict=False)) for row in table.xpath("tbody/tr")]
        return []


def _unfold(element):
    for fold in element.iterancestors("details"):
        fold.set("open", "")


def _download(client, address):
    response = client.get(address, follow=True)
    is_file = response.status_code == 200 and "html" not in response["Content-Type"]
    expect(is_file, f"{route_of(address)} offers a file that it does not give", address)
    return response.getvalue()


def excel_rows(client, address):
    heads, *rows = load_workbook(io.BytesIO(_download(client, address)), read_only=True).worksheets[0].values
    return [dict(zip(heads, row, strict=False)) for row in rows]


def word_text(client, address):
    return "\n".join(lines_of(_download(client, address)))
