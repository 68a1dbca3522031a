"""The scheme that an office uploaded or pasted is the plan's 实施方案, unless it is that of another year.

A standing rule (制度, 办法) is no year's scheme: each year's own cites it.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from documents.layout.plain_text import text_as_word
from evaluation.plan.models import Plan, SchemeText
from evaluation.plan.recognition import text as recognition
from evaluation.plan.states import Source

FILE_NAME = "实施方案.docx"


@dataclass(frozen=True, slots=True)
class SchemeFile:
    file_name: str
    data: bytes


def is_of_record(scheme: SchemeText) -> bool:
    """As the office said at the check. Until then, and in plans from before the question, the text's year decides."""
    if scheme.is_of_record is not None:
        return scheme.is_of_record
    return recognition.SchemeText(scheme.text).year in (None, scheme.plan.year)


def is_standing_rule(title: str) -> bool:
    return re.fullmatch(r"(?!.*20\d\d年[^）]*(?:制度|办法)).*(?:制度|办法)(?:（[^）]*）)?", title) is not None


def citing(basis: Mapping[str, Any], title: str) -> Mapping[str, Any]:
    """Return the parameter `legal_basis` so that it names the document of this title, if that is a standing rule."""
    cited = f"《{title.replace('《', '〈').replace('》', '〉')}》"
    if not is_standing_rule(title) or cited in basis["value"]:
        return basis
    if basis.get("source") == Source.DEFAULT or not basis["value"]:
        return {"value": f"有关法律法规和{cited}", "source": Source.SCHEME.value, "basis": ""}
    return {**basis, "value": f"{basis['value']}，按照{cited}"}


def own_scheme(plan: Plan) -> SchemeText | None:
    """The office's text, if it stands in the place of the generated one."""
    scheme: SchemeText | None = getattr(plan, "scheme_text", None)
    return scheme if scheme and is_of_record(scheme) else None


def scheme_of_record(plan: Plan) -> SchemeFile | None:
    """The file as it was uploaded; a text of which no file is kept comes as a Word file."""
    scheme = own_scheme(plan)
    if scheme is None:
        return None
    if not scheme.file:
        return SchemeFile(FILE_NAME, text_as_word(scheme.pasted or scheme.text))
    with scheme.file.open("rb") as file:
        return SchemeFile(scheme.file_name, file.read())
