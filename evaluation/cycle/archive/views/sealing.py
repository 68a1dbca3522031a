"""Actions on the archive of a year: making papers, sealing, correcting, reporting upward, destroying."""

from functools import partial
from typing import Any

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods, require_POST

from documents.forms.answering import posted
from documents.rollback import atomic_with_files
from evaluation.base.core.pages.action_page import ActionPage
from evaluation.base.core.undoing.reversals import page_by_code
from evaluation.base.core.views import answer, check_form
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.archive.actions import destroying, supplements
from evaluation.cycle.archive.actions import seal_bundle as seal_bundle_actions
from evaluation.cycle.archive.actions.wording import choose_addressee
from evaluation.cycle.archive.comparing.outdated import outdated_among
from evaluation.cycle.archive.comparing.uploads import checks_of, doubtful_finals
from evaluation.cycle.archive.filing.finals import current_final
from evaluation.cycle.archive.forms.archive import CorrectionForm, DestructionForm, SealForm
from evaluation.cycle.archive.forms.upward import AddresseeForm, UpwardEntryForm, may_be_another_paper
from evaluation.cycle.archive.hooks import (
    HAS_STALE_FIGURES,
)
from evaluation.cycle.archive.letters.issuing import letter_of, stale_record
from evaluation.cycle.archive.models import UpwardReport
from evaluation.cycle.archive.papers.addressee import addressee_of
from evaluation.cycle.archive.papers.joined import meetings_apart, unsealed_meetings
from evaluation.cycle.archive.queries import bundles_visible_to
from evaluation.cycle.archive.transitions import ASK_TO_SEAL, CORRECT, CORRECT_REPORT, DESTROY, REPORT
from evaluation.cycle.archive.unfinished import unfinished, without_letter, without_report
from evaluation.cycle.archive.views.papers import readable_copies
from evaluation.cycle.archive.views.reading import archive_facts, plan_of
from evaluation.cycle.opinion.queries import read_by
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.rectification.queries import visible_to
from evaluation.cycle.rectification.states import ItemState
from evaluation.cycle.rectification.todos import WORD
from evaluation.cycle.result.raised.gathering import count_waiting


@require_POST
def file_papers(request: MemberRequest, code: str) -> HttpResponse:
    seal_bundle_actions.ask_for_papers(plan=plan_of(request, code), by=request.membership)
    return redirect("archive", code)


@require_http_methods(["GET", "POST"])
def seal_bundle(request: MemberRequest, code: str) -> HttpResponse:
    """The last look before a year is sealed: what sealing does, and what it would cut off."""
    plan = plan_of(request, code)
    check_form(request, ASK_TO_SEAL, plan)
    left, outdated = unfinished(plan, reader=request.membership), outdated_among(plan, afresh=True)
    unanswered = any((copy.is_final or copy.is_sent) and not copy.is_accepted for copy in outdated)
    listed = {copy.key for copy in outdated}
    return answer(
        request,
        partial(seal_bundle_actions.ask_for_sealing, plan=plan),
        SealForm(posted(request), running=left.running, outdated=unanswered),
        template="archive/seal_bundle.html",
        facts=lambda: {
            "plan": plan,
            "left": left,
            "unsealed_meetings": unsealed_meetings(plan),
            "without_letter": [] if left.first else without_letter(plan),
            "without_report": [] if left.first else without_report(plan),
            "doubtful": [final for final in doubtful_finals(plan) if final.key not in listed or checks_of(final)],
            "outdated": readable_copies(request.membership, outdated),
        },
        message=_("The year is being sealed. This page shows the progress."),
        then=redirect("archive", code),
    )


