"""Keeps copies of papers as they were downloaded or given out, and records decisions about outdated copies."""

from collections import defaultdict
from collections.abc import Sequence
from functools import partial
from typing import Any

from django.db.models import QuerySet
from django.utils import timezone

from documents.rollback import atomic_with_files
from evaluation.base.core import todos
from evaluation.base.core.building import Write
from evaluation.base.core.errors import Overtaken
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.roster.models import Congress, Membership
from evaluation.cycle.archive.actions.storing import UNSEALED, drafts, drop_papers, filed_as, free_name, store_paper
from evaluation.cycle.archive.bundles.of_record import place_of
from evaluation.cycle.archive.catalogue import find
from evaluation.cycle.archive.comparing.editions import edition
from evaluation.cycle.archive.comparing.names import names_in
from evaluation.cycle.archive.comparing.outdated import (
    compare_copy,
    digest_of,
    present_lines,
    watched,
)
from evaluation.cycle.archive.errors import ChangedAgain, NotOutdated
from evaluation.cycle.archive.filing.finals import current_final, lines_of
from evaluation.cycle.archive.filing.register import lock_plan
from evaluation.cycle.archive.filing.use import (
    BEFORE_A_MEETING,
    OF_RECTIFICATION,
    holder_of,
    is_form,
    may_have_been_used,
    state_of_meeting,
)
from evaluation.cycle.archive.filing.watch import build_each
from evaluation.cycle.archive.letters.issuing import Draft
from evaluation.cycle.archive.models import OF_A_FINAL, Holder, KeptCopy, Paper, congress_of, plan_of_holder
from evaluation.cycle.archive.papers import private_grades
from evaluation.cycle.archive.queries import is_sealed
from evaluation.cycle.archive.transitions import ACCEPT_OUTDATED, OUT, TAKE_BACK_ACCEPTANCE
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.registry import Entry


def keep_printed(plan: Plan, handed: Sequence[Draft], by: Membership) -> None:
    """Keep copies of the papers that the office downloads. The caller must have checked permissions.

    A download gives nothing out. Nothing is kept for a draft plan, and nothing in a sealed archive is replaced.
    Each paper has a transaction of its own.
    """
    holder = holder_of(plan) if all(draft.entry.meeting_code for draft in handed) else plan
    for draft in handed:
        goes_on = draft.entry.kind in OF_RECTIFICATION
        lines = lines_of(draft.facts) if goes_on or not is_sealed(holder) else None
        with atomic_with_files():
            plan = lock_plan(holder)
            if plan.state not in OUT:
                return
            private_grades.note_given_out(plan, draft.entry)
            if lines is not None and not is_sealed(plan):
                _keep_printed(plan, draft, lines, by)
            elif lines is not None and goes_on:
                _ask_for_in_supplement(plan, draft, lines, by)


def _ask_for_in_supplement(plan: Plan, draft: Draft, lines: list[str], by: Membership) -> None:
    """Note the first download of a paper that the supplement about the rectification would otherwise lack."""
    entry = draft.entry
    if not (may_have_been_used(entry) or plan.copies_kept.filter(key=entry.key).exists()):
        paper = store_draft(plan, draft, draft.name, by)
        note_download(add_copy(plan, entry, paper, lines, by, is_replaced=True))


def _keep_printed(plan: Plan, draft: Draft, lines: list[str], by: Membership) -> None:
    entry, blank = draft.entry, is_form(draft.facts)
    if blank and not entry.meeting_code:
        return
    if (blank or entry.kind in BEFORE_A_MEETING) and state_of_meeting(entry.meeting_code) == MeetingState.CLOSED:
        return  # this print was made after the meeting, so it was not used there
    standing = plan.copies_kept.filter(key=entry.key, is_sent=False, is_replaced=False).exclude(OF_A_FINAL)
    standing = standing.select_related("paper")
    same = next((copy for copy in standing if digest_of(copy.lines) == digest_of(lines)), None)
    if same:
        note_download(same)
        # the date or template changed
        is_redone = same.paper and not draft.is_in(same.paper) and _is_unsealed(same.paper)
        # and not just because of a new release
        is_redone = is_redone and same.paper and same.paper.edition == edition()
        if same.paper and is_redone:
            former, same.paper = same.paper, store_draft(plan, draft, same.paper.file_name, by)
            same.save(update_fields=["paper"])
            drop_unused(former)
        return
    standing.update(is_replaced=True)
    paper = None if blank else store_draft(plan, draft, free_name(plan, entry, draft.name), by)
    note_download(add_copy(plan, entry, paper, lines, by, is_form=blank))


