"""Views of final versions (上传定稿): upload one, see how it differs from the draft, download earlier ones."""

from collections.abc import Sequence
from typing import IO, NamedTuple

from django.forms import BaseForm
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.downloads import download
from documents.facts import KINDS
from documents.finals import media_type
from documents.forms.answering import posted
from evaluation.base.core.views import answer
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.archive.actions import final_versions
from evaluation.cycle.archive.bundles.of_record import KEPT_BESIDE
from evaluation.cycle.archive.comparing.uploads import CERTIFIED, warnings_of
from evaluation.cycle.archive.filing.finals import file_of, sealed_plan_of, versions_of
from evaluation.cycle.archive.filing.use import holder_of, holder_of_paper
from evaluation.cycle.archive.forms.archive import FinalVersionForm, WithdrawalForm
from evaluation.cycle.archive.letters.issuing import letter_of
from evaluation.cycle.archive.letters.outgoing import WITHOUT_PLAN, find_paper
from evaluation.cycle.archive.queries import is_sealed
from evaluation.cycle.archive.readers import check_replacing
from evaluation.cycle.archive.transitions import OUT, UPLOAD_FINAL
from evaluation.cycle.archive.views.papers import plan_of
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.registry import Entry

TEMPLATE = "archive/final_version.html"


class PaperPage(NamedTuple):
    """The paper that a request is about. `code`: that of its plan, or one of `WITHOUT_PLAN`."""

    congress: Congress
    code: str
    plan: Plan | None
    entry: Entry

    def context(self, **forms: BaseForm) -> dict[str, object]:
        congress, _code, plan, entry = self
        versions = list(versions_of(congress, plan, entry.key).select_related("uploaded_by__user").reverse())
        final = next((version for version in versions if not version.withdrawn_because), None)
        letter = letter_of(congress, plan, entry.key)
        sealed = bool(sealed_plan_of(congress, plan, entry.key))
        context = {
            **self._asdict(),
            "versions": versions,
            "final": final,
            "letter": letter,
            "sealed": sealed,
            "can_be_issued": KINDS[entry.kind].letter and (plan is None or plan.state in OUT),
            "kept_beside": entry.kind in KEPT_BESIDE,
            "certified": entry.kind in CERTIFIED,
            "form": FinalVersionForm(),
            "withdrawal": WithdrawalForm(),
            **forms,
        }
        if final is None:
            return context
        can_withdraw = not sealed and not final.files.filter(letter__isnull=False).exists()
        return context | warnings_of(final, entry, letter) | {"can_withdraw": can_withdraw}


def _page(request: MemberRequest, code: str, key: str) -> PaperPage:
    by = request.membership
    plan = None if code in WITHOUT_PLAN else holder_of_paper(plan_of(by, code), key)
    code = plan.code if plan else code
    UPLOAD_FINAL.check(by, by.congress)
    if plan and plan.rates_again and not plan.final_versions.filter(key=key).exists():
        of_review = find_paper(by.congress, holder_of(plan), key)
        if of_review and of_review.meeting_code:
            plan = holder_of(plan)
            code = plan.code
    entry = find_paper(by.congress, plan, key)
    if entry is None:
        raise Http404
    check_replacing(by, plan, entry)
    return PaperPage(by.congress, code, plan, entry)


@require_http_methods(["GET", "POST"])
def final_version(request: MemberRequest, code: str, key: str) -> HttpResponse:
    page = _page(request, code, key)

    def upload(*, uploads: Sequence[IO[bytes]], by: Membership) -> None:
        named = [(file.name, file.read()) for file in uploads]
        final_versions.upload_final(congress=by.congress, plan=page.plan, key=key, files=named, by=by)

    sealed = page.plan and is_sealed(page.plan)
    return answer(
        request,
        upload,
        FinalVersionForm(posted(request), request.FILES if request.method == "POST" else None),
        template=TEMPLATE,
        facts=page.context,
        message=_("Final version saved and sealed as a supplement.") if sealed else _("Final version saved."),
        then=redirect(request.get_full_path()),  # it may carry a letter's number that was typed
    )


@require_POST
def withdraw_final(request: MemberRequest, code: str, key: str) -> HttpResponse:
    page = _page(request, code, key)

    def withdraw(*, reason: str, by: Membership) -> None:
        final_versions.withdraw_final(congress=by.congress, plan=page.plan, key=key, reason=reason, by=by)

    return answer(
        request,
        withdraw,
        WithdrawalForm(request.POST),
        template=TEMPLATE,
        facts=page.context,
        name="withdrawal",
        message=_("Final version withdrawn."),
        then=redirect("final_version", code, key),
    )


@require_safe
def final_file(request: MemberRequest, code: str, key: str, number: int) -> HttpResponse:
    """One version, current or not, as it was uploaded."""
    page = _page(request, code, key)
    name, data = file_of(get_object_or_404(versions_of(page.congress, page.plan, key), number=number))
    return download(data, name, media_type(name))
