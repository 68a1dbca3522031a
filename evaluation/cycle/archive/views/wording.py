"""Views of the wording of papers: download a template, change it in Word, upload it."""

from typing import IO

from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from documents.downloads import WORD, download
from documents.facts import PAPERS
from documents.layout.word_file import restyled
from documents.papers import NAMES
from documents.templates import default_file
from documents.templates.guide import placeholders
from evaluation.base.core.papers import send_word
from evaluation.base.core.tables import render_list
from evaluation.base.core.views import answer
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.archive.actions import wording
from evaluation.cycle.archive.forms.archive import TemplateForm
from evaluation.cycle.archive.style.house_style import style_of
from evaluation.cycle.archive.style.previews import final_version_page, is_made_up, preview
from evaluation.cycle.archive.style.templating import (
    OF_REVIEWS_ONLY,
    checked_template,
    doubted_templates,
    own_template,
    own_templates,
)
from evaluation.cycle.archive.tables import TemplatesTable
from evaluation.cycle.archive.transitions import TAKE_TEMPLATE


def _check(request: MemberRequest, kind: str) -> None:
    """Raise NotAllowed for those who may not change the wording, Http404 for an unknown kind of paper."""
    TAKE_TEMPLATE.check(request.membership, request.membership.congress)
    if kind not in PAPERS:
        raise Http404


def _facts(request: MemberRequest, kind: str) -> dict[str, object]:
    return {
        "kind": kind,
        "name": NAMES[kind],
        "takes_template": kind not in OF_REVIEWS_ONLY,
        "own": own_template(request.membership.congress, kind),
        "placeholders": placeholders(kind),
        "doubted_templates": doubted_templates(request.membership.congress, [kind]),
        "final_version_page": final_version_page(request.membership.congress, kind),
    }


@require_safe
def list_templates(request: MemberRequest) -> HttpResponse:
    congress = request.membership.congress
    TAKE_TEMPLATE.check(request.membership, congress)
    own = own_templates(congress)
    rows = [{"kind": kind, "paper": NAMES[kind], "own": template} for kind, template in own.items()]
    standard = [(kind, name) for kind, name in NAMES.items() if kind not in own and kind not in OF_REVIEWS_ONLY]
    context = {"standard": standard, "doubted_templates": doubted_templates(congress, own)}
    return render_list(request, TemplatesTable(rows), "archive/list_templates.html", context, excel=False)


@require_safe
def template(request: MemberRequest, kind: str) -> HttpResponse:
    """What the paper can say, and the form to upload a changed template."""
    _check(request, kind)
    return render(request, "archive/template.html", {**_facts(request, kind), "form": TemplateForm()})


@require_safe
def download_template(request: MemberRequest, kind: str) -> HttpResponse:
    _check(request, kind)
    own = own_template(request.membership.congress, kind)
    standard = restyled(default_file(kind), style_of(request.membership.congress))
    data = bytes(own.file) if own and request.GET.get("which") != "standard" else standard
    return download(data, f"{NAMES[kind]}（模板）.docx", WORD)


@require_POST
def preview_template(request: MemberRequest, kind: str) -> HttpResponse:
    """The paper in the uploaded wording, as a Word file; nothing is kept."""
    _check(request, kind)
    mark = "示例数据预览" if is_made_up(request.membership.congress, kind) else "预览"

    def show(*, file: IO[bytes], by: Membership) -> bytes:
        return preview(by.congress, kind, file.read())

    return answer(
        request,
        show,
        TemplateForm(request.POST, request.FILES),
        template="archive/template.html",
        facts=lambda: _facts(request, kind),
        then=lambda word: send_word(word, f"{NAMES[kind]}（{mark}）.docx"),
    )


@require_POST
def take_template(request: MemberRequest, kind: str) -> HttpResponse:
    _check(request, kind)

    def take(*, file: IO[bytes], by: Membership) -> None:
        data = file.read()
        checked_template(by.congress, kind, data)  # the slow part, before the action locks anything
        wording.take_template(congress=by.congress, kind=kind, file_name=file.name, data=data, by=by)

    return answer(
        request,
        take,
        TemplateForm(request.POST, request.FILES),
        template="archive/template.html",
        facts=lambda: _facts(request, kind),
        message=_("This document will now use your wording."),
        then=redirect("template", kind),
    )


@require_POST
def give_up_template(request: MemberRequest, kind: str) -> HttpResponse:
    _check(request, kind)
    wording.give_up_template(congress=request.membership.congress, kind=kind, by=request.membership)
    messages.success(request, _("Standard wording restored."))
    return redirect("template", kind)
