"""Keeping a paper once its subject is final, releasing it when that step is taken back, and correcting it."""

from collections.abc import Collection
from functools import partial
from typing import NamedTuple

from django.db.models import QuerySet

from documents.finals import lines_of_draft
from documents.layout.marking import with_mark
from evaluation.base.core import todos
from evaluation.base.core.building import Write
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.archive.actions.copies import add_copy, compare_copies, comparison_of, drop_unused, store_draft
from evaluation.cycle.archive.actions.storing import free_name
from evaluation.cycle.archive.bundles.of_record import papers_in, place_for, place_of
from evaluation.cycle.archive.comparing.names import Names, occurring, present_names
from evaluation.cycle.archive.comparing.outdated import compare_copy, digest_of, entry_of, with_its_names
from evaluation.cycle.archive.errors import ChangedAgain, NotALetter, NotOutdated
from evaluation.cycle.archive.filing.finals import current_final, lines_of
from evaluation.cycle.archive.filing.register import content_of, filed_papers, lock_holder
from evaluation.cycle.archive.filing.use import GIVEN_BY_HAND, holder_of
from evaluation.cycle.archive.filing.watch import build_each
from evaluation.cycle.archive.keeping.final_step import FinalStep
from evaluation.cycle.archive.keeping.steps import final_steps, kind_of_key
from evaluation.cycle.archive.letters.issuing import Draft, correction_mark, make_draft, scheme_of
from evaluation.cycle.archive.letters.outgoing import find_paper, stored_entry
from evaluation.cycle.archive.models import OF_A_FINAL, Holder, KeptCopy, congress_of, plan_of_holder
from evaluation.cycle.archive.queries import is_sealed
from evaluation.cycle.archive.readers import check_issuing, check_replacing
from evaluation.cycle.archive.transitions import CORRECT_COPY, GIVE_OUT, OUT, TAKE_BACK_GIVING
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.registry import Entry

BY_HAND = FinalStep("given_out")


class Made(NamedTuple):
    """A paper as the facts now give it, its text in the standard wording, and the names that are in use."""

    draft: Draft
    lines: list[str]
    names: Names


def keep_final_papers(holder: Holder, keys: Collection[str] | None = None) -> None:
    """Give each final step its copy, and release each copy whose step is gone. `keys`: only for these papers.

    Each paper is made first, and then written in a transaction of its own.
    """
    if isinstance(holder, Plan):
        if holder.state not in OUT:
            return
        if holder_of(holder) != holder:
            keep_final_papers(holder_of(holder), keys)
    steps = final_steps(holder)
    standing = holder.copies_kept.filter(is_sent=True, is_replaced=False).exclude(kind__in=GIVEN_BY_HAND)
    kept = dict(standing.values_list("key", "final_step"))
    asked = (key for key in {**steps, **kept} if keys is None or key in keys)
    due = [key for key in asked if kept.get(key) not in {"", steps[key].name if key in steps else None}]  # "": issued
    build_each(holder, due, _make_for_step)


_steps_of = once_per_page(final_steps)
_system_of = once_per_page(system_membership)


def _make_for_step(holder: Holder, key: str) -> Write:
    step = _steps_of(holder).get(key)
    entry = find_paper(congress_of(holder), plan_of_holder(holder), key) if step else None
    made = _make(holder, entry) if entry else None
    return partial(_follow_step, holder, key, step, made, _system_of(congress_of(holder)))


def _make(holder: Holder, entry: Entry) -> Made:
    draft = make_draft(congress_of(holder), entry)
    return Made(draft, lines_of(draft.facts), present_names(congress_of(holder)))


def _follow_step(holder: Holder, key: str, step: FinalStep | None, made: Made | None, by: Membership) -> None:
    standing = holder.copies_kept.filter(key=key, is_sent=True, is_replaced=False).select_related("paper").first()
    if standing and standing.final_step in {"", step and step.name}:
        return  # somebody else was quicker
    if standing is None and step and made:
        standing = _adopt_sealed(holder, made.draft.entry, step)
        if standing and not step.corrects(standing):
            return
    if standing and step and step.corrects(standing):
        _set_aside(standing)
    elif standing:
        _release(standing)
    if step and made:
        _keep(holder, made, step, by)


def _adopt_sealed(holder: Holder, entry: Entry, step: FinalStep) -> KeptCopy | None:
    """Make the copy from the file in the bundle, if a release that kept none sealed this paper."""
    if not (isinstance(holder, Plan) and is_sealed(holder)):
        return None
    filed = filed_papers(holder, kind=entry.kind, assessment=entry.assessment, meeting_code=entry.meeting_code)
    made = (paper for paper in papers_in(filed) if paper.file_name.endswith(".docx") and not paper.uploaded)
    sealed = [paper for paper in made if place_of(paper) == place_for(entry) and not paper.pending]
    if not sealed or hasattr(sealed[-1], "letter") or sealed[-1].copies.exclude(final_step="").exists():
        return None
    paper, prints = sealed[-1], _prints(holder, entry.key)
    copy = prints.filter(paper=paper).last()
    if copy is None:
        copy = add_copy(holder, entry, paper, lines_of_draft(content_of(paper)), paper.made_by)
        copy.at, copy.edition = paper.made_at, ""  # the next comparison words its lines anew
    return _make_final(holder, copy, step, present_names(congress_of(holder)))


def _prints(holder: Holder, key: str) -> QuerySet[KeptCopy]:
    copies = holder.copies_kept.filter(key=key, is_sent=False, is_replaced=False, is_form=False)
    return copies.exclude(OF_A_FINAL).select_related("paper")


