"""Actions for an archive that is already sealed: add a supplement, withdraw one, or take back the report upward.

Sealing packs a year's papers into a bundle, which never changes. Papers that come later are sealed beside it, in a
numbered supplement (补充卷). A paper is `pending` if it was filed after sealing and is in no supplement yet.

The report upward is the office's record that it reported the year's evaluation to the body above it.
"""

from collections.abc import Sequence
from uuid import uuid4

from django.db.models import Max, Model

from documents.facts import KINDS
from evaluation.base.core import jobs
from evaluation.base.core.building import Write
from evaluation.base.core.models import Job, Scan
from evaluation.base.core.transitions import Facts, Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.roster.models import Membership
from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.archive.actions.copies import compare_copies, follow_final, make_way
from evaluation.cycle.archive.actions.filing import (
    Progress,
    file_drafts,
    file_paper,
    file_pdfs,
    filing_together,
    to_be_filed,
)
from evaluation.cycle.archive.actions.storing import free_name
from evaluation.cycle.archive.bundles.attachments import Attachment, attachments, of_corrected_result, of_talk
from evaluation.cycle.archive.bundles.contents import supplement_entries
from evaluation.cycle.archive.bundles.index import supplement_rows
from evaluation.cycle.archive.bundles.of_record import papers, papers_in, stem_of
from evaluation.cycle.archive.bundles.packing_ahead import pack_ahead
from evaluation.cycle.archive.bundles.writing import digests_in, write_to
from evaluation.cycle.archive.catalogue import deputies_of, of_deputy, of_plan
from evaluation.cycle.archive.comparing.outdated import watched
from evaluation.cycle.archive.errors import NothingToSupplement
from evaluation.cycle.archive.filing.register import filed_papers, pending_papers
from evaluation.cycle.archive.filing.use import holder_of
from evaluation.cycle.archive.filing.watch import Watch
from evaluation.cycle.archive.letters.issuing import letter_of, make_draft
from evaluation.cycle.archive.models import Paper, Supplement, UpwardReport
from evaluation.cycle.archive.queries import current_bundle, is_sealed, supplements_of
from evaluation.cycle.archive.transitions import SUPPLEMENT, TAKE_BACK_REPORT, WITHDRAW_SUPPLEMENT
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.queries import unresolved
from evaluation.cycle.rectification.states import DONE
from evaluation.cycle.rectification.transitions import SETTLING
from evaluation.cycle.report.models import DutyReport, ReportOriginal
from evaluation.cycle.report.transitions import ACCEPT, ADD_ORIGINAL, SUBMIT
from evaluation.cycle.result.follow_up.transitions import RECORD_TALK
from evaluation.cycle.result.models import Result, Talk
from evaluation.cycle.result.transitions import GIVE_CORRECTED

RECTIFICATION_JOB = "archive.supplement_rectification"
REPORT_JOB = "archive.supplement_report"
RECTIFICATION_PAPERS = ("rectify_notice", "rectify_plan", "rectify_report")


@action(SUPPLEMENT)
def file_supplement(
    *,
    plan: Plan,
    reason: str,
    by: Membership,
    papers: Sequence[Paper] | None = None,
    attached: Sequence[Attachment] = (),
    packed: Supplement | None = None,
) -> Logged[Supplement]:
    """Seal `papers` and `attached` as a supplement to the year's bundle. `papers` defaults to all pending papers.

    `packed` is an unsaved supplement whose file `prepare_supplement` has already written.
    Raises NothingToSupplement, ReasonMissing.
    """
    papers = pending_papers(plan) if papers is None else papers
    supplement = packed or _pack(plan, reason, papers, attached, by)
    supplement.save()
    Paper.objects.filter(pk__in=[paper.pk for paper in papers]).update(pending=False)
    return Logged(supplement, {"supplements": supplement.bundle.sha256, "sha256": supplement.sha256})