@require_http_methods(["GET", "POST"])
def report_upward(request: MemberRequest, code: str) -> HttpResponse:
    """To whom, on which day and under which number the year was reported."""
    plan = plan_of(request, code)
    check_form(request, REPORT, plan)
    proposed = {"addressee": addressee_of(plan), "reported_on": timezone.localdate()}
    if (letter := letter_of(plan.congress, plan, "upward")) and letter.number:
        proposed |= {"document_number": str(letter.number), "reported_on": letter.printed_on or proposed["reported_on"]}
    stale = visible_to(request.membership).filter(assessment__plan=plan, is_stale=True)

    @atomic_with_files()
    def record(*, by: Membership, **typed: Any) -> None:
        paper = seal_bundle_actions.report_upward(plan=plan, by=by, **typed).paper
        if paper and paper.pending:
            supplements.file_supplement(plan=plan, papers=[paper], reason="封存后上报", by=by)

    return answer(
        request,
        record,
        UpwardEntryForm(posted(request), plan=plan, initial=proposed),
        template="archive/report_upward.html",
        facts={
            "plan": plan,
            "final": current_final(plan.congress, plan, "upward"),
            "doubted": may_be_another_paper(plan),
            "to_word": stale.exclude(state=ItemState.CARRIED_OVER).select_related("assessment__mandate__deputy"),
            "word_them": WORD.title,
            "unread": count_waiting(read_by(request.membership).filter(plan=plan), [plan.pk]),
            "apart": meetings_apart(plan),
            "has_stale_figures": HAS_STALE_FIGURES.answer(plan),
            "addressee": proposed["addressee"],
            "is_issued": "document_number" in proposed,
        },
        message=_("Report to the higher level recorded."),
        then=redirect("year_of" if plan.is_year and plan.state == PlanState.RUNNING else "archive", code),
        edits=False,
    )


address_upward = ActionPage(
    choose_addressee,
    lambda request, plan: AddresseeForm(posted(request), initial={"to": addressee_of(plan)}),
    row=plan_of,
    transition=REPORT,
    title=gettext_lazy("Change the addressee"),
    lead=lambda plan: plan.title,
    button=gettext_lazy("Save"),
    back=page_by_code("report_upward"),
    trail=gettext_lazy("Record report to higher level"),
    message=gettext_lazy("Saved."),
)


@require_http_methods(["GET", "POST"])
def correct_upward(request: MemberRequest, code: str) -> HttpResponse:
    plan = plan_of(request, code)
    CORRECT_REPORT.check(request.membership, plan)
    sent = UpwardReport.objects.get(plan=plan)
    initial = {name: getattr(sent, name) for name in UpwardEntryForm.Meta.fields}
    if corrects := "correct" in request.GET:
        initial |= {"refile": True, "reported_on": timezone.localdate}
    if (stale := stale_record(sent)) and stale.successor:
        day = stale.successor.printed_on or timezone.localdate
        initial |= {"document_number": str(stale.successor.number), "reported_on": day}
    return answer(
        request,
        partial(seal_bundle_actions.correct_upward, plan=plan),
        UpwardEntryForm(posted(request), plan=plan, initial=initial, sent=sent),
        template="archive/correct_upward.html",
        facts={"plan": plan, "corrects": corrects, "final": current_final(plan.congress, plan, "upward")},
        message=_("Correction recorded."),
        then=redirect("archive", code),
    )


@require_POST
def file_supplement(request: MemberRequest, code: str) -> HttpResponse:
    supplements.file_supplement(plan=plan_of(request, code), reason="封存后留存的文书", by=request.membership)
    messages.success(request, _("Supplement sealed. The original bundle is unchanged."))
    return redirect("archive", code)


@require_POST
def correct_bundle(request: MemberRequest, number: int) -> HttpResponse:
    bundle = get_object_or_404(bundles_visible_to(request.membership), pk=number)
    CORRECT.permit(request.membership, bundle)
    form = CorrectionForm(request.POST, auto_id="correct_%s")
    return answer(
        request,
        partial(seal_bundle_actions.correct_bundle, bundle=bundle),
        form,
        template="archive/archive.html",
        facts=lambda: archive_facts(request, bundle.plan, correction=form),
        message=_("Correction sealed. The original bundle is unchanged."),
        then=redirect("archive", bundle.plan.code),
    )


@require_POST
def destroy_material(request: MemberRequest, code: str) -> HttpResponse:
    plan = plan_of(request, code)
    DESTROY.permit(request.membership, plan)
    form = DestructionForm(request.POST, plan=plan, by=request.membership, auto_id="destroy_%s")
    return answer(
        request,
        partial(destroying.destroy_material, plan=plan),
        form,
        template="archive/archive.html",
        facts=lambda: archive_facts(request, plan, destruction=form),
        message=_("Destruction recorded."),
        then=redirect("archive", code),
    )
