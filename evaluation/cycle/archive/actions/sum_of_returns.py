"""Filing a county's papers on its towns' returns with the plan that it sent down."""

from collections.abc import Collection
from dataclasses import replace

from django.db.models import Q
from django.utils.timezone import localdate

from documents.facts import CountyReport
from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.actions.filing import file_paper
from evaluation.cycle.archive.actions.supplements import file_supplement
from evaluation.cycle.archive.bundles.index import SENT_UP
from evaluation.cycle.archive.filing.finals import file_of, stem_of
from evaluation.cycle.archive.filing.register import content_of
from evaluation.cycle.archive.hooks import (
    SUMMARY_OF_RETURNS,
)
from evaluation.cycle.archive.letters.issuing import Record, fixed_record, make_draft
from evaluation.cycle.archive.letters.outgoing import final_file, find_paper
from evaluation.cycle.archive.models import FinalVersion
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.registry import Entry, ready_made


def supplement_sum(plan: Plan, final: FinalVersion, by: Membership) -> None:
    """Seal a report's final version as a supplement to the sealed plan of its year."""
    name, data = file_of(final)
    name = SENT_UP * final.key.endswith("-higher") + name
    paper = file_paper(plan=plan, kind=final.kind, file_name=name, data=data, uploaded=True, by=by)
    if paper.pending:
        file_supplement(plan=plan, papers=[paper], reason=stem_of(final), by=by)


def file_sent_up(plan: Plan, name: str, data: bytes, by: Membership) -> None:
    """File a download for the higher congress. It counts again if the same file was set aside."""
    paper = file_paper(
        plan=plan, kind="county_report", file_name=SENT_UP + name, data=data, written_on=localdate(), by=by
    )
    plan.papers.filter(pk=paper.pk, is_obsolete=True).update(is_obsolete=False)


def set_unsent_aside(plan: Plan) -> list[int]:
    """Keep the downloads for the higher congress out of the bundle, as not passed on, and return their keys."""
    downloads = plan.papers.filter(kind="county_report", file_name__startswith=SENT_UP, uploaded=False)
    keys = list(downloads.filter(is_obsolete=False).exclude(file_name__endswith=".pdf").values_list("pk", flat=True))
    plan.papers.filter(pk__in=keys).update(is_obsolete=True)
    return keys


def restore_sent(plan: Plan, keys: Collection[int]) -> None:
    """Let the downloads that `set_unsent_aside` returned count again."""
    plan.papers.filter(pk__in=keys).update(is_obsolete=False)


def _dated_report(plan: Plan, entry: Entry, facts: CountyReport) -> Record:
    """Return the report with today's date; while its text is that of the filed one, with the day of that filing."""
    draft = make_draft(plan.congress, replace(entry, facts=ready_made(facts)))
    if filed := plan.papers.filter(kind=entry.kind, file_name=draft.name, is_obsolete=False).last():
        as_filed = replace(facts, made_on=localdate(filed.made_at))
        earlier = make_draft(plan.congress, replace(entry, facts=ready_made(as_filed)))
        if earlier.is_in(filed):
            return Record(earlier.name, content_of(filed))
    return Record(draft.name, draft.data)


def file_sum(plan: Plan, by: Membership) -> None:
    """File the table of the towns' returns, and the report as it was signed or issued; else as of now."""
    entry = find_paper(plan.congress, None, f"county_report-{plan.year}")
    facts = entry.facts() if entry else None
    if not (entry and isinstance(facts, CountyReport)):
        return
    record = fixed_record(plan.congress, None, entry)
    if record is None and not facts.figures.received:
        return
    name, data, uploaded = (record or _dated_report(plan, entry, facts))[:3]
    filed = [file_paper(plan=plan, kind=entry.kind, file_name=name, data=data, uploaded=uploaded, by=by).pk]
    if facts.figures.received:
        name, data = SUMMARY_OF_RETURNS.answer(plan.congress, plan.year)
        filed.append(file_paper(plan=plan, kind=entry.kind, file_name=name, data=data, by=by).pk)
    outdone = Q(written_on=None)  # what was downloaded for the city has its day
    outdone &= ~Q(uploaded=False, file_name__endswith=".pdf")  # it counts as long as its Word file does
    if signed := final_file(plan.congress, f"{entry.key}-higher"):
        name, data = SENT_UP + signed[0], signed[1]
        filed.append(file_paper(plan=plan, kind=entry.kind, file_name=name, data=data, uploaded=True, by=by).pk)
        outdone |= Q(file_name__endswith=".docx")
    plan.papers.filter(outdone, kind=entry.kind).exclude(pk__in=filed).update(is_obsolete=True)
