"""After an upgrade, moves the kept copies to the new release's wording, and keeps copies of papers that are final."""

import logging
from collections.abc import Sequence
from datetime import datetime
from typing import Any, cast

from django.db import DEFAULT_DB_ALIAS, connection, transaction
from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone

from documents.finals import check, lines_of_draft
from documents.finals.changes import plain
from evaluation.base.core.installation.schema import lacks_migrations
from evaluation.base.core.texts import bare
from evaluation.base.core.todos import refresh
from evaluation.base.roster.models import Congress
from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.archive.actions.copies import compare_copies, follow_final, keep_sent
from evaluation.cycle.archive.actions.final_copies import keep_as_handed_over, keep_final_papers
from evaluation.cycle.archive.actions.seal_bundle import seal_further_ratings
from evaluation.cycle.archive.comparing.editions import edition
from evaluation.cycle.archive.comparing.outdated import OPEN, watched
from evaluation.cycle.archive.comparing.uploads import CERTIFIED
from evaluation.cycle.archive.errors import NotALetter
from evaluation.cycle.archive.filing.downloads import ONLY_DOWNLOADED
from evaluation.cycle.archive.filing.finals import lines_of_facts
from evaluation.cycle.archive.filing.register import content_of
from evaluation.cycle.archive.filing.use import had_feedback
from evaluation.cycle.archive.hooks import FINAL_OFFICE_PAPERS
from evaluation.cycle.archive.keeping.steps import final_steps
from evaluation.cycle.archive.letters.outgoing import find_paper
from evaluation.cycle.archive.models import (
    Bundle,
    FinalVersion,
    Holder,
    KeptCopy,
    Letter,
    Paper,
    UpwardReport,
    congress_of,
    plan_of_holder,
)
from evaluation.cycle.archive.transitions import OUT
from evaluation.cycle.meeting.models import RecordedTally
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.papers.registry import Entry
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.result.letters import record_handover
from evaluation.cycle.result.queries import notified_on

logger = logging.getLogger(__name__)


def after_upgrade(*, using: str, **_signal: Any) -> None:
    """Handle `post_migrate`. It runs even without new migrations, because a release may change only wording."""
    if using != DEFAULT_DB_ALIAS or KeptCopy._meta.db_table not in connection.introspection.table_names():  # noqa: SLF001 - Django documents it
        return
    if not Congress.objects.exists() or lacks_migrations(using):
        return
    try:
        follow_release()
    except Exception:
        logger.exception("Papers that left the office were not all compared; the next start tries again")


def follow_release() -> None:
    # A plan without the rule `hands_over_letters` is from a release that did not record handovers.
    earlier = (watched() | _unsigned_downloads()).filter(kind="feedback_letter", plan__state=PlanState.RUNNING)
    earlier = earlier.exclude(edition=edition())
    earlier = earlier.exclude(plan__parameters__has_key="hands_over_letters")
    for copy in earlier.filter(assessment__result__notified_at__isnull=False, assessment__result__handovers=None):
        _note_handover(copy)
    finals = FinalVersion.objects.filter(Q(plan=None) | Q(plan__state__in=OPEN), withdrawn_because="")
    for final in finals.exclude(edition=edition()).select_related("congress", "plan"):
        _follow_final(final)
    kinds = list(FINAL_OFFICE_PAPERS)
    for letter in Letter.objects.filter(plan=None, listed__isnull=True, withdrawn_because="", paper__kind__in=kinds):
        _note_rows(letter)
    compared = Q(plan__state__in=OPEN) | Q(plan=None, paper__kind__in=kinds)
    letters = Letter.objects.filter(compared, withdrawn_because="", paper__isnull=False, paper__copies=None)
    for letter in letters.select_related("congress", "plan__congress", "paper"):
        _keep_earlier_paper(letter.plan or letter.congress, letter.key, letter.paper)
    reports = UpwardReport.objects.filter(plan__state__in=OPEN).exclude(plan__copies_kept__key="upward")
    for report in reports.select_related("plan__congress", "paper"):
        signed = Paper.objects.filter(plan=report.plan, final__key="upward", final__withdrawn_because="")
        _keep_earlier_paper(report.plan, "upward", report.paper or signed.last())
    signed_papers = finals.filter(plan__isnull=False).exclude(files__copies__isnull=False)
    for final in signed_papers.select_related("plan__congress"):
        with transaction.atomic():
            follow_final(final.plan, final.key)
    compare_copies(watched().exclude(edition=edition()))
    left_open = Plan.objects.single_meetings().filter(state=PlanState.RUNNING).values("copied_from")
    for bundle in Bundle.objects.filter(plan__in=left_open, corrects=None).select_related("plan__congress"):
        with transaction.atomic():
            seal_further_ratings(bundle, system_membership(bundle.plan.congress))
    holders: list[Holder] = [*Plan.objects.filter(state__in=OUT).select_related("congress"), *Congress.objects.all()]
    for holder in holders:
        _reword_final_downloads(holder)
        keep_final_papers(holder)
    compare_copies(watched().exclude(edition=edition()))  # the copies just taken from a bundle