def prepare_supplement(
    plan: Plan, watch: Watch, reason: str, papers: Sequence[Paper], attached: Sequence[Attachment]
) -> Write:
    """Write a supplement's file outside a transaction, for a background job. Return a function that seals it."""
    by = system_membership(plan.congress)
    return pack_ahead(
        plan,
        watch,
        lambda: _pack(plan, reason, papers, attached, by),
        lambda packed: file_supplement(plan=plan, reason=reason, papers=papers, packed=packed, by=by),
    )


def _pack(
    plan: Plan, reason: str, papers: Sequence[Paper], attached: Sequence[Attachment], by: Membership
) -> Supplement:
    """Write the file of the plan's next supplement, and return the unsaved `Supplement`."""
    why, bundle = given_reason(reason)[:200], current_bundle(plan)
    if bundle is None or not (papers or attached):
        raise NothingToSupplement
    number = (supplements_of(plan).aggregate(last=Max("number"))["last"] or 0) + 1
    classes = sorted(
        {KINDS[kind].retention for kind in [paper.kind for paper in papers] + [each.kind for each in attached]}
    )
    supplement = Supplement(bundle=bundle, number=number, reason=why, retention_classes=classes, sealed_by=by)
    entries = supplement_entries(papers, attached)
    rows = supplement_rows(plan, papers, attached, number)
    write_to(supplement, plan, entries, rows, supplements=bundle.sha256, reason=why)
    return supplement


def ask_for_supplement(action: str, targets: Sequence[Model], **_kwargs: object) -> None:
    """Add a supplement when an action adds something to a sealed year. This receives the signal `event_logged`.

    The supplement is sealed at once when somebody records a talk with a deputy, adds the original of a duty report, or
    records that a deputy was given a corrected result.

    A job is queued for it when a deputy's last open rectification item is settled, or when a duty report whose revision
    was still owed at the sealing is accepted.
    """
    for talk in targets if action == RECORD_TALK.name else ():
        if isinstance(talk, Talk):
            _supplement_talk(talk)
    for report in targets if action == ADD_ORIGINAL.name else ():
        if isinstance(report, DutyReport):
            _supplement_original(report.assessment)
    for result in targets if action == GIVE_CORRECTED.name else ():
        if isinstance(result, Result):
            _supplement_corrected_result(result)
    if action in {ACCEPT.name, SUBMIT.name}:
        _enqueue_late_reports(targets)
    if action in SETTLING:
        _enqueue_settled_items(targets)


def _enqueue_late_reports(targets: Sequence[Model]) -> None:
    for report in targets:
        if isinstance(report, DutyReport) and report.outlasts_sealing and report.accepted_id:
            plan, facts = report.assessment.plan, {"assessment": report.assessment_id}
            key = f"{_job_key_prefix(plan)}report:{uuid4().hex[:12]}"
            jobs.enqueue(kind=REPORT_JOB, key=key, congress_id=plan.congress_id, facts=facts)


def _enqueue_settled_items(targets: Sequence[Model]) -> None:
    for item in {item.assessment_id: item for item in targets if isinstance(item, Item)}.values():
        about = item.assessment
        if is_sealed(about.plan) and not unresolved(about).exists():
            # The last step is part of the job's key, so an item that is reopened and settled again gets a new job.
            last_step = about.items.aggregate(last=Max("steps"))["last"]
            key = f"{_job_key_prefix(about.plan)}{about.pk}:{last_step}"
            facts = {"assessment": about.pk}
            jobs.enqueue(kind=RECTIFICATION_JOB, key=key, congress_id=about.plan.congress_id, facts=facts)


def _job_key_prefix(plan: Plan) -> str:
    return f"supplement:{plan.code}:"


def _supplement_talk(talk: Talk) -> None:
    plan = holder_of(talk.assessment.plan)
    if is_sealed(plan) and current_bundle(plan) and (attached := of_talk(talk)):
        file_supplement(plan=plan, papers=(), attached=attached, reason="约谈记录", by=system_membership(plan.congress))


