"""Uploading the version of a paper that was signed (上传定稿), and withdrawing one that was uploaded by mistake."""

import hashlib
from collections.abc import Sequence
from typing import Any

from documents.finals import Upload, read_upload
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.roster.models import Congress, Membership
from evaluation.cycle.archive.actions.copies import follow_final
from evaluation.cycle.archive.actions.storing import store_paper
from evaluation.cycle.archive.actions.sum_of_returns import supplement_sum
from evaluation.cycle.archive.actions.supplements import file_supplement
from evaluation.cycle.archive.bundles.index import title_about
from evaluation.cycle.archive.comparing.editions import edition
from evaluation.cycle.archive.comparing.uploads import compare
from evaluation.cycle.archive.errors import FinalIssued, NoFinalVersion, NoSuchPaper, NotClean, Sealed
from evaluation.cycle.archive.filing.finals import current_final, lines_of_facts, sealed_plan_of, stem_of, versions_of
from evaluation.cycle.archive.filing.register import lock_plan
from evaluation.cycle.archive.letters.issuing import draft_of, letter_of
from evaluation.cycle.archive.letters.outgoing import find_paper
from evaluation.cycle.archive.models import FinalVersion
from evaluation.cycle.archive.queries import is_sealed
from evaluation.cycle.archive.readers import check_replacing
from evaluation.cycle.archive.transitions import UPLOAD_FINAL, WITHDRAW_FINAL
from evaluation.cycle.plan.errors import NotUnderWay
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.registry import Entry
from evaluation.cycle.plan.states import PlanState

SHOWN_LEFTOVERS = 3


def upload_final(
    *, congress: Congress, key: str, files: Sequence[tuple[str, bytes]], by: Membership, plan: Plan | None = None
) -> FinalVersion:
    """Make these files, each with its name, the record of a paper. No result changes; earlier versions stay.

    Reading and comparing take seconds, so they come before the transaction.
    Raises NoSuchPaper, NotClean, NotUnderWay, OwnCase and what `read_upload` does.
    """
    UPLOAD_FINAL.check(by, congress)
    entry = _paper(congress, plan, key, by)
    upload = read_upload(files)
    comparison = compare(congress, plan, entry, upload)
    leftovers = comparison["checks"]["leftovers"] if comparison else []
    if leftovers or upload.has_tracked_changes:
        raise NotClean(found=" ".join(leftovers[:SHOWN_LEFTOVERS]))
    return store_final(congress=congress, plan=plan, key=key, upload=upload, comparison=comparison, by=by)


@action(UPLOAD_FINAL)
def store_final(
    *,
    congress: Congress,
    key: str,
    upload: Upload,
    by: Membership,
    plan: Plan | None = None,
    comparison: dict[str, Any] | None = None,
) -> Logged[FinalVersion]:
    """Keep an upload that was read; in a sealed year as a supplement. Sent twice, it is kept once."""
    plan = lock_plan(plan) if plan else None
    entry = _paper(congress, plan, key, by)
    current, lines = current_final(congress, plan, key), lines_of_facts(entry)
    digests = [hashlib.sha256(data).hexdigest() for _ending, data in upload.files]
    if current and current.draft_lines == lines and digests == [paper.sha256 for paper in current.files.all()]:
        return Logged(current, facts=None)
    draft_name, draft = draft_of(congress, plan, entry)
    last, letter = versions_of(congress, plan, key).last(), letter_of(congress, plan, key)
    final = FinalVersion.objects.create(
        congress=congress,
        plan=plan,
        key=key,
        kind=entry.kind,
        number=last.number + 1 if last else 1,
        title=title_about(entry.kind, draft, entry.about)[:300],
        draft_name=draft_name,
        draft_lines=lines,
        edition=edition(),
        comparison=comparison,
        uploaded_by=by,
    )
    about = {"assessment": entry.assessment, "meeting_code": entry.meeting_code} if plan else {}
    written_on = (letter.signed_on if letter else None) or entry.facts().made_on
    papers = []
    for page, (ending, data) in enumerate(upload.files, 1):
        name = f"{stem_of(final)}{f'-{page:02d}' if len(upload.files) > 1 else ''}.{ending}"
        papers.append(
            store_paper(
                data=data,
                file_name=name,
                by=by,
                plan=plan,
                kind=entry.kind,
                final=final,
                uploaded=True,
                written_on=written_on,
                **about,
            )
        )
    follow_final(plan, key)
    if plan and is_sealed(plan):
        file_supplement(plan=plan, papers=papers, reason=stem_of(final), by=by)
    elif sent_down := sealed_plan_of(congress, plan, key):
        supplement_sum(sent_down, final, by)
    return Logged(final, {"kind": entry.kind, "number": final.number}, about=papers[0])


@action(WITHDRAW_FINAL)
def withdraw_final(
    *, congress: Congress, key: str, reason: str, by: Membership, plan: Plan | None = None
) -> Logged[FinalVersion]:
    """Set the current version aside: the one before it, or the draft, counts again.

    Raises NoFinalVersion, Sealed, FinalIssued, ReasonMissing.
    """
    plan = lock_plan(plan) if plan else None
    final = current_final(congress, plan, key)
    if final is None:
        raise NoFinalVersion
    if entry := find_paper(congress, plan, key):
        check_replacing(by, plan, entry)
    if sealed_plan_of(congress, plan, key):
        raise Sealed
    if final.files.filter(letter__isnull=False).exists():
        raise FinalIssued
    final.withdrawn_because = given_reason(reason)
    final.save(update_fields=["withdrawn_because"])
    follow_final(plan, key)
    return Logged(final, {"kind": final.kind, "number": final.number}, about=final.files.first())


def _paper(congress: Congress, plan: Plan | None, key: str, by: Membership) -> Entry:
    if plan and plan.state == PlanState.CANCELLED:
        raise NotUnderWay
    entry = find_paper(congress, plan, key)
    if entry is None or (plan and plan.congress_id != congress.pk):
        raise NoSuchPaper
    check_replacing(by, plan, entry)
    return entry
