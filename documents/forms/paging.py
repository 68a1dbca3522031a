"""Long forms: entries travel along while a list is paged or searched, and a long sheet comes packed in one field."""

import json
import re
from html import unescape
from typing import Final

from django.core.exceptions import BadRequest
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect, QueryDict
from django.utils.html import format_html_join
from django.utils.safestring import SafeString

from documents.forms.merging import Shown, changes_in
from documents.forms.seen import decided_key

TURN: Final = "turn_page"
"""The name of the buttons that page, sort or search a list inside a form."""
PACKED: Final = "packed_cells"
"""The field in which `long_sheet.js` sends all cells, as a JSON list of names and values."""
MOST_CELLS: Final = 100_000
MOST_MEGABYTES: Final = 16
"""Of the packed cells. With the token and the other fields it stays below DATA_UPLOAD_MAX_MEMORY_SIZE."""

_CONTROL = re.compile(r'<(?:input|select|textarea)\b(?=[^>]*\sname="([^"]*)")(?:[^>]*\svalue="([^"]*)")?')


class TooManyCells(BadRequest):
    """A sheet came with more than `MOST_CELLS`."""


def carried_along(content: str, entered: QueryDict | None, whole: Shown) -> tuple[SafeString, Shown]:
    """Return hidden fields with what was entered on other pages, and the part of `whole` for them and `content`."""
    here = {(unescape(name), unescape(value)) for name, value in _CONTROL.findall(content)}
    names = {name for name, _value in here}
    changed = set(changes_in(entered, whole)) if entered else set()
    values = {value for _name, value in here | changed}
    shown: Shown = {}
    hidden: list[tuple[str, str]] = []
    for name, before in whole.items():
        sent = entered.getlist(name) if entered else []
        if key := decided_key(name):
            shown |= {name: before} if key in values else {}
        elif isinstance(before, list):
            shown[name] = [value for value in before if (name, value) in here or (name, value) in changed]
            hidden += [(name, value) for value in sent if (name, value) in changed and (name, value) not in here]
        elif name in names or (name, None) in changed:
            shown[name] = before
            hidden += [(name, value) for value in sent if name not in names]
    return format_html_join("", '<input type="hidden" name="{}" value="{}">', hidden), shown


def redirect_search(request: HttpRequest) -> HttpResponse | None:
    """Move a search into the address, where lists read it. Inside a form it is posted, and its button names the box."""
    box = request.POST.get(TURN, "")
    if not box or request.POST.get(box, "") == request.GET.get(box, ""):
        return None
    query = request.GET.copy()
    query[box] = request.POST.get(box, "")
    query.pop("page", None)
    return HttpResponseRedirect(f"?{query.urlencode()}", preserve_request=True)


def unpack_cells(sent: QueryDict) -> QueryDict:
    """Return what was sent as if each cell had come in a field of its own."""
    if PACKED not in sent:
        return sent
    data = sent.copy()
    try:
        cells = json.loads(data.pop(PACKED)[-1])
        if len(cells) > MOST_CELLS:
            raise TooManyCells
        for name, value in cells:
            data.appendlist(str(name), value.encode(errors="replace").decode())  # half an emoji cannot be stored
    except (ValueError, TypeError, AttributeError, RecursionError) as error:
        raise BadRequest from error
    return data
