"""Which runs are hidden or struck out, by the rule of Word's toggle properties (ISO 29500-1, 17.7.3)."""

from xml.etree.ElementTree import Element

MAX_ANCESTORS = 50


def switch(properties: Element | None, name: str) -> bool | None:
    """The value of an on/off property, None where it is not given."""
    found = properties.find(name) if properties is not None else None
    if found is None:
        return None
    return found.get("w.val", "true") not in ("0", "false", "off")


def _strike(properties: Element | None) -> bool | None:
    """With one line or with two."""
    return switch(properties, "w.dstrike") or switch(properties, "w.strike")


class Styles:
    """Tells which runs are hidden or struck out."""

    def __init__(self, root: Element | None) -> None:
        self._own: dict[str, tuple[bool | None, str]] = {}
        self._striking: dict[str, tuple[bool | None, str]] = {}
        self._default_paragraph = ""
        self._everywhere = False
        if root is None:
            return
        self._everywhere = bool(switch(root.find("w.docDefaults/w.rPrDefault/w.rPr"), "w.vanish"))
        for style in root.iter("w.style"):
            name = style.get("w.styleId", "")
            based_on = style.find("w.basedOn")
            parent = based_on.get("w.val", "") if based_on is not None else ""
            self._own[name] = (switch(style.find("w.rPr"), "w.vanish"), parent)
            self._striking[name] = (_strike(style.find("w.rPr")), parent)
            if style.get("w.type") == "paragraph" and style.get("w.default") in ("1", "true", "on"):
                self._default_paragraph = name

    def _of(self, name: str, *, struck: bool = False) -> bool:
        for _ in range(MAX_ANCESTORS):
            own, parent = (self._striking if struck else self._own).get(name, (None, ""))
            if own is not None:
                return own
            if not parent:
                return False
            name = parent
        return False

    def hides(self, run: Element, paragraph: Element) -> bool:
        """A direct setting wins; otherwise the run is hidden if exactly one of its two styles hides it."""
        properties = run.find("w.rPr")
        direct = switch(properties, "w.vanish")
        if direct is not None:
            return direct
        if self._everywhere:
            return True
        given = paragraph.find("w.pPr/w.pStyle")
        by_paragraph = self._of(self._default_paragraph if given is None else given.get("w.val", ""))
        chosen = properties.find("w.rStyle") if properties is not None else None
        return by_paragraph != (chosen is not None and self._of(chosen.get("w.val", "")))

    def strikes(self, run: Element, paragraph: Element) -> bool:
        if (direct := _strike(run.find("w.rPr"))) is not None:
            return direct
        styles = (paragraph.find("w.pPr/w.pStyle"), run.find("w.rPr/w.rStyle"))
        return any(self._of(style.get("w.val", ""), struck=True) for style in styles if style is not None)
