"""Official letters: their way through the office, their number, and what was issued."""

from collections.abc import Mapping
from datetime import date
from functools import partial
from typing import Any

from django.db import IntegrityError, transaction

from documents.facts import KINDS
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.roster.models import Congress, Membership
from evaluation.cycle.archive.actions.copies import compare_copies, follow_final, keep_sent, make_way
from evaluation.cycle.archive.actions.filing import file_paper
from evaluation.cycle.archive.actions.final_copies import keep_final_papers
from evaluation.cycle.archive.actions.storing import free_name, store_paper
from evaluation.cycle.archive.actions.supplements import file_supplement
from evaluation.cycle.archive.comparing.outdated import entry_of, watched
from evaluation.cycle.archive.errors import GapUnexplained, LetterIssued, NotALetter, NumberTaken
from evaluation.cycle.archive.filing.finals import current_final, versions_of
from evaluation.cycle.archive.filing.register import lock_plan
from evaluation.cycle.archive.hooks import FINAL_OFFICE_PAPERS
from evaluation.cycle.archive.letters.issuing import (
    dispatch_sheet,
    framed,
    last_number,
    letter_of,
    other_issuer,
    sheet_name,
)
from evaluation.cycle.archive.letters.outgoing import find_letter
from evaluation.cycle.archive.models import Holder, Letter, LetterNumber
from evaluation.cycle.archive.queries import is_sealed
from evaluation.cycle.archive.readers import check_issuing
from evaluation.cycle.archive.style.templating import render_own
from evaluation.cycle.archive.transitions import ISSUE, OUT, PREPARE, WITHDRAW
from evaluation.cycle.plan.models import Plan

Sheet = Mapping[str, str | date | None]  # the fields of a letter that people fill in


@action(PREPARE)
def prepare_letter(
    *, congress: Congress, key: str, sheet: Sheet, by: Membership, plan: Plan | None = None
) -> Logged[Letter]:
    """Record who drafted, checked, countersigned and signed a letter, and when. Raises LetterIssued, NotALetter."""
    _stand_aside(congress, plan, key, by)
    letter = _open_letter(congress, plan, key, sheet)
    return Logged(letter, {"key": key}, about=letter)


@action(ISSUE)
def issue_letter(
    *,
    congress: Congress,
    key: str,
    code: str,
    year: int,
    number: int,
    sheet: Sheet,
    by: Membership,
    plan: Plan | None = None,
    between: str = "",
) -> Logged[Letter]:
    """Give a letter its number and keep it as it goes out, with its 发文稿纸.

    A final version goes out unchanged. In a sealed year the letter is a supplement.
    `between`: what the numbers were used for that lie between the last one and this.
    Raises NotALetter, LetterIssued, NumberTaken, GapUnexplained.
    """
    entry = find_letter(congress, plan, key)
    if entry is None:
        raise NotALetter
    _stand_aside(congress, plan, key, by)
    letter = _open_letter(congress, plan, key, sheet)
    series = LetterNumber.series_of(KINDS[entry.kind].form, code.strip())
    wanted = LetterNumber(congress=congress, series=series, code=code.strip(), year=year, number=number)
    facts = entry.facts()
    wanted.issuer = other_issuer(congress, facts)
    letter.number = _take_number(wanted, between.strip())
    holder = _holder_of_copies(congress, plan, key)
    if holder:
        keep_final_papers(holder, [key])
        compare_copies(watched().filter(pk__in=holder.copies_kept.filter(key=key, is_sent=True)))
        make_way(holder, key)
    paper, slip = framed(congress, facts, letter), dispatch_sheet(congress, facts, letter)
    about: dict[str, Any] = (
        {"plan": plan, "assessment": entry.assessment, "meeting_code": entry.meeting_code} if plan else {}
    )
    store = partial(file_paper if plan else store_paper, written_on=letter.signed_on, by=by, **about)
    if final := current_final(congress, plan, key):
        final.files.update(written_on=letter.signed_on)
        issued = list(final.files.all())
    else:
        name = free_name(plan, entry, entry.file_name(facts)) if plan else entry.file_name(facts)
        issued = [store(kind=entry.kind, file_name=name, data=render_own(congress, paper))]
    letter.paper = issued[0]
    if entry.kind in FINAL_OFFICE_PAPERS:
        letter.listed = list(FINAL_OFFICE_PAPERS[entry.kind].rows(congress, key))
    letter.save()
    if holder:
        keep_sent(holder, entry, issued[0], by)
    issued.append(store(kind="dispatch_sheet", file_name=sheet_name(letter.number), data=render_own(congress, slip)))
    if plan and is_sealed(lock_plan(plan)):
        file_supplement(plan=plan, papers=issued, reason=f"{entry.title}（{letter.number}）", by=by)
    return Logged(letter, {"number": str(letter.number)}, about=letter)


