"""An item of the menu, and a list of them as HTML. Every page has them, so they are written without a template."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field

from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString
from django.utils.translation import gettext_lazy as _

from config.ui.icons import icon

_STATES = {"done": _("(done)"), "now": _("(in progress)"), "late": _(" (overdue)"), "next": _("(not started)")}
_MARKED = SafeString(' aria-current="page"')


@dataclass(eq=False, slots=True)
class MenuItem:
    """One item of the menu of one page.

    - `paths` are the beginnings of the addresses that belong to it, with "-" for a code: "/plans/-/".
    - `state` and `note` are those of a stage: "next", "now", "late" or "done", and a count or a day.
    - `pages` stand below an area while the reader is in it.
    - `folded` items open from this one, which is marked in their place.
    """

    label: str
    url: str = ""
    paths: tuple[str, ...] = ()
    icon: str = ""
    state: str = ""
    note: str = ""
    pages: list[MenuItem] = field(default_factory=list)
    folded: list[MenuItem] = field(default_factory=list)
    is_marked: bool = False

    def fit(self, path: str) -> int:
        """Return the length of the longest of its paths with which `path` begins, or 0 if there is none."""
        own = (len(beginning) for beginning in self.paths if path.startswith(beginning))
        return max((*own, *(item.fit(path) for item in self.folded)), default=0)


def markable(items: Iterable[MenuItem]) -> Iterator[MenuItem]:
    """Yield the items that can be marked. An area that only leads to its first page is not among them."""
    for item in items:
        if item.paths or not item.pages:
            yield item
        yield from item.pages


def as_html(items: Iterable[MenuItem]) -> SafeString:
    lines = format_html_join("", "<li>{}{}</li>", ((_link(item), _pages(item)) for item in items))
    return format_html("<ul>{}</ul>", lines) if lines else lines


def _pages(area: MenuItem) -> str:
    return as_html(area.pages) if any(item.is_marked for item in (area, *area.pages)) else ""


def _link(item: MenuItem) -> SafeString:
    sign, spoken_state = icon(item.icon) if item.icon else "", ""
    if item.state:
        sign = format_html('<span class="dot">{}</span>', icon("check") if item.state == "done" else "")
        spoken_state = format_html('<span class="unseen">{}</span>', _STATES[item.state])
    note = format_html("<small>{}</small>", item.note) if item.note else ""
    return format_html(
        '<a href="{}"{}{}>{}<span class="label">{}</span>{}{}</a>',
        item.url,
        _MARKED if item.is_marked else "",
        format_html(' data-state="{}"', item.state) if item.state else "",
        sign,
        item.label,
        spoken_state,
        note,
    )
