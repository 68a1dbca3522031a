"""The scheme that an office uploaded or pasted is the plan's 实施方案, unless it is that of another year.

A standing rule (制度, 办法) is no year's scheme: each year's own cites it.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from django.db.models import QuerySet

from documents.finals import read_upload
from documents.finals.changes import LABELS
from documents.layout.plain_text import text_as_word
from evaluation.cycle.plan.models import Plan, SchemeText
from evaluation.cycle.plan.recognition import text as recognition
from evaluation.cycle.plan.states import PlanState, Source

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


def has_former_text(plan: Plan) -> bool:
    """Return whether the plan that this one was copied from had a text of the office's own."""
    former = plan.copied_from if plan.state == PlanState.DRAFT else None
    return former is not None and (own_scheme(former) is not None or _read_finals(former).exists())


def former_text(plan: Plan) -> str:
    """Return that text: the last final version that is no scan, else the office's own scheme, else nothing."""
    if plan.copied_from is None:
        return ""
    if final := _read_finals(plan.copied_from).last():
        paper = final.files.get()
        with paper.file.open("rb") as file:
            lines = read_upload([(paper.file_name, file.read())]).lines or ()
        return "\n".join(line for line in lines if not line.startswith(tuple(LABELS.values())))
    scheme = own_scheme(plan.copied_from)
    return scheme.pasted or scheme.text if scheme else ""


def _read_finals(plan: Plan) -> QuerySet[Any]:
    """The archive comes later, and is reached by its relation only."""
    return plan.final_versions.filter(key="plan", withdrawn_because="", comparison__isnull=False, files__isnull=False)
