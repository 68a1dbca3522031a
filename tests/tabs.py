"""A form in a browser's tab, without the browser: it sends what its page holds, however old the page is."""

from copy import deepcopy
from urllib.parse import urlencode, urljoin

from django.http import QueryDict
from lxml import etree

BOXES = ("checkbox", "radio")


class Tab:
    """The form of a page that has the control `having`, or the one at `place` among those that are posted."""

    def __init__(self, client, address, having="", *, place=0, response=None):
        self.client, self.address, self.having, self.place = client, address, having, place
        self.response = response or client.get(address)
        self.root = etree.HTML(self.response.text or "<p>")
        posted = self.root.xpath("//main//form[@method='post']")
        fitting = [form for form in posted if not having or form.xpath(".//*[@name=$name]", name=having)]
        self.form = fitting[place] if place < len(fitting) else None

    def copy(self):
        """Another tab that was opened at the same moment."""
        other = object.__new__(Tab)
        vars(other).update(vars(self), form=deepcopy(self.form))
        return other

    @property
    def text(self):
        return "".join(self.root.itertext())

    @property
    def refusal(self):
        return " ".join("".join(self.root.xpath("//*[@role='alert']//text()")).split())

    def controls(self, name=""):
        every = self.form.xpath(".//*[self::input or self::select or self::textarea][@name][not(@disabled)]")
        return [control for control in every if name in {"", control.get("name")} and control.get("type") != "file"]

    def __getitem__(self, name):
        """The values that a browser would send."""
        return [value for control in self.controls(name) for value in _values(control)]

    def entries(self):
        return [(control.get("name"), value) for control in self.controls() for value in _values(control)]

    def enter(self, name, *values):
        """Type, choose, or tick exactly these values."""
        assert self.controls(name), f"{self.address} has no {name}"
        in_sight = [control for control in self.controls(name) if control.get("type") != "hidden"]
        for control in in_sight or self.controls(name):
            if control.get("type") in BOXES:
                _flag(control, "checked", is_set=control.get("value", "on") in values)
            elif control.tag == "select":
                for option in control.iter("option"):
                    _flag(option, "selected", is_set=option.get("value") in values)
            elif control.tag == "textarea":
                control.text = values[0]
            else:
                control.set("value", values[0])
        return self

    def tick_column(self, column):
        """What the tick in a sheet's heading does."""
        for name in {control.get("name") for control in self.controls()}:
            if name.endswith(f"-{column}"):
                self.enter(name, "on")
        return self

    def press(self, words="", files=None):
        """The button with these words, else the main one. Returns the tab with the answer; a redirect stays one."""
        buttons = self.form.xpath(".//button[not(@type='button')]")
        named = [button for button in buttons if words and words in "".join(button.itertext())]
        named.sort(key=lambda button: len("".join(button.itertext()).strip()))
        assert named or not words, f"{self.address} has no button {words}"
        main = [button for button in buttons if "primary" in button.get("class", "")]
        button = (named or main or buttons or [self.form])[0]
        data = self.entries()
        data += [(button.get("name"), button.get("value", ""))] if button.get("name") else []
        target, response = urljoin(self.address, button.get("formaction") or self.form.get("action", "")), None
        while response is None or response.status_code == 307:
            target = urljoin(target, response["Location"]) if response else target
            if files:
                response = self.client.post(target, dict(QueryDict(urlencode(data)).lists()) | files)
            else:
                response = self.client.post(target, urlencode(data), content_type="application/x-www-form-urlencoded")
        return Tab(self.client, target, self.having, place=self.place, response=response)

    @property
    def status(self):
        return self.response.status_code

    def reopened(self):
        return Tab(self.client, self.address, self.having, place=self.place)


def _flag(element, name, *, is_set):
    element.attrib.pop(name, None)
    if is_set:
        element.set(name, "")


def _values(control):
    if control.get("type") in BOXES:
        return [control.get("value", "on")] if control.get("checked") is not None else []
    if control.tag == "select":
        first = [] if control.get("multiple") is not None else control.xpath(".//option/@value")[:1]
        return [str(value) for value in control.xpath(".//option[@selected]/@value") or first]
    if control.tag == "textarea":
        return [(control.text or "").removeprefix("\n").replace("\r\n", "\n").replace("\n", "\r\n")]
    return [control.get("value", "")]
