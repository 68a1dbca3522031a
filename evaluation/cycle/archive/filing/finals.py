"""Final versions (定稿) as the rest of the code asks for them."""

from dataclasses import replace
from pathlib import PurePath

from django.db.models import Q, QuerySet

from documents import zipping
from documents.facts import Paper
from documents.finals import lines_of_draft
from documents.papers import render
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.roster.models import Congress
from evaluation.cycle.archive.filing.register import handed_out
from evaluation.cycle.archive.models import FinalVersion
from evaluation.cycle.archive.queries import is_sealed
from evaluation.cycle.plan.from_above import plan_sent_down
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.registry import Entry


def versions_of(congress: Congress, plan: Plan | None, key: str) -> QuerySet[FinalVersion]:
    """Every version of one paper, withdrawn ones too, the earliest first."""
    return FinalVersion.objects.filter(_of(plan), congress=congress, key=key)


def _of(plan: Plan | None) -> Q:
    """The review holds those of a further rating's meeting. Only a key with a code names one paper in both."""
    return Q(plan=plan) | Q(plan=plan.copied_from_id, key__contains="-") if plan and plan.rates_again else Q(plan=plan)


def current_final(congress: Congress, plan: Plan | None, key: str) -> FinalVersion | None:
    return versions_of(congress, plan, key).filter(withdrawn_because="").last()


def sealed_plan_of(congress: Congress, plan: Plan | None, key: str) -> Plan | None:
    """The plan with which this paper is archived, if it is sealed. A county's reports go with what it sent down."""
    if plan is None and key.startswith("county_report-"):
        plan = plan_sent_down(congress, int(key.split("-")[1]))
    return plan if plan and is_sealed(plan) else None


@once_per_page
def current_finals(plan: Plan) -> dict[str, FinalVersion]:
    """By the key of their paper."""
    finals = FinalVersion.objects.filter(_of(plan), withdrawn_because="")
    return {final.key: final for final in finals.defer("draft_lines")}


def stem_of(final: FinalVersion) -> str:
    """会议记录（定稿）, 会议记录（定稿2）. Short enough for a page number to survive in a bundle."""
    return f"{PurePath(final.draft_name).stem[:64]}（定稿{final.number if final.number > 1 else ''}）"


def file_of(final: FinalVersion) -> tuple[str, bytes]:
    """The uploaded file and its name; several pages in one zip."""
    files = [handed_out(paper) for paper in final.files.all()]
    if len(files) == 1:
        return files[0]
    return f"{stem_of(final)}.zip", zipping.pack(files, compress=False)


def lines_of_facts(entry: Entry) -> list[str]:
    """What the paper's facts say now."""
    return lines_of(entry.facts())


def lines_of(facts: Paper) -> list[str]:
    """In the standard wording and undated: a paper's date, a new template and progress are no change of facts."""
    return list(lines_of_draft(render(replace(facts.without_progress(), made_on=None))))
