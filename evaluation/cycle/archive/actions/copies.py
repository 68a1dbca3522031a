"""Keeps copies of papers as they left the office, and records the office's decisions about outdated copies."""

from collections.abc import Sequence
from datetime import date
from typing import Any, cast

from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from documents.statements.count import day_words
from evaluation.base.core import todos
from evaluation.base.core.models import Job
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.actions.storing import UNSEALED, drafts, drop_papers, filed_as, free_name, store_paper
from evaluation.cycle.archive.bundles.of_record import place_for, place_of
from evaluation.cycle.archive.catalogue import find
from evaluation.cycle.archive.comparing.editions import edition
from evaluation.cycle.archive.comparing.names import names_in
from evaluation.cycle.archive.comparing.outdated import (
    compare_copy,
    comparisons,
    digest_of,
    entry_of,
    perhaps_unused,
    present_lines,
    watched,
)
from evaluation.cycle.archive.errors import ChangedAgain, NotOutdated
from evaluation.cycle.archive.filing.finals import current_final, lines_of
from evaluation.cycle.archive.filing.register import lock_plan
from evaluation.cycle.archive.filing.use import (
    BEFORE_A_MEETING,
    OF_RECTIFICATION,
    SENT_AHEAD,
    holder_of,
    is_form,
    state_of_meeting,
)
from evaluation.cycle.archive.letters.issuing import Draft, make_draft
from evaluation.cycle.archive.models import OF_A_FINAL, Holder, KeptCopy, Paper, congress_of, plan_of_holder
from evaluation.cycle.archive.papers import private_grades
from evaluation.cycle.archive.queries import is_sealed
from evaluation.cycle.archive.transitions import ACCEPT_OUTDATED, DISCARD_COPY, OUT, TAKE_BACK_ACCEPTANCE
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.actions.common import reason_given
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.registry import Entry


@transaction.atomic
def keep_printed(plan: Plan, handed: Sequence[Draft], by: Membership) -> None:
    """Keep copies of the papers that the office downloads to print. The caller must have checked permissions.

    Nothing is kept for a draft plan. For a sealed plan, only rectification papers and reprints of outdated copies are.
    """
    plan = lock_plan(holder_of(plan) if all(draft.entry.meeting_code for draft in handed) else plan)
    for draft in handed if plan.state in OUT else ():
        private_grades.note_given_out(plan, draft.entry)
        if not is_sealed(plan) or draft.entry.kind in OF_RECTIFICATION or _is_reprint(plan, draft):
            _keep_printed(plan, draft, by)


def _is_reprint(plan: Plan, draft: Draft) -> bool:
    printed = watched().filter(plan=plan, key=draft.entry.key, is_sent=False)
    return any(copy.outdated_digest or compare_copy(copy) for copy in printed)


def _keep_printed(plan: Plan, draft: Draft, by: Membership) -> None:
    entry, lines, blank = draft.entry, lines_of(draft.facts, is_unsent=True), is_form(draft.facts)
    if blank and not entry.meeting_code:
        return
    state = state_of_meeting(entry.meeting_code) if blank or entry.kind in BEFORE_A_MEETING else None
    if state == MeetingState.CLOSED:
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
    if state != MeetingState.UNDER_WAY:  # during the meeting, both prints count as used
        standing.update(is_replaced=True)
    paper = None if blank else store_draft(plan, draft, free_name(plan, entry, _name_of(plan, draft)), by)
    note_download(add_copy(plan, entry, paper, lines, by, is_form=blank))


def note_download(*copies: KeptCopy) -> None:
    """Record that these copies were downloaded just now."""
    KeptCopy.objects.filter(pk__in=[copy.pk for copy in copies]).update(downloaded_at=timezone.now())


def _name_of(plan: Plan, draft: Draft) -> str:
    """Return the file name for a print. In a sealed plan, a reprint may reuse the name of a sealed draft.

    That draft was sealed beside the outdated print and cannot be deleted, so the reprint supersedes it by name.
    """
    made = filed_as(plan, draft.entry).filter(uploaded=False, letter=None, copies=None, file_name__endswith="版）.docx")
    beside = (
        [paper for paper in made.exclude(UNSEALED) if place_of(paper) == place_for(draft.entry)]
        if is_sealed(plan)
        else []
    )
    return beside[-1].file_name if beside else draft.name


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
    for number in list(copies.values_list("pk", flat=True)):
        with transaction.atomic():
            row = KeptCopy.objects.select_for_update(of=["self"], no_key=True).filter(pk=number)
            if copy := row.select_related("plan__congress").first():
                _note_comparison(copy)


def compare_before_meeting(meeting: Meeting, **_signal: object) -> None:
    """Run any pending comparison of the meeting's prints now, because they are not compared once it has begun."""
    plan = holder_of(meeting.plan)
    if comparisons(plan.pk).exclude(state=Job.State.DONE).exists():
        compare_copies(watched().filter(plan=plan, meeting_code=meeting.code, kind__in=BEFORE_A_MEETING))


