"""Official letters: their frame, their numbers, and the file that was issued."""

from dataclasses import replace
from pathlib import PurePath
from typing import NamedTuple

from django.db.models import Max, QuerySet
from django.utils import timezone

from documents.facts import (
    KINDS,
    CoverLetter,
    DispatchSheet,
    FeedbackLetter,
    Form,
    Paper,
    PresidiumReport,
    StepRow,
    kind_of,
)
from documents.facts import Letter as Frame
from documents.facts.minutes import OfMinutes
from documents.papers import render, title_of
from documents.statements.count import day_words
from documents.statements.result import as_told_by
from evaluation.base.roster.models import Congress
from evaluation.base.roster.office import signature_of, staff_office_of
from evaluation.cycle.archive.filing.finals import current_final, file_of
from evaluation.cycle.archive.filing.register import handed_out, holds
from evaluation.cycle.archive.filing.use import BEFORE_A_MEETING, holder_of, state_of_meeting
from evaluation.cycle.archive.models import Holder, KeptCopy, Letter, LetterNumber, UpwardReport
from evaluation.cycle.archive.models import Paper as FiledPaper
from evaluation.cycle.archive.style.house_style import masthead_of, own_code, usual_code
from evaluation.cycle.archive.style.templating import render_own
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.registry import Entry
from evaluation.cycle.plan.schemes.of_record import scheme_of_record
from evaluation.cycle.report.models import ReportOriginal
from evaluation.cycle.report.papers import original_of_record

UPWARD = {"presidium_report"}  # 上行文: names who signed it beside the number


def letter_of(congress: Congress, plan: Plan | None, key: str) -> Letter | None:
    """The letter that this paper is or becomes; None where nobody has begun one."""
    found = Letter.objects.filter(congress=congress, plan=plan, key=key, withdrawn_because="")
    return found.select_related("number", "paper").first()


def replaced_by(letter: Letter) -> Letter | None:
    """The withdrawn letter in whose place this one goes out."""
    earlier = Letter.objects.filter(congress=letter.congress_id, plan=letter.plan_id, key=letter.key)
    return earlier.exclude(withdrawn_because="").filter(number__isnull=False).select_related("number").last()


class StaleRecord(NamedTuple):
    """The report upward is recorded as a letter that was withdrawn. `successor`: the letter issued in its place."""

    withdrawn: Letter
    successor: Letter | None


def stale_record(sent: UpwardReport | None) -> StaleRecord | None:
    if sent is None:
        return None
    issued = Letter.objects.filter(plan=sent.plan_id, key="upward", number__isnull=False).select_related("number")
    letters = list(issued)
    named = [each for each in letters if each.withdrawn_because and str(each.number) == sent.document_number]
    return StaleRecord(named[0], None if letters[-1].withdrawn_because else letters[-1]) if named else None


class Record(NamedTuple):
    """The file that counts as a paper. `uploaded`: it came from outside, and is handed out as it is.

    `copy`: the one that was kept when its subject became final, if the file is that.
    """

    name: str
    data: bytes
    uploaded: bool = False
    copy: KeptCopy | None = None


class Draft(NamedTuple):
    """A Word file that was just made from the present facts."""

    entry: Entry
    facts: Paper
    data: bytes

    @property
    def name(self) -> str:
        return self.entry.file_name(self.facts)

    def is_in(self, paper: FiledPaper) -> bool:
        """Return whether the filed paper is this draft."""
        return holds(paper, self.data, file_name=self.name)


def make_draft(congress: Congress, entry: Entry) -> Draft:
    facts = entry.facts()
    return Draft(entry, facts, render_own(congress, facts))


def hand_out(congress: Congress, plan: Plan | None, entry: Entry) -> tuple[Record, list[Draft]]:
    """Return the file that counts, which is `fixed_record` or else a fresh draft, and that draft to keep."""
    if fixed := fixed_record(congress, plan, entry):
        return fixed, []
    draft = make_draft(congress, entry)
    return Record(draft.name, draft.data), [draft]


def fixed_record(congress: Congress, plan: Plan | None, entry: Entry) -> Record | None:
    """The final version; else the scheme's or report's own file, or the paper as it was issued, used or made final."""
    if final := current_final(congress, plan, entry.key):
        return Record(*file_of(final), uploaded=True)
    if scheme := scheme_of(plan, entry):
        return scheme
    if original := original_report(entry):
        with original.file.open("rb") as file:
            name = f"{entry.title}（{entry.about}）{PurePath(original.name).suffix.lower()}"
            return Record(name.replace("/", "_"), file.read(), uploaded=True)
    letter = letter_of(congress, plan, entry.key) if KINDS[entry.kind].letter else None
    sent = UpwardReport.objects.filter(plan=plan).first() if entry.kind in UPWARD else None
    kept = (letter.paper if letter else None) or (sent.paper if sent else None) or _as_used(plan, entry)
    if kept:
        return Record(*handed_out(kept), kept.uploaded)
    copy = final_copy(holder_of(plan) if plan and entry.meeting_code else plan or congress, entry.key)
    return Record(*handed_out(copy.paper), copy=copy) if copy and copy.paper else None


def _final_copies(holder: Holder, key: str) -> QuerySet[KeptCopy]:
    return holder.copies_kept.filter(key=key).exclude(final_step="").select_related("paper").defer("lines")


def final_copy(holder: Holder, key: str) -> KeptCopy | None:
    """Return the copy that is this paper because its subject is final."""
    return _final_copies(holder, key).filter(is_replaced=False).first()


