"""Views of official letters: the way of a letter through the office, its number, and the register of all numbers."""

from collections.abc import Callable
from datetime import date
from typing import NamedTuple
from urllib.parse import urlencode

from django import forms
from django.http import Http404, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.downloads import download
from documents.facts import KINDS, Form
from documents.finals import lines_of_draft, media_type
from documents.forms import merging
from documents.forms.seen import decides_on
from documents.forms.stale_pages import remember
from documents.papers import render as render_paper
from evaluation.base.core.papers import send_word
from evaluation.base.core.tables import render_list
from evaluation.base.core.transitions import Transition
from evaluation.base.core.views import answer
from evaluation.base.roster.actions.congress import set_office
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.archive.actions import issue_letter as issue_letter_actions
from evaluation.cycle.archive.actions.copies import compare_copies
from evaluation.cycle.archive.comparing.outdated import outdated_among
from evaluation.cycle.archive.comparing.uploads import warnings_of
from evaluation.cycle.archive.filing.dating import meeting_told_of
from evaluation.cycle.archive.filing.finals import current_final, file_of, lines_of_facts
from evaluation.cycle.archive.filing.register import content_of
from evaluation.cycle.archive.filing.use import holder_of_paper
from evaluation.cycle.archive.forms.archive import NUMBER, IssueForm, LetterForm, UnsignedForm, WithdrawalForm
from evaluation.cycle.archive.letters.issuing import (
    UPWARD,
    dispatch_sheet,
    letter_of,
    other_issuer,
    proposed_number,
    replaced_by,
    sheet_name,
    stale_record,
)
from evaluation.cycle.archive.letters.outgoing import SHEET, WITHOUT_PLAN, find_letter, given_out_entry
from evaluation.cycle.archive.models import KeptCopy, Letter, LetterNumber, Paper, UpwardReport
from evaluation.cycle.archive.papers.addressee import addressee_of
from evaluation.cycle.archive.readers import check_issuing
from evaluation.cycle.archive.style.templating import render_own
from evaluation.cycle.archive.tables import LetterNumbersTable
from evaluation.cycle.archive.transitions import ISSUE, OUT, PREPARE, REPORT, TAKE_TEMPLATE, WITHDRAW
from evaluation.cycle.archive.views.papers import plan_of, readable_copies
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.registry import Entry
from evaluation.cycle.plan.parties import upward_addressee, upward_parties
from evaluation.cycle.result.raised.doubts import doubts_about_unread


class Draft(NamedTuple):
    """A paper that is or becomes a letter. `code`: that of its plan, or one of `WITHOUT_PLAN`."""

    code: str
    plan: Plan | None
    entry: Entry
    letter: Letter
    has_facts: bool  # False for an issued letter whose subject the records no longer give

    @property
    def form(self) -> Form:
        return KINDS[self.entry.kind].form

    @property
    def lacks_addressee(self) -> bool:
        """A final version names its own."""
        if self.plan is None or self.entry.kind not in UPWARD or addressee_of(self.plan):
            return False
        return current_final(self.letter.congress, self.plan, self.entry.key) is None

    def words(self) -> list[object]:
        """What would be issued now: the final version, else the lines of the facts."""
        final = current_final(self.letter.congress, self.plan, self.entry.key)
        return [final.pk] if final else [*lines_of_facts(self.entry)]

    def _changed_by_signing(self) -> dict[str, list[str]]:
        """Return the paragraphs that only the draft has, and only a letter signed today: it names no past deadline."""
        if self.letter.number or self.entry.kind not in ("feedback_letter", "cover_letter", "rectify_notice"):
            return {}
        facts = self.entry.facts()
        signed = facts.as_signed_on(timezone.localdate())
        if signed == facts:
            return {}
        before, after = (lines_of_draft(render_paper(paper)) for paper in (facts, signed))
        return {
            "only_drafted": [line for line in before if line not in after],
            "only_issued": [line for line in after if line not in before],
        }

    def page(self) -> dict[str, object]:
        final = current_final(self.letter.congress, self.plan, self.entry.key)
        page = {**self._asdict(), "words": self.words, "withdrawal": WithdrawalForm(), "final": final}
        page["sheet_key"] = SHEET + self.entry.key
        page["upward"] = None
        if self.plan and self.entry.kind in UPWARD and not final:
            sent = UpwardReport.objects.filter(plan=self.plan).first()
            page["upward"] = parties = upward_parties(self.plan, sent.addressee if sent else addressee_of(self.plan))
            page["by_rules"] = not sent and parties.addressee == upward_addressee(self.plan)
        page["replaced"] = replaced_by(self.letter)
        if self.entry.kind in UPWARD and self.letter.number:
            page["stale"] = stale_record(UpwardReport.objects.filter(plan=self.plan).first())
        return page | (warnings_of(final, self.entry, self.letter) if final else self._changed_by_signing())


