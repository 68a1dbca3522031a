"""`{% load ui %}`: the components of the product's pages. Each is shown on the page /components/."""

import json
import re
from collections.abc import Iterable, Mapping
from datetime import date, datetime
from operator import attrgetter
from typing import Any
from urllib.parse import urlencode

from django import template
from django.core.paginator import Page
from django.forms import BoundField, Form
from django.http import HttpRequest
from django.template.context import Context
from django.template.loader import render_to_string
from django.template.loader_tags import BLOCK_CONTEXT_KEY
from django.templatetags.static import static
from django.urls import reverse
from django.utils.html import format_html, format_html_join, strip_tags
from django.utils.safestring import SafeString, mark_safe
from django.utils.translation import gettext as _

from config.ui import dates, guides, icons, menu_items, navigation, rows, sizes
from config.ui import office as offices
from config.ui import tally as tallies
from config.web.drafts import draft_account
from config.web.static_files import ALL_STYLES
from documents.forms import seen
from documents.forms.fields import DayInput
from documents.forms.limits import too_long_message
from documents.forms.stale_pages import TOKEN, remember
from documents.grades import glossed
from documents.pictures.bars import bars_of
from documents.pictures.patterns import defs
from documents.speaking import term_in_words
from evaluation.base.core.installation import demonstration
from evaluation.base.core.installation.demonstration import is_demonstration
from evaluation.base.core.tables import Table
from evaluation.base.core.wording import join_words
from evaluation.base.roster.accounts.demo_accounts import may_take_tour
from evaluation.base.roster.models import Congress

register = template.Library()

FEW_ROWS = 10  # are seen at once, without a search


@register.simple_tag
def ui_styles(*only: str) -> SafeString:
    """Links to the style sheets; a page that must be light names the `only` ones it needs."""
    sheets = [f"config/ui/{name}.css" for name in only] or [ALL_STYLES]
    return format_html_join("\n    ", '<link rel="stylesheet" href="{}">', ((static(sheet),) for sheet in sheets))


@register.simple_tag
def demonstration_notice(request: HttpRequest | None = None) -> str:
    """With a `request` also the way to the tour, and how much of the demonstration is there."""
    if not is_demonstration():
        return ""
    by = getattr(request, "membership", None)
    offers_tour = request and by and request.path != reverse("tour") and may_take_tour(by)
    reached = request and demonstration.progress()
    return render_to_string("ui/demonstration.html", {"offers_tour": offers_tour, "progress": reached})


register.filter("glossed", glossed)
register.filter("term_in_words", term_in_words)


@register.filter
def highlight(text: str, typed: str) -> SafeString:
    """The text with the words of a search marked. What is HTML already, such as a date, stays as it is."""
    if isinstance(text, SafeString) or not typed.split():
        return format_html("{}", text)
    parts = re.split(f"({'|'.join(map(re.escape, typed.split()))})", text, flags=re.IGNORECASE)
    marked = format_html_join("", "{}<mark>{}</mark>", zip(parts[::2], parts[1::2], strict=False))
    return format_html("{}{}", marked, parts[-1])


@register.simple_tag
def day_input(*name_parts: object, value: object = None, label: str = "", about: object = "") -> SafeString:
    """A date picker without a form's field. In a row of a table it takes a `label`; elsewhere its name is its id."""
    name = "-".join(map(str, name_parts))
    return DayInput().render(name, value, {"aria-label": f"{label}: {about}"} if label else {"id": name})


@register.simple_tag
def too_long_pattern() -> str:
    return too_long_message("{length}", "{longest}")


@register.inclusion_tag("ui/drafts.html", takes_context=True)
def account_drafts(context: Context) -> dict[str, object]:
    """The scripts that keep drafts. A voter's page includes the template itself, so it never has a key."""
    request = context.get("request")
    return {"request": request, "account": draft_account(request), "believed_now": context.get("believed_now")}


@register.simple_tag
def htmx_config() -> SafeString:
    """The settings of htmx: without eval or inline style, and refusals (403, 409, 422) swapped in like any answer."""
    return mark_safe(  # noqa: S308 - a constant of this module
        json.dumps(
            {
                "includeIndicatorStyles": False,
                "allowEval": False,
                "attributesToSettle": ["class"],  # the usual list holds style, which the policy forbids
                "selfRequestsOnly": True,
                "historyCacheSize": 0,  # nothing of a shared computer's last user stays in its browser
                "responseHandling": [
                    {"code": "204", "swap": False},
                    {"code": "[23]..", "swap": True},
                    {"code": "403|409|422", "swap": True, "error": False},
                    {"code": "...", "swap": False, "error": True},
                ],
            }
        )
    )