def _supplement_original(about: Assessment) -> None:
    plan = about.plan
    if not (is_sealed(plan) and current_bundle(plan)):
        return
    if attached := [each for each in attachments(plan, about) if isinstance(each.row, ReportOriginal)]:
        reason = f"{attached[0].title}原件"
        file_supplement(plan=plan, papers=(), attached=attached, reason=reason, by=system_membership(plan.congress))


def _supplement_corrected_result(result: Result) -> None:
    plan = result.assessment.plan
    if is_sealed(plan) and current_bundle(plan):
        line, by = of_corrected_result(result, result.assessment.subject.name), system_membership(plan.congress)
        file_supplement(plan=plan, papers=(), attached=[line], reason=line.title, by=by)


def _file_late_report(assessment: Assessment) -> list[Paper]:
    """File the text of a report that was accepted after sealing, with a PDF if the year was filed with PDFs.

    Return the pending papers. A report that was handed in as a file or on paper has no text to file, so it has none.
    """
    plan, by = assessment.plan, system_membership(assessment.plan.congress)
    about = deputies_of(plan).get(pk=assessment.pk)
    entry = next(of_deputy(about, only=["duty_report"]), None)
    if entry is None or about.report.accepted is None or about.report.accepted.original_id:
        return []
    draft = make_draft(plan.congress, entry)
    paper = file_paper(
        plan=plan,
        kind=entry.kind,
        file_name=free_name(plan, entry, draft.name),
        data=draft.data,
        assessment=about,
        written_on=draft.facts.made_on,
        by=by,
    )
    # An earlier attempt of this job may have filed the PDF already.
    pdfs = filed_papers(plan, assessment=about, file_name=f"{stem_of(paper)}.pdf", pk__gt=paper.pk)
    if _was_filed_with_pdfs(plan):
        pdfs += file_pdfs(plan, [paper, *pdfs], by, lambda _done: None)
    return [filed for filed in (paper, *pdfs) if filed.pending]


def supplement_report(assessment: Assessment, watch: Watch) -> Write | None:
    """Prepare the supplement of a late report, with the original and the scans of the accepted version."""
    papers = _file_late_report(assessment)
    plan, version = assessment.plan, DutyReport.objects.get(assessment=assessment).accepted
    if version is None:  # the acceptance was taken back meanwhile
        return None
    recordings = {version.recording_id, *version.reviews.values_list("recording", flat=True)}
    of_report = (each for each in attachments(plan, assessment) if each.kind == "duty_report")
    attached = [each for each in of_report if not isinstance(each.row, Scan) or each.row.recording_id in recordings]
    reason = f"报告修改稿（{assessment.subject.name}）"
    return prepare_supplement(plan, watch, reason, papers, attached) if papers or attached else None


def _was_filed_with_pdfs(plan: Plan) -> bool:
    return plan.papers.filter(file_name__endswith=".pdf", uploaded=False).exists()


def _file_rectification(assessment: Assessment, progress: Progress) -> list[Paper]:
    """File a deputy's rectification papers from the current data, and the year's ledger if all items are settled.

    Return the latest version of each paper, with its PDF if the year was filed with PDFs.
    """
    plan, by = assessment.plan, system_membership(assessment.plan.congress)
    wanted = list(of_deputy(deputies_of(plan).get(pk=assessment.pk), only=RECTIFICATION_PAPERS))
    if _should_file_ledger(plan):
        wanted += [entry for entry in of_plan(plan) if entry.kind == "rectify_ledger"]
    compare_copies(watched().filter(plan=plan, key__in=[entry.key for entry in wanted]))
    kinds = {"kind__in": [entry.kind for entry in wanted], "uploaded": False}

    def filed() -> list[Paper]:
        papers = [*filed_papers(plan, assessment=assessment, **kinds), *filed_papers(plan, assessment=None, **kinds)]
        return list({paper.file_name: paper for paper in papers_in(papers)}.values())

    with filing_together():
        file_drafts(plan, to_be_filed(plan, wanted), by, beside_finals=True)
        if _was_filed_with_pdfs(plan):
            file_pdfs(plan, filed(), by, lambda done: progress(done, len(wanted) + 1))
    last = {paper.file_name: paper for paper in filed()}
    # Leave out a PDF that is older than its Word file: it shows an earlier version.
    return [paper for name, paper in last.items() if paper.pk >= last.get(f"{name[:-4]}.docx", paper).pk]