def note_download(*copies: KeptCopy) -> None:
    """Record that these copies were downloaded just now."""
    KeptCopy.objects.filter(pk__in=[copy.pk for copy in copies]).update(downloaded_at=timezone.now())


def store_draft(holder: Holder, draft: Draft, name: str, by: Membership) -> Paper:
    """File a draft under this name, and delete earlier drafts of the same paper that were made only for the archive."""
    entry, plan = draft.entry, plan_of_holder(holder)
    paper = store_paper(
        data=draft.data,
        file_name=name,
        by=by,
        plan=plan,
        kind=entry.kind,
        assessment=entry.assessment,
        meeting_code=entry.meeting_code,
        written_on=draft.facts.made_on,
    )
    if plan:
        _drop_drafts_beside(plan, entry, paper)
    return paper


def _drop_drafts_beside(plan: Plan, entry: Entry, paper: Paper) -> None:
    others = drafts().filter(pk__in=filed_as(plan, entry)).exclude(pk=paper.pk)
    drop_papers([other for other in others if place_of(other) == place_of(paper)])


def _is_unsealed(paper: Paper) -> bool:
    return Paper.objects.filter(UNSEALED, pk=paper.pk).exists()


def drop_unused(paper: Paper) -> None:
    """Delete a file that no copy, letter or bundle holds any more."""
    drop_papers(drafts().filter(pk=paper.pk))


def add_copy(
    holder: Holder, entry: Entry, paper: Paper | None, lines: Sequence[str], by: Membership, **facts: Any
) -> KeptCopy:
    """Create a `KeptCopy` of this file. `lines` is the paper's text in the standard wording."""
    about = f"（{entry.about}）" if entry.about else ""
    return holder.copies_kept.create(
        key=entry.key,
        kind=entry.kind,
        title=f"{entry.title}{about}"[:200],
        assessment=entry.assessment,
        meeting_code=entry.meeting_code,
        paper=paper,
        lines=list(lines),
        edition=edition(),
        by=by,
        **facts,
    )


def follow_final(plan: Plan | None, key: str) -> None:
    """Update the kept copies after a final version was uploaded or withdrawn.

    The current final version gets a copy, whose text is that of the generated paper at the time of the upload.
    """
    if plan is None:
        return
    copies = plan.copies_kept.filter(key=key)
    copies.filter(OF_A_FINAL).delete()
    final, entry = current_final(plan.congress, plan, key), find(plan, key)
    if (
        final
        and entry
        and final.plan_id == plan.pk
        and not copies.filter(paper__final=final, is_replaced=False).exists()
    ):
        lines = final.draft_lines if final.edition == edition() else lines_of(entry.facts())
        copy = add_copy(
            plan, entry, final.files.all()[0], lines, final.uploaded_by, names=names_in(lines, plan.congress)
        )
        copies.filter(pk=copy.pk).update(at=final.uploaded_at)
        compare_copies(watched().filter(pk=copy.pk))


def make_way(holder: Holder, key: str) -> None:
    """Mark a paper's earlier copies as replaced, before the paper is sent again.

    An issued letter or an outdated report stays in the archive as sent. A report that was still correct no longer
    counts as sent, because it is only being filed again.
    """
    earlier = holder.copies_kept.filter(key=key, is_replaced=False)
    earlier.filter(OF_A_FINAL).delete()
    sent_ids = list(earlier.filter(is_sent=True).values_list("pk", flat=True))
    still_correct = earlier.filter(is_sent=True, outdated_digest="", paper__letter=None, paper__final=None)
    still_correct.update(is_sent=False, final_step="")
    earlier.update(is_replaced=True)
    if sent_ids:
        todos.refresh(KeptCopy, sent_ids)