def correction_mark(holder: Holder, key: str) -> str:
    """Return the line by which a paper names the final copy that it replaces; empty if it replaces none."""
    former = _final_copies(holder, key).filter(is_replaced=True).last()
    if former is None or former.paper is None:
        return ""
    day = former.paper.written_on or timezone.localdate(former.at)
    return f"更正件：替代{day_words(day)}的《{former.title.partition('（')[0]}》"


def _as_used(plan: Plan | None, entry: Entry) -> FiledPaper | None:
    if not (plan and entry.kind in BEFORE_A_MEETING and state_of_meeting(entry.meeting_code) == MeetingState.CLOSED):
        return None
    copy = holder_of(plan).copies_kept.filter(key=entry.key, is_replaced=False).select_related("paper").last()
    return copy.paper if copy else None


def scheme_of(plan: Plan | None, entry: Entry) -> Record | None:
    """The office's own scheme, if this paper is the 实施方案 and the plan was read from it."""
    scheme = scheme_of_record(plan) if plan and entry.kind == "implementation_plan" else None
    return (
        Record(f"实施方案（原件）{PurePath(scheme.file_name).suffix.lower()}", scheme.data, uploaded=True)
        if scheme
        else None
    )


def original_report(entry: Entry) -> ReportOriginal | None:
    """The deputy's own file, if this paper is a duty report that arrived as one."""
    return original_of_record(entry.assessment) if entry.assessment and entry.kind == "duty_report" else None


def draft_of(congress: Congress, plan: Plan | None, entry: Entry) -> tuple[str, bytes]:
    """The Word file that the present facts give, and its name; of an issued letter with letterhead and number."""
    facts, letter = entry.facts(), letter_of(congress, plan, entry.key)
    paper = framed(congress, facts, letter) if letter and letter.number else facts
    name = f"发文稿纸（{entry.about}）.docx" if entry.kind == "dispatch_sheet" else entry.file_name(facts)
    return name.replace("/", "_"), render_own(congress, paper)


def other_issuer(congress: Congress, facts: Paper) -> str:
    """Whose numbers the paper takes, unless they are those of the body that signs the office's letters."""
    body = facts.letterhead.removesuffix("文件")
    return "" if body == signature_of(congress) or KINDS[kind_of(facts)].form == Form.BRIEFING else body[:120]


def proposed_number(congress: Congress, year: int, form: Form = Form.DOCUMENT, issuer: str = "") -> tuple[str, int]:
    """The code that the issuer used last for this form, or the house style's if it is newer, and the next number."""
    kinds = [key for key, kind in KINDS.items() if kind.form == form]
    after = 0 if issuer else congress.house_style.get("codes_after", {}).get(form, 0)
    used = LetterNumber.objects.filter(congress=congress, issuer=issuer, letter__paper__kind__in=kinds, pk__gt=after)
    last = used.order_by("pk").last()
    usual = "" if issuer else own_code(congress, form) or usual_code(congress, form)
    code = last.code if last else usual
    return code, last_number(congress, code, year, LetterNumber.series_of(form, code), issuer) + 1


def last_number(congress: Congress, code: str, year: int, series: str = "", issuer: str = "") -> int:
    taken = LetterNumber(congress=congress, series=series, issuer=issuer, code=code, year=year).of_its_series()
    return int(taken.aggregate(last=Max("number"))["last"] or 0)


def framed(congress: Congress, facts: Paper, letter: Letter) -> Paper:
    """The facts of a paper as a letter, dated by the day on which it was signed (GB/T 9704-2012, 7.3.5.4)."""
    replaced = replaced_by(letter) if letter.key else None
    mark = f"本件替代{replaced.number}" if replaced else correction_mark(letter.plan or congress, letter.key)
    form = KINDS[kind_of(facts)].form
    frame = Frame(
        form=form,
        mark=mark,
        number=letter.number.printed if letter.number else "",
        masthead=masthead_of(congress, form, facts.letterhead.removesuffix("文件")),
        signer=letter.signed_by,
        copied_to=letter.copied_to,
        printed_by=staff_office_of(congress),
        printed_on=letter.printed_on,
        upward=kind_of(facts) in UPWARD,
    )
    if letter.signed_on:
        facts = facts.as_signed_on(letter.signed_on)
    if isinstance(facts, FeedbackLetter | OfMinutes) and letter.signed_on:
        facts = replace(facts, announcement=as_told_by(letter.signed_on, facts.announcement))
    return replace(facts, letter=frame, made_on=letter.signed_on or facts.made_on)


def sheet_name(number: LetterNumber) -> str:
    return f"发文稿纸（{number}）.docx"


def _sender(congress: Congress, facts: Paper) -> str:
    if isinstance(facts, PresidiumReport):
        return facts.reporter
    is_of_office = isinstance(facts, CoverLetter) and other_issuer(congress, facts) and not facts.round.at_session
    return facts.round.issuer if is_of_office else facts.round.organiser


def dispatch_sheet(congress: Congress, facts: Paper, letter: Letter) -> DispatchSheet:
    """发文稿纸: what is signed by hand on the way, with the steps that were recorded."""
    paper = framed(congress, facts, letter)
    return DispatchSheet(
        round=replace(facts.round, organiser=_sender(congress, facts)),
        made_on=letter.signed_on,
        letter=paper.letter,
        subject=title_of(render(facts)),
        addressee=getattr(facts, "addressee", "") or getattr(facts, "salutation", ""),
        steps=(
            StepRow(step="签发", name=letter.signed_by, on=letter.signed_on),
            StepRow(step="会签", name=letter.countersigned_by, on=letter.countersigned_on),
            StepRow(step="核稿", name=letter.checked_by, on=letter.checked_on),
            StepRow(step="拟稿", name=letter.drafted_by, on=letter.drafted_on),
        ),
    )