def _should_file_ledger(plan: Plan) -> bool:
    """Return whether the rectification ledger goes into this supplement: all items are settled, and no job waits.

    One save can settle the items of many deputies and queue a job for each. Only the last job files the ledger.
    """
    waiting = Job.objects.filter(kind=RECTIFICATION_JOB, key__startswith=_job_key_prefix(plan), state=Job.State.WAITING)
    return not (waiting.exists() or Item.objects.filter(assessment__plan=plan).exclude(state__in=DONE).exists())


def supplement_rectification(assessment: Assessment, watch: Watch, progress: Progress) -> Write | None:
    """Prepare the supplement of a deputy's rectification papers and evidence, unless all of it is sealed already."""
    papers = _file_rectification(assessment, progress)
    attached = [each for each in attachments(assessment.plan, assessment) if each.kind in RECTIFICATION_PAPERS]
    reason = f"整改材料（{assessment.subject.name}）"
    if attached or any(paper.pending for paper in papers):
        return prepare_supplement(assessment.plan, watch, reason, papers, attached)
    return None


# -- Undoing a supplement that was sealed by mistake, or a report upward that was never sent.


@action(WITHDRAW_SUPPLEMENT)
def withdraw_supplement(*, supplement: Supplement, reason: str, by: Membership) -> Logged[Supplement]:
    """Mark a supplement as withdrawn, and keep its file. Raises ReasonMissing.

    Its papers become pending again, except those that were replaced since or are also in the year's bundle.
    """
    supplement.withdrawn_because = given_reason(reason)
    supplement.save(update_fields=["withdrawn_because"])
    in_supplement, in_bundle = set(digests_in(supplement).values()), set(digests_in(supplement.bundle).values())
    unsealed_ids = [paper.pk for paper in papers(supplement.bundle.plan) if paper.sha256 in in_supplement - in_bundle]
    Paper.objects.filter(pk__in=unsealed_ids).update(pending=True)
    return Logged(supplement, {"sha256": supplement.sha256, "reason": supplement.withdrawn_because})


@action(TAKE_BACK_REPORT)
def take_back_upward(*, plan: Plan, reason: str, by: Membership) -> Logged[Plan]:
    """Delete the record of the report upward, so that the office has to report the year again.

    A plan that was finished returns to the state "sealed". If the report was issued as a numbered letter, the letter
    stays in the archive. Raises ReasonMissing.
    """
    report = UpwardReport.objects.get(plan=plan)
    logged: Facts = {"reason": given_reason(reason), "addressee": report.addressee, "day": str(report.reported_on)}
    report.delete()
    letter = letter_of(plan.congress, plan, "upward")
    if not (letter and letter.number):
        plan.copies_kept.filter(key="upward", is_sent=True, is_replaced=False).update(outdated_digest="")
        plan.copies_kept.filter(
            key="upward", is_replaced=False, paper__letter=None, paper__final__isnull=False
        ).delete()
        make_way(plan, "upward")
        follow_final(plan, "upward")
    if plan.state == PlanState.FINISHED:
        filed_papers(plan)  # restores the `Paper` rows that were moved out of the database (`PrunedPapers`)
        plan.state, plan.finished_at, plan.lock_version = PlanState.SEALED, None, plan.lock_version + 1
        plan.save(update_fields=["state", "finished_at", "lock_version"])
    return Logged(plan, logged)
