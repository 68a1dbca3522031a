"""The collation screen as a browser without scripts uses it."""

from django.test import Client
from django.urls import reverse
from lxml import etree

from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.models import Assessment, Plan


class Screen:
    def __init__(self, browser: Client, about: Assessment | Plan) -> None:
        name = "collate_plan_opinions" if isinstance(about, Plan) else "collate_opinions"
        self.browser, self.address = browser, reverse(name, args=[about.code])
        self.answer = browser.get(self.address)

    def at(self, path: str) -> list:
        return etree.HTML(self.answer.text).xpath(f"//form[@class='collation']{path}")

    @property
    def groups(self) -> dict[str, list[str]]:
        """Title → the words of its opinions."""
        return {
            card.xpath(".//input[starts-with(@name, 'title-')]/@value")[0]: [
                (words.text or "").strip() for words in card.xpath(".//span[starts-with(@id, 'words-')]")
            ]
            for card in self.at("//div[input[@name='group']]")
        }

    def key_of(self, opinion: Opinion) -> str:
        """Of the group in which it stands."""
        return str(self.at(f"//div[.//span[@id='words-{opinion.pk}']]/input[@name='group']/@value")[0])

    def fields(self) -> dict[str, list[str]]:
        data: dict[str, list[str]] = {}
        for field in self.at("//input[not(@type='checkbox') or @checked]"):
            data.setdefault(field.get("name"), []).append(field.get("value", ""))
        data |= {area.get("name"): [area.text or ""] for area in self.at("//textarea")}
        return data | {select.get("name"): select.xpath("option[@selected]/@value") for select in self.at("//select")}

    def press(self, button: str, *ticked: Opinion, typed: dict[str, str] | None = None) -> "Screen":
        assert self.at(f"//button[@value='{button}']"), f"the screen has no button {button}"
        data = self.fields() | (typed or {}) | {"do": button}
        data |= {"ticked": [opinion.pk for opinion in ticked]} if ticked else {}
        self.answer = self.browser.post(self.address, data, follow=True)
        return self