@action(WITHDRAW)
def withdraw_letter(
    *, congress: Congress, key: str, reason: str, by: Membership, plan: Plan | None = None
) -> Logged[Letter]:
    """Withdraw an issued letter: it stays on record with its number, and the paper can be issued anew.

    Its final versions are withdrawn with it. Raises NotALetter, ReasonMissing.
    """
    _stand_aside(congress, plan, key, by)
    letter = letter_of(congress, plan, key)
    if letter is None or letter.number is None:
        raise NotALetter
    letter.withdrawn_because = given_reason(reason)
    letter.save(update_fields=["withdrawn_because"])
    versions_of(congress, plan, key).filter(withdrawn_because="").update(withdrawn_because=letter.withdrawn_because)
    follow_final(plan, key)
    if holder := _holder_of_copies(congress, plan, key):  # an outdated letter waits until its correction is issued
        sent = holder.copies_kept.filter(key=key, is_sent=True, is_replaced=False)
        compare_copies(watched().filter(pk__in=sent))
        if not any(copy.outdated_digest and entry_of(copy) for copy in sent):
            make_way(holder, key)
    return Logged(letter, {"number": str(letter.number)}, about=letter)


def _holder_of_copies(congress: Congress, plan: Plan | None, key: str) -> Holder | None:
    """Return None for a letter that is not compared with the facts, such as a reminder."""
    return plan or (congress if key.partition("-")[0] in FINAL_OFFICE_PAPERS else None)


def _stand_aside(congress: Congress, plan: Plan | None, key: str, by: Membership) -> None:
    if plan and (entry := find_letter(congress, plan, key)):
        check_issuing(by, plan, entry)


def _open_letter(congress: Congress, plan: Plan | None, key: str, sheet: Sheet) -> Letter:
    if plan and plan.state not in OUT:
        raise NotALetter
    letter = letter_of(congress, plan, key) or Letter(congress=congress, plan=plan, key=key)
    if letter.number:
        raise LetterIssued(number=str(letter.number))
    for name, value in sheet.items():
        setattr(letter, name, value)
    letter.save()
    return letter


def _take_number(wanted: LetterNumber, between: str) -> LetterNumber:
    """Take a number, and those before it that this site did not give."""
    congress, series, code, year, number = wanted.congress, wanted.series, wanted.code, wanted.year, wanted.number
    same = {"congress": congress, "series": series, "issuer": wanted.issuer, "code": code, "year": year}
    if known := wanted.of_its_series().filter(number=number).first():
        raise NumberTaken(number=str(known), used=known.used_for or "—")
    first = last_number(congress, code, year, series, wanted.issuer) + 1
    if first < number and not between:
        raise GapUnexplained(first=first, last=number - 1)
    try:
        with transaction.atomic():  # two people may take one number at once: the database refuses the second
            LetterNumber.objects.bulk_create(
                LetterNumber(**same, number=each, used_for=between) for each in range(first, number)
            )
            wanted.save()
    except IntegrityError as error:
        raise NumberTaken(number=str(wanted), used="—") from error
    return wanted