@register.simple_tag(takes_context=True)
def again(context: Context, name: str) -> str:
    """The words of a block once more: `<title>` says what `<h1>` says."""
    blocks = context.render_context.get(BLOCK_CONTEXT_KEY)
    block = blocks.get_block(name) if blocks else None
    words = " ".join(strip_tags(block.render(context)).split()) if block else ""
    return mark_safe(f"{words} · ") if words else ""  # noqa: S308 - the block has escaped its own words


@register.simple_tag(takes_context=True)
def text_size(context: Context) -> str:
    return sizes.size_of(context.get("request"))


@register.simple_tag(takes_context=True, name="menu")
def menu_tag(context: Context) -> navigation.Menu:
    return navigation.menu_of(context["request"])


register.simple_tag(menu_items.as_html, name="menu_items")


@register.simple_tag(takes_context=True)
def office(context: Context) -> Congress | None:
    """The congress whose pages these are, with the person to ask and the telephone."""
    return context.get("office") or offices.congress_of(context.get("request"))


@register.simple_tag(takes_context=True)
def help_url(context: Context) -> str:
    """The guide about this page, else the list of all."""
    request = context.get("request")
    return guides.help_address(request.path if request else "")


register.simple_tag(icons.icon)


@register.simple_tag
def tally(done: int, of: int, words: str) -> SafeString:
    """A count up to 60 in strokes of 正; `words` says the same to who does not see it."""
    return tallies.tally(done, of, words)


@register.simple_tag(takes_context=True)
def memberships(context: Context) -> list[Any]:
    """The memberships of the reader that have not ended; what the sign-in already fetched is used."""
    request = context["request"]
    known = getattr(request, "memberships", None)
    if known is None:
        known = request.user.memberships.filter(ended_at=None).select_related("congress")
    return list(known)


@register.filter
def friendly(value: date | datetime | None) -> SafeString:
    return dates.friendly(value)


@register.filter
def due(value: date | datetime | None) -> SafeString:
    return dates.due(value)


@register.filter
def listed(rows: Iterable[object], name: str = "") -> str:
    """Side by side, as the language divides them; `name` is what to show of each: `{{ roles|listed:"user.name" }}`."""
    return join_words(attrgetter(name)(row) if name else row for row in rows)


@register.simple_tag
def table_rows(table: Table) -> SafeString:
    return rows.rows_of(table)


@register.inclusion_tag("ui/row.html")
def form_row(field: BoundField, remark: bool = True) -> dict[str, Any]:  # noqa: FBT001, FBT002 - read in a template as remark=False
    """`remark=False` leaves out “(optional)” where it would mislead: a draft may be saved empty."""
    return {"field": field, "unremarked": not remark}


@register.inclusion_tag("ui/counter.html")
def word_counter(field: BoundField, limit: int = 0, skips: str = "") -> dict[str, Any]:
    """Stands under the row of a textarea. Load `config/wordcount.js` and `config/counter.js` in the block `head`.

    `skips`: a regular expression for what is not counted.
    """
    return {"field": field, "limit": limit, "skips": skips}


@register.inclusion_tag("ui/stages.html")
def stage_line(stages: Iterable[Mapping[str, Any]]) -> dict[str, Any]:
    """`stages`: mappings with `label`, `state` (done, now, late or next) and perhaps `when` (a date)."""
    return {"stages": stages}


@register.inclusion_tag("ui/facts.html")
def facts(pairs: Iterable[tuple[Any, Any]]) -> dict[str, Any]:
    """`pairs`: (what, value)."""
    return {"pairs": pairs}


@register.inclusion_tag("ui/figures.html")
def figures(items: Iterable[Mapping[str, Any]]) -> dict[str, Any]:
    """Render the few numbers that matter on a page: mappings with `label` and `value`.

    One may be `late`, lead to a `url`, and have an `aside` or a warning `note` with its own `note_url`.
    """
    return {"items": items}


@register.inclusion_tag("ui/timeline.html")
def timeline(items: Iterable[Mapping[str, Any]]) -> dict[str, Any]:
    """`items`: mappings with `at` (a date or datetime), `what` and perhaps `who` and `note`."""
    return {"items": items}


@register.inclusion_tag("ui/progress.html")
def progress(job: Any, refresh_url: str, done_url: str = "", work: str = "") -> dict[str, Any]:
    """The progress of a job, named `work`; refreshes itself from `refresh_url`, offers `done_url` at the end."""
    return {"job": job, "refresh_url": refresh_url, "done_url": done_url, "work": work}