def _draft(request: MemberRequest, code: str, key: str, transition: Transition[Congress]) -> Draft:
    """What is known of the letter, else what is usual in this office; 404 for a paper that is none."""
    by, today = request.membership, timezone.localdate()
    plan = None if code in WITHOUT_PLAN else holder_of_paper(plan_of(by, code), key)
    code = plan.code if plan else code
    transition.check(by, by.congress)
    present, stored = find_letter(by.congress, plan, key), letter_of(by.congress, plan, key)
    entry = present or (given_out_entry(by.congress, plan, key) if stored and stored.number else None)
    if entry is None or (plan and plan.state not in OUT):
        raise Http404
    check_issuing(by, plan, entry)
    usual = {"drafted_by": by.user.name, "drafted_on": today, "printed_on": today}
    usual["copied_to"] = "" if KINDS[entry.kind].form == Form.ANNOUNCEMENT else by.congress.copied_to
    begun = stored or Letter(congress=by.congress, plan=plan, key=key, **usual)
    if not begun.pk and (replaced := replaced_by(begun)):  # whoever got the first letter must get its correction
        begun.copied_to = replaced.copied_to
    return Draft(code, plan, entry, begun, has_facts=present is not None)


def _outdated_copies(draft: Draft) -> list[KeptCopy]:
    """Return the copy of this letter that was sent or made final, if the facts now say something else."""
    if draft.plan:
        return outdated_among(draft.plan, afresh=True, key=draft.entry.key, is_sent=True)
    sent = draft.letter.congress.copies_kept.filter(key=draft.entry.key, is_sent=True, is_replaced=False)
    compare_copies(sent)
    return list(sent.exclude(outdated_digest=""))


def _keep_addressee(draft: Draft, addressee: object, by: Membership) -> None:
    """It is asked once: from now on it stands in the office's settings."""
    if addressee and draft.plan:
        draft.plan.congress.higher_body = set_office(
            congress=by.congress, higher_body=str(addressee), by=by
        ).higher_body


@require_http_methods(["GET", "POST"])
def letter(request: MemberRequest, code: str, key: str) -> HttpResponse:
    """The way of one letter; what is known of it is saved until it is issued."""
    draft = _draft(request, code, key, PREPARE)
    if request.method != "POST":
        year = timezone.localdate().year
        congress = request.membership.congress
        issuer = "" if draft.letter.number else other_issuer(congress, draft.entry.facts())
        proposed, number = proposed_number(congress, year, draft.form, issuer)
        known = {"code": proposed, "number": number, "year": year}
        known |= {name: request.GET[name] for name in NUMBER if name in request.GET}
        form = None
        if not draft.letter.number:
            unsaved = (
                {} if draft.letter.pk else {name: getattr(draft.letter, name) for name in ("drafted_on", "printed_on")}
            )
            initial = {name: merging.proposed(value) for name, value in (known | unsaved).items()}
            form = IssueForm(instance=draft.letter, initial=initial, asks=draft.lacks_addressee, form=draft.form)
            vars(form)["_words"] = decides_on(forms.Form(), draft.entry.title, *draft.words())
            remember(request, form)
        outdated = readable_copies(request.membership, _outdated_copies(draft))
        return render(request, "archive/letter.html", {**draft.page(), "form": form, "outdated": outdated})

    def save(*, by: Membership, **cleaned: str | date | None) -> None:
        sheet = {name: cleaned[name] for name in LetterForm.Meta.fields}
        _keep_addressee(draft, cleaned.get("addressee"), by)
        issue_letter_actions.prepare_letter(congress=by.congress, plan=draft.plan, key=key, sheet=sheet, by=by)

    form = UnsignedForm(request.POST, instance=draft.letter, asks=draft.lacks_addressee, form=draft.form)
    form.met_on = meeting_told_of(draft.plan, draft.entry)
    # a number is taken only when the letter is issued; until then what was typed for it travels in the address
    typed = urlencode({name: request.POST[name] for name in NUMBER if request.POST.get(name)})
    page = "final_version" if "upload" in request.POST else "letter"
    again = redirect(f"{reverse(page, args=[code, key])}{'?' if typed else ''}{typed}")
    return answer(
        request, save, form, template="archive/letter.html", facts=draft.page, message=_("Saved."), then=again
    )


