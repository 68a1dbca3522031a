"""Compiles an office's template in a process with limited memory and time. The web process gets only the result.

`python -m documents.templates.sandboxed KIND new|stored` reads the file from standard input and writes JSON.
"""

import json
import sys
from dataclasses import dataclass
from functools import lru_cache
from typing import Any, Final

from django.conf import settings
from django.utils.translation import gettext

from documents import isolation, zipping
from documents.extraction.errors import TooDemanding
from documents.finals import lines_of_draft
from documents.sandbox.limits import PARSER_MEMORY, PARSER_SECONDS, apply_limits
from documents.templates import Template, compile_template
from documents.templates.errors import InvalidTemplate, NotATemplate
from documents.templates.transfer import from_data, to_data
from documents.templates.upload import check_kind, read_parts

SANDBOX: Final = (sys.executable, "-m", "documents.templates.sandboxed")


@dataclass(frozen=True, slots=True)
class OpenedTemplate:
    """`lines`: its text, a paragraph or table row a line."""

    template: Template
    lines: tuple[str, ...]


@lru_cache(maxsize=2)  # an upload is checked before its transaction, and again in it
def open_template(kind: str, data: bytes, *, is_new: bool = False) -> OpenedTemplate:
    """`is_new`: as in `read_parts`. Raises NotATemplate or InvalidTemplate."""
    check_kind(data)
    command = (*isolation.isolated(), *SANDBOX, kind, "new" if is_new else "stored")
    try:
        status, output = isolation.run(command, stdin=data, seconds=2 * PARSER_SECONDS)
    except TimeoutError as error:
        raise _too_demanding() from error
    if status != 0:  # ended by its limits
        raise _too_demanding()
    answer = json.loads(output)
    if why := answer.get("why"):
        raise NotATemplate(why=gettext(why), **answer["facts"])
    if "errors" in answer:
        raise InvalidTemplate(list(from_data(answer["errors"])))
    return OpenedTemplate(from_data(answer["template"]), tuple(answer["lines"]))


def _too_demanding() -> NotATemplate:
    return NotATemplate(why=" ".join(TooDemanding().sentences()[:2]))


def _answer(kind: str, data: bytes, *, is_new: bool) -> dict[str, Any]:
    try:
        parts = read_parts(data, is_new=is_new)
        template = compile_template(kind, data)
    except NotATemplate as refusal:
        return {"why": str(refusal.why), "facts": refusal.facts}
    except InvalidTemplate as refusal:
        return {"errors": to_data(refusal.errors)}
    cleaned = zipping.pack(parts.items(), compress=False)
    return {"template": to_data(template), "lines": lines_of_draft(cleaned)}


if __name__ == "__main__":
    apply_limits(PARSER_MEMORY, PARSER_SECONDS)
    settings.configure(USE_I18N=False)  # reasons leave in English, and are translated for whoever uploaded
    sys.stdout.write(json.dumps(_answer(sys.argv[1], sys.stdin.buffer.read(), is_new=sys.argv[2] == "new")))