@register.inclusion_tag("ui/pages.html", takes_context=True)
def pages(context: Context, page: Page[Any], *, has_more: bool = False) -> dict[str, Any]:
    """Back, forth and where one is, in a list that the server cuts by `?page=`; other parameters are kept."""
    return {"page": page, "has_more": has_more, "request": context["request"], "is_in_form": _is_in_form(context)}


@register.simple_block_tag(takes_context=True)
def paged(context: Context, content: SafeString) -> SafeString:
    """Around the fields of a paged `form`: adds what was entered on the other pages of the list."""
    return format_html("{}{}", content, context["form"].page_token.after(content)) if _is_in_form(context) else content


@register.simple_tag(takes_context=True)
def decides_on(context: Context, title: object, *content: object, address: str, key: object = "") -> object:
    """The token of a form that approves `content`, for a view that runs its action in `saving` or by `answer`.

    `address` is that of the page: one that answers a refused form needs a token too.
    """
    form = remember(context["request"], seen.decides_on(Form(), title, *content), f"decision {key}", address=address)
    return getattr(form, TOKEN, "")


def _is_in_form(context: Context) -> bool:
    token = getattr(context.get("form"), TOKEN, None)
    return bool(token and token.is_paged)


@register.simple_block_tag(takes_context=True)
def list_bar(
    context: Context, content: SafeString, search: str = "", *, always: bool = False, exports: bool = True
) -> SafeString:
    """The one row above the list `table`: the tabs in `content`, a search with the label `search`, and the export."""
    with context.push(
        content=content, exports=exports, **(search_box(context, search, always=always) if search else {})
    ):
        return context.template.engine.get_template("ui/list_bar.html").render(context)  # type: ignore[union-attr]


@register.simple_block_tag
def more(content: SafeString, title: str = "") -> str:
    """A button, “More” unless it has a `title`, that opens the links in `content`. Without any there is no button."""
    if not content.strip():
        return ""
    return render_to_string("ui/more.html", {"content": content, "title": title or _("More")})


@register.inclusion_tag("ui/search.html", takes_context=True)
def search_box(context: Context, label: str, help_text: str = "", *, always: bool = False) -> dict[str, Any]:
    """One search field that asks the server by GET, by the same address: within the same year, say.

    Not shown where a glance finds a row sooner. `always`: the search looks through more than the rows of the page.
    """
    parameter = "q"
    asked = context["request"].GET
    table = context.get("table")
    if isinstance(table, Table) and not always and parameter not in asked and table.page.paginator.count <= FEW_ROWS:
        return {}
    other_parameters = [(name, value) for name, value in asked.items() if name not in (parameter, "page")]
    facts = {
        "is_cut": isinstance(table, Table) and table.search_is_cut,
        "given": asked.get(parameter, ""),
        "other_parameters": other_parameters,
        "without": f"?{urlencode(other_parameters)}",
        "is_in_form": _is_in_form(context),
    }
    return {"label": label, "help": help_text, "parameter": parameter, "has_search": True, **facts}


@register.inclusion_tag("ui/chart.html")
def chart(chart: Mapping[str, Any], *, tabled: bool = False, picture: str = "") -> dict[str, Any]:
    """A finding with its bars; documents.pictures.bars tells the shape of `chart`.

    `tabled`: the page itself says the same in a table under the chart. `picture`: where it is saved from.
    """
    return {"chart": chart, "drawing": bars_of(chart), "tabled": tabled, "picture": picture}


@register.simple_tag
def patterns(name: str, side: float = 12) -> SafeString:
    """The patterns of grades, for the bars and keys of one part of a page; a square is `side` units wide."""
    return mark_safe(defs(name, side))  # noqa: S308 - constants, and a name that is escaped


@register.simple_block_tag
def notice(content: SafeString, kind: str = "info", title: str = "") -> SafeString:
    """`kind`: info, success, warning or refusal."""
    return render_to_string("ui/notice.html", {"content": content, "kind": kind, "title": title})


@register.simple_block_tag
def dialog(content: SafeString, name: str, title: str) -> SafeString:
    """A dialog for an action that cannot be undone; `content` holds its form. Opened by `data-dialog="name"`."""
    return render_to_string("ui/dialog.html", {"content": content, "name": name, "title": title})


@register.simple_block_tag
def empty(content: SafeString, title: str) -> SafeString:
    """What stands where a list is empty: says what to do; `content` holds the way to do it."""
    return render_to_string("ui/empty.html", {"content": content, "title": title})