def _keep(holder: Holder, made: Made, step: FinalStep, by: Membership) -> KeptCopy:
    """Keep the print that went out, or else the paper as the facts now give it."""
    (draft, lines, names), entry = made, made.draft.entry
    printed, mark = _prints(holder, entry.key).last(), correction_mark(holder, entry.key)
    if printed and not mark and (step.takes_print or _says_the_same(printed, draft, lines)):
        copy = _make_final(holder, printed, step, names)
        if store := comparison_of(copy, with_its_names(copy, lines)):
            store()
        return copy
    _prints(holder, entry.key).update(is_replaced=True)
    draft = draft._replace(data=with_mark(draft.data, mark)) if mark else draft
    name = free_name(holder, entry, draft.name) if isinstance(holder, Plan) else draft.name
    copy = add_copy(holder, entry, store_draft(holder, draft, name, by), lines, by)
    return _make_final(holder, copy, step, names)


def keep_as_handed_over(printed: KeptCopy) -> None:
    """Make this print the final paper: it is known to be the one that went out, whatever the facts say by now."""
    if not printed.is_sent and (step := final_steps(printed.holder).get(printed.key)):
        _make_final(printed.holder, printed, step, present_names(congress_of(printed.holder)))


def _says_the_same(printed: KeptCopy, draft: Draft, lines: list[str]) -> bool:
    is_dated_alike = printed.paper is not None and printed.paper.written_on == draft.facts.made_on
    return is_dated_alike and digest_of(printed.lines) == digest_of(lines)


def _make_final(holder: Holder, copy: KeptCopy, step: FinalStep, names: Names) -> KeptCopy:
    _prints(holder, copy.key).exclude(pk=copy.pk).update(is_replaced=True)
    copy.is_sent, copy.final_step = True, step.name
    copy.names = occurring(names, copy.lines)
    copy.save()
    todos.refresh(KeptCopy, [copy.pk])
    return copy


def _set_aside(copy: KeptCopy) -> None:
    """Leave a copy on record as the one that a correction replaces."""
    copy.is_replaced = True
    copy.save(update_fields=["is_replaced"])
    todos.refresh(KeptCopy, [copy.pk])


def _release(copy: KeptCopy) -> None:
    """Delete the copy of a step that was taken back. A plan's paper that was downloaded stays as a download."""
    number, paper = copy.pk, copy.paper
    if copy.plan_id and copy.downloaded_at:
        copy.is_sent, copy.final_step, copy.names = False, "", {}
        copy.accepted_digest, copy.accepted_because, copy.accepted_at, copy.accepted_by = "", "", None, None
        copy.save()
    else:
        copy.delete()
        if paper:
            drop_unused(paper)
    todos.refresh(KeptCopy, [number])


@action(GIVE_OUT)
def give_out(*, congress: Congress, key: str, by: Membership, plan: Plan | None = None) -> Logged[KeptCopy]:
    """Record that a paper of `GIVEN_BY_HAND` went out without a number. From now on it is read from its copy.

    Asked twice it is done once. Raises NotALetter, OwnCase.
    """
    holder = lock_holder(plan or congress)
    if standing := holder.copies_kept.filter(key=key, is_sent=True, is_replaced=False).first():
        check_issuing(by, plan, stored_entry(standing))
        return Logged(standing, facts=None)
    entry = to_give_out(congress, plan_of_holder(holder), key)
    if entry is None:
        raise NotALetter
    check_issuing(by, plan, entry)
    return Logged(_keep(holder, _make(holder, entry), BY_HAND, by), {"kind": entry.kind}, about=holder)


def to_give_out(congress: Congress, plan: Plan | None, key: str) -> Entry | None:
    """Return this paper if the office can record that it went out. An uploaded file is fixed already."""
    if kind_of_key(key) not in GIVEN_BY_HAND or (plan and plan.state not in OUT):
        return None
    entry = None if current_final(congress, plan, key) else find_paper(congress, plan, key)
    return None if entry and scheme_of(plan, entry) else entry


@action(TAKE_BACK_GIVING)
def take_back_giving(*, copy: KeptCopy, by: Membership) -> Logged[None]:
    """Undo `give_out`: the paper follows the records again. If the copy is a correction, the one before it counts."""
    holder, kind = copy.holder, copy.kind
    corrected = holder.copies_kept.filter(key=copy.key, is_sent=True, is_replaced=True).exclude(final_step="").last()
    _release(copy)
    if corrected:
        _prints(holder, corrected.key).update(is_replaced=True)
        corrected.is_replaced = False
        corrected.save(update_fields=["is_replaced"])
        compare_copies(holder.copies_kept.filter(pk=corrected.pk))
        todos.refresh(KeptCopy, [corrected.pk])
    return Logged(None, {"kind": kind}, about=holder)


@action(CORRECT_COPY)
def correct_copy(*, copy: KeptCopy, by: Membership, seen: str = "") -> Logged[KeptCopy]:
    """Replace a final paper by what the facts now say, marked as its correction. The first stays on record.

    `seen`: the digest of the text that the office compared. Raises NotOutdated, ChangedAgain, OwnCase.
    """
    entry, outdated = entry_of(copy), compare_copy(copy)
    if entry is None or outdated is None:
        raise NotOutdated
    if seen and seen != outdated.digest:
        raise ChangedAgain
    check_replacing(by, copy.plan, entry)
    _set_aside(copy)
    corrected = _keep(copy.holder, _make(copy.holder, entry), FinalStep(copy.final_step), by)
    return Logged(corrected, {"kind": copy.kind})
