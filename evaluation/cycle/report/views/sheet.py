"""The sheet of all reports of a plan, and the blank forms beside it."""

from dataclasses import replace

from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from documents.layout.joining import join_papers
from documents.papers import render, title_of
from evaluation.base.core.papers import send_word
from evaluation.base.core.transitions import allowed
from evaluation.base.core.views import answer
from evaluation.base.core.wording import join_words
from evaluation.base.roster.office import signature_of
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.facts import about
from evaluation.cycle.plan.queries import plans_opened_by
from evaluation.cycle.plan.states import Participation
from evaluation.cycle.report.forms import BatchForm
from evaluation.cycle.report.outline import numbered
from evaluation.cycle.report.papers import duty_report
from evaluation.cycle.report.queries import visible_to
from evaluation.cycle.report.sheet.forms import ReportSheet
from evaluation.cycle.report.transitions import TAKE_FILES


def _plan_of(request: MemberRequest, code: str) -> Plan:
    """For the office, and for its group leaders, who may be named as reviewers."""
    by = request.membership
    plan = get_object_or_404(plans_opened_by(by), code=code)
    if not (by.role == Role.GROUP_LEADER and by.congress_id == plan.congress_id):
        TAKE_FILES.permit(by, plan)
    return plan


@never_cache
@require_http_methods(["GET", "POST"])
def report_sheet(request: MemberRequest, code: str) -> HttpResponse:
    plan = _plan_of(request, code)
    sheet = ReportSheet(request, plan)

    def saved(count: int) -> HttpResponse:
        messages.success(request, _("Reports saved: %(count)s") % {"count": count})
        if unused := sheet.unused_files:
            messages.warning(request, _("These files were not used: %(files)s") % {"files": join_words(unused)})
        return redirect("year_of", code)

    def facts() -> dict[str, object]:
        is_wanted = any(entry.may_record or entry.may_add_original for entry in sheet.entries.values())
        takes_files = is_wanted and allowed(request.membership, TAKE_FILES, plan)
        return {"upload": BatchForm() if takes_files else None, "dropped": sheet.dropped}

    return answer(request, sheet.save, sheet, template="report/sheet.html", facts=facts, then=saved)


@require_safe
def blank_reports(request: MemberRequest, code: str) -> HttpResponse:
    """One Word file with each deputy's name and the plan's headings, to be filled in."""
    plan = _plan_of(request, code)
    reports = visible_to(request.membership).filter(
        assessment__plan=plan, assessment__participation=Participation.ACTIVE
    )
    ordered = list(reports.order_by("assessment__order", "pk"))
    if not ordered:
        raise Http404
    items = [item.text for item in plan.content_items.all()]
    text = "\n".join(f"{numbered(item, items)}\n〔{item}〕" for item in items) or "〔正文〕"
    blank = replace(duty_report(ordered[0]), text=text, made_on=None, words=0)
    papers = [render(replace(blank, **about(report.assessment))) for report in ordered]
    title = title_of(papers[0])
    joined = join_papers([(paper, 1) for paper in papers], title=title, issuer=signature_of(plan.congress))
    return send_word(joined, f"{title}（空白，{len(papers)}份）.docx")