def note_another_day(meeting: Meeting, former: date, **_signal: object) -> None:
    """Mark prints that bear the former day as outdated, when a meeting turns out to have been on another day."""
    prints = holder_of(meeting.plan).copies_kept.filter(
        meeting_code=meeting.code, kind__in=BEFORE_A_MEETING, is_form=False, is_sent=False, is_replaced=False
    )
    # The current text cannot be generated any more, so an empty one stands in. Prints already outdated keep their
    # digest.
    no_text = digest_of(())
    for copy in prints.exclude(OF_A_FINAL).select_related("paper"):
        if _mentions_day(copy, timezone.localdate(meeting.starts_at)):
            prints.filter(pk=copy.pk, outdated_digest=no_text).update(outdated_digest="")
        elif _mentions_day(copy, former):
            prints.filter(pk=copy.pk, outdated_digest="").update(outdated_digest=no_text)


def _mentions_day(copy: KeptCopy, day: date) -> bool:
    """Return whether the copy names this day in its text, or is dated by it. Papers sent ahead have their own date."""
    is_dated = copy.kind not in SENT_AHEAD and copy.paper is not None and copy.paper.written_on == day
    return is_dated or any(day_words(day) in line for line in copy.lines)


def _note_comparison(copy: KeptCopy) -> None:
    was = copy.outdated_digest
    if copy.edition != edition():
        _follow_edition(copy)
    else:
        copy.outdated_digest = outdated.digest if (outdated := compare_copy(copy)) else ""
        if copy.outdated_digest != was:
            copy.save(update_fields=["outdated_digest"])
    if copy.is_sent and copy.outdated_digest != was:
        todos.refresh(KeptCopy, [copy.pk])


def _follow_edition(copy: KeptCopy) -> None:
    """Move a copy to this release's wording. A correct copy stays correct, and an accepted one stays accepted."""
    lines = present_lines(copy)
    if not copy.outdated_digest:
        copy.lines, copy.names = lines, copy.names | names_in(lines, congress_of(copy.holder))
    else:
        copy.accepted_digest = digest_of(lines) if copy.is_accepted else copy.accepted_digest
        copy.outdated_digest = digest_of(lines)
    copy.edition = edition()
    copy.save()


@action(ACCEPT_OUTDATED)
def accept_outdated(*, copy: KeptCopy, reason: str, by: Membership, seen: str = "") -> Logged[KeptCopy]:
    """Record that the office sends no correction of an outdated paper. `seen` is the digest of the text it saw.

    For a print in `perhaps_unused`, this confirms that it was used at the meeting. Raises NotOutdated, ChangedAgain,
    ReasonMissing.
    """
    if copy.is_sent:
        outdated = compare_copy(copy)
        if outdated is None:
            raise NotOutdated
        if seen and seen != outdated.digest:
            raise ChangedAgain
        copy.outdated_digest = outdated.digest
    copy.accepted_digest = copy.outdated_digest
    copy.accepted_because, copy.accepted_at, copy.accepted_by = reason_given(reason)[:200], timezone.now(), by
    copy.save()
    return Logged(copy, {"kind": copy.kind})


@action(TAKE_BACK_ACCEPTANCE)
def take_back_acceptance(*, copy: KeptCopy, by: Membership) -> Logged[KeptCopy]:
    """Undo `accept_outdated`, so that the to-do about the outdated paper comes back."""
    copy.accepted_digest, copy.accepted_because, copy.accepted_at, copy.accepted_by = "", "", None, None
    copy.save()
    return Logged(copy, {"kind": copy.kind})


@action(DISCARD_COPY)
def discard_copy(*, copy: KeptCopy, by: Membership, replace: bool = False) -> Logged[None]:
    """Delete the copy of a paper that was downloaded but not used. The previous copy applies again.

    With `replace`, for a print that was not used at its meeting, the current text is filed instead. Raises NotOutdated.
    """
    plan, paper = cast("Plan", copy.plan), copy.paper  # only a plan has prints
    entry = entry_of(copy) if replace and perhaps_unused().filter(pk=copy.pk).exists() else None
    if replace and entry is None:
        raise NotOutdated
    others = plan.copies_kept.filter(key=copy.key).exclude(pk=copy.pk)
    before = others.last()
    if before and not replace and not before.is_sent and not others.filter(is_replaced=False).exists():
        others.filter(pk=before.pk).update(is_replaced=False)
    KeptCopy.objects.filter(pk=copy.pk).delete()
    if paper:
        drop_unused(paper)
    if entry:
        draft = make_draft(plan.congress, entry)
        store_draft(plan, draft, free_name(plan, entry, draft.name), by)
    if before and before.is_replaced:  # the copy that was restored may be outdated by now
        compare_copies(others.filter(is_replaced=False))
    return Logged(None, {"kind": copy.kind} | ({"replace": True} if replace else {}), about=plan)