def _unsigned_downloads() -> QuerySet[KeptCopy]:
    finals = FinalVersion.objects.filter(plan=OuterRef("plan"), key=OuterRef("key"), withdrawn_because="")
    return KeptCopy.objects.filter(ONLY_DOWNLOADED, ~Exists(finals), plan__state__in=OPEN, is_replaced=False)


def _reword_final_downloads(holder: Holder) -> None:
    """Let a download become the final copy, if a release that kept none found it up to date."""
    downloads = _unsigned_downloads().filter(plan=plan_of_holder(holder)).exclude(edition=edition())
    keys = set(downloads.values_list("key", flat=True))
    for key in keys.intersection(final_steps(holder)) if keys else ():
        compare_copies(downloads.filter(key=key))


@transaction.atomic
def _note_handover(copy: KeptCopy) -> None:
    """Record the handover of a letter that the deputy received before the product recorded handovers.

    What the letter left out goes into a further letter. It stays outdated only if its figures, the deputy's name or the
    written evaluation have changed.
    """
    about, text = copy.assessment, plain("".join(copy.lines))
    if not (about and hasattr(about, "result") and (copy.is_sent or had_feedback(about))):
        return
    result = about.result
    day = notified_on(result) or timezone.localdate(copy.at)
    if result.handovers.exists() or not record_handover(result, day, lambda told: plain(bare(told.wording)) in text):
        return
    refresh(Assessment, [about.pk])
    keep_as_handed_over(KeptCopy.objects.get(pk=copy.pk))
    has_figures = result.made_at <= copy.at and not _tally_corrected(cast("Plan", copy.plan), copy.at)
    has_words = all(plain(words) in text for words in (about.subject.plain_name, *result.feedback_text.split()))
    if copy.outdated_digest and not copy.accepted_digest and has_figures and has_words:
        KeptCopy.objects.filter(pk=copy.pk).update(outdated_digest="")
        refresh(KeptCopy, [copy.pk])


def _follow_final(final: FinalVersion) -> None:
    entry = find_paper(final.congress, final.plan, final.key)
    try:
        if entry and not _has_old_figures(final.plan, entry, final.draft_lines, final.uploaded_at):
            final.draft_lines = lines_of_facts(entry)
    except NotALetter:  # a reminder for something that is no longer due
        pass
    final.edition = edition()
    final.save(update_fields=["draft_lines", "edition"])


def _note_rows(letter: Letter) -> None:
    """Record which rows a letter from an earlier release listed. Rows that its text lacks were entered later."""
    paper = cast("Paper", letter.paper)
    rows = FINAL_OFFICE_PAPERS[paper.kind].rows(letter.congress, letter.key)
    text = "" if paper.uploaded else plain("".join(lines_of_draft(content_of(paper))))
    letter.listed = [row for row, name in rows.items() if plain(name) in text] or list(rows)
    letter.save(update_fields=["listed"])


@transaction.atomic
def _keep_earlier_paper(holder: Holder, key: str, paper: Paper | None) -> None:
    """Create the kept copy of a paper that was sent before the product kept copies."""
    plan = plan_of_holder(holder)
    entry = find_paper(congress_of(holder), plan, key)
    if not (entry and paper):
        return
    copy = KeptCopy.objects.filter(pk=keep_sent(holder, entry, paper, paper.made_by).pk)
    copy.update(at=paper.made_at)
    if plan and not paper.uploaded and _tally_corrected(plan, paper.made_at):
        sent = lines_of_draft(content_of(paper))
        if _has_old_figures(plan, entry, sent, paper.made_at):
            copy.update(lines=list(sent))
            compare_copies(copy)


def _tally_corrected(plan: Plan, since: datetime) -> bool:
    return RecordedTally.objects.filter(meeting__plan=plan, corrects__isnull=False, recorded_at__gt=since).exists()


def _has_old_figures(plan: Plan | None, entry: Entry, lines: Sequence[str], made_at: datetime) -> bool:
    """Return whether a tally was corrected after this text was made, and its figures differ from today's.

    That is the only change that can be detected reliably between the wordings of two releases.
    """
    if not (plan and entry.kind in CERTIFIED and _tally_corrected(plan, made_at)):
        return False
    return bool(check(lines, lines_of_facts(entry), names=(), certified=True).figures)