@require_POST
def issue_letter(request: MemberRequest, code: str, key: str) -> HttpResponse:
    draft = _draft(request, code, key, ISSUE)

    def issue(*, by: Membership, code: str, year: int, number: int, between: str, **sheet: str | date | None) -> None:
        _keep_addressee(draft, sheet.pop("addressee", ""), by)
        issue_letter_actions.issue_letter(
            congress=by.congress,
            plan=draft.plan,
            key=key,
            code=code,
            year=year,
            number=number,
            between=between,
            sheet=sheet,
            by=by,
        )

    message = _("Letter issued. Future downloads will be the filed copy.")
    form = IssueForm(request.POST, instance=draft.letter, asks=draft.lacks_addressee, form=draft.form)
    form.met_on = meeting_told_of(draft.plan, draft.entry)
    is_to_send = key == "upward" and draft.plan is not None and REPORT.may(request.membership, draft.plan)
    has_final = current_final(draft.letter.congress, draft.plan, key) is not None  # its page warns of a missing number
    if draft.entry.kind == "feedback_letter" and draft.entry.assessment and not has_final:
        form.omissions = doubts_about_unread([draft.entry.assessment])
    then = (
        redirect("report_upward", draft.code) if is_to_send and not has_final else redirect("letter", draft.code, key)
    )
    return answer(request, issue, form, template="archive/letter.html", facts=draft.page, message=message, then=then)


@require_POST
def withdraw_letter(request: MemberRequest, code: str, key: str) -> HttpResponse:
    draft = _draft(request, code, key, WITHDRAW)

    def withdraw(*, by: Membership, reason: str) -> None:
        issue_letter_actions.withdraw_letter(congress=by.congress, plan=draft.plan, key=key, reason=reason, by=by)

    return _answer(request, withdraw, WithdrawalForm(request.POST), draft, _("Letter withdrawn."))


def _answer(
    request: MemberRequest, do: Callable[..., None], form: LetterForm | WithdrawalForm, draft: Draft, message: str
) -> HttpResponse:
    again = redirect("letter", draft.code, draft.entry.key) if draft.has_facts else redirect("letters")
    return answer(request, do, form, template="archive/letter.html", facts=draft.page, message=message, then=again)


@require_safe
def letter_sheet(request: MemberRequest, code: str, key: str) -> HttpResponse:
    """发文稿纸 as a Word file, to be signed by hand on the way; of an issued letter the one that was kept."""
    draft = _draft(request, code, key, PREPARE)
    congress = request.membership.congress
    if signed := current_final(congress, draft.plan, SHEET + key):
        name, data = file_of(signed)
        return download(data, name, media_type(name))
    if draft.letter.number:
        sheets = Paper.objects.filter(kind="dispatch_sheet", made_by__congress=congress)
        sheet = sheets.filter(file_name=sheet_name(draft.letter.number)).last()
        if sheet:
            return send_word(content_of(sheet), sheet.file_name)
    made = dispatch_sheet(congress, draft.entry.facts(), draft.letter)
    return send_word(render_own(congress, made), f"发文稿纸（{made.subject}）.docx")


@require_safe
def letters(request: MemberRequest) -> HttpResponse:
    """The register of document numbers (发文登记簿)."""
    congress = request.membership.congress
    TAKE_TEMPLATE.check(request.membership, congress)
    taken = LetterNumber.objects.filter(congress=congress).select_related("letter__plan", "letter__paper")
    return render_list(request, LetterNumbersTable(taken), "archive/letters.html")