def keep_sent(holder: Holder, entry: Entry, paper: Paper, by: Membership) -> KeptCopy:
    """Keep a copy of a file that was issued or reported. For a final version, it holds the draft's text at upload."""
    congress, plan = congress_of(holder), plan_of_holder(holder)
    final = current_final(congress, plan, entry.key)
    lines = final.draft_lines if final and final.edition == edition() else lines_of(entry.facts())
    copy = add_copy(holder, entry, paper, lines, by, is_sent=True, names=names_in(lines, congress))
    if plan:
        private_grades.note_given_out(plan, entry)
    if final:
        compare_copies(KeptCopy.objects.filter(pk=copy.pk))
    elif plan:
        _drop_drafts_beside(plan, entry, paper)
    return copy


def compare_copies(copies: QuerySet[KeptCopy]) -> None:
    """Compare these copies with the current facts, and store which are outdated, for to-dos and pages to read."""
    held: dict[tuple[int | None, int | None], list[int]] = defaultdict(list)
    for number, plan, congress in copies.values_list("pk", "plan", "congress"):
        held[plan, congress].append(number)
    for (plan_id, congress_id), numbers in held.items():
        holder = Plan.objects.get(pk=plan_id) if plan_id else Congress.objects.get(pk=congress_id or 0)
        build_each(holder, numbers, _compare)


def _compare(holder: Holder, number: int) -> Write | None:
    copy = holder.copies_kept.filter(pk=number).first()
    return comparison_of(copy, present_lines(copy)) if copy else None


def comparison_of(copy: KeptCopy, lines: list[str]) -> Write | None:
    """Return what stores the comparison of a copy with the present text; None if that finds nothing new."""
    digest = digest_of(lines)
    if copy.edition != edition():
        return partial(_store_comparison, copy, edition=edition(), **_in_this_edition(copy, lines))
    found = "" if digest == digest_of(copy.lines) else digest
    return None if found == copy.outdated_digest else partial(_store_comparison, copy, outdated_digest=found)


def _in_this_edition(copy: KeptCopy, lines: list[str]) -> dict[str, Any]:
    """Move a copy to this release's wording. A correct copy stays correct, and an accepted one stays accepted."""
    if not copy.outdated_digest:
        return {"lines": lines, "names": copy.names | names_in(lines, congress_of(copy.holder))}
    digest = digest_of(lines)
    return {"outdated_digest": digest, "accepted_digest": digest if copy.is_accepted else copy.accepted_digest}


def _store_comparison(copy: KeptCopy, **found: Any) -> None:
    """Raises Overtaken if another job has kept, released or compared the copy since it was read. Those log no event."""
    as_read = {"is_sent": copy.is_sent, "edition": copy.edition, "outdated_digest": copy.outdated_digest}
    if not KeptCopy.objects.filter(pk=copy.pk, **as_read).update(**found):
        raise Overtaken
    if copy.is_sent and "outdated_digest" in found:
        todos.refresh(KeptCopy, [copy.pk])


@action(ACCEPT_OUTDATED)
def accept_outdated(*, copy: KeptCopy, reason: str, by: Membership, seen: str = "") -> Logged[KeptCopy]:
    """Record that the office sends no correction of an outdated paper. `seen` is the digest of the text it saw.

    Raises NotOutdated, ChangedAgain, ReasonMissing.
    """
    outdated = compare_copy(copy)
    if outdated is None:
        raise NotOutdated
    if seen and seen != outdated.digest:
        raise ChangedAgain
    copy.outdated_digest = copy.accepted_digest = outdated.digest
    copy.accepted_because, copy.accepted_at, copy.accepted_by = given_reason(reason)[:200], timezone.now(), by
    copy.save()
    return Logged(copy, {"kind": copy.kind})


@action(TAKE_BACK_ACCEPTANCE)
def take_back_acceptance(*, copy: KeptCopy, by: Membership) -> Logged[KeptCopy]:
    """Undo `accept_outdated`, so that the to-do about the outdated paper comes back."""
    copy.accepted_digest, copy.accepted_because, copy.accepted_at, copy.accepted_by = "", "", None, None
    copy.save()
    return Logged(copy, {"kind": copy.kind})
