"""Final versions (定稿) as the rest of the code asks for them."""

from dataclasses import replace
from pathlib import PurePath

from django.db.models import QuerySet

from documents import zipping
from documents.facts import Paper
from documents.finals import lines_of_draft
from documents.papers import render
from evaluation.archive.models import FinalVersion
from evaluation.archive.register import handed_out
from evaluation.plan.models import Plan
from evaluation.plan.paper_registry import Entry
from evaluation.roster.models import Congress

AS_THEY_ARE = 0  # zlib level: scans are compressed already


def versions_of(congress: Congress, plan: Plan | None, key: str) -> QuerySet[FinalVersion]:
    """Every version of one paper, withdrawn ones too, the earliest first."""
    return FinalVersion.objects.filter(congress=congress, plan=plan, key=key)


def current_final(congress: Congress, plan: Plan | None, key: str) -> FinalVersion | None:
    return versions_of(congress, plan, key).filter(withdrawn_because="").last()


def current_finals(plan: Plan) -> dict[str, FinalVersion]:
    """By the key of their paper."""
    return {final.key: final for final in plan.final_versions.filter(withdrawn_because="").defer("draft_lines")}


def stem_of(final: FinalVersion) -> str:
    """会议记录（定稿）, 会议记录（定稿2）. Short enough for a page number to survive in a bundle."""
    return f"{PurePath(final.draft_name).stem[:64]}（定稿{final.number if final.number > 1 else ''}）"


def file_of(final: FinalVersion) -> tuple[str, bytes]:
    """The uploaded file and its name; several pages in one zip."""
    files = [handed_out(paper) for paper in final.files.all()]
    if len(files) == 1:
        return files[0]
    return f"{stem_of(final)}.zip", zipping.join(zipping.pack(name, data, AS_THEY_ARE) for name, data in files)


def lines_of_facts(entry: Entry) -> list[str]:
    """What the paper's facts say now."""
    return lines_of(entry.facts())


def lines_of(facts: Paper) -> list[str]:
    """In the standard wording and undated: neither a paper's date nor a new template is a change of facts."""
    return list(lines_of_draft(render(replace(facts, made_on=None))))
