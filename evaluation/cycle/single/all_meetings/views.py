"""The sheet of a year's meetings, and the pack for all of them."""

from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_safe

from documents.conversion.libreoffice import can_make_pdf
from evaluation.base.core.views import answer, check_form, only_who_may
from evaluation.base.core.wording import join_words
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.states import BEFORE, VotingBy
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import PlanState, SubjectKind
from evaluation.cycle.plan.transitions import ADD_ASSESSMENT, CREATE
from evaluation.cycle.single.all_meetings.sheet import MeetingsSheet
from evaluation.cycle.single.pack import pack_of
from evaluation.cycle.single.presenters import single_meetings
from evaluation.cycle.single.views import send_pack


def _year(request: MemberRequest, code: str) -> Plan:
    years = Plan.objects.years().filter(congress=request.membership.congress_id, subjects=SubjectKind.DEPUTY)
    return get_object_or_404(years.select_related("congress"), code=code)


def _to_come(request: MemberRequest, year: Plan) -> list[Meeting]:
    """Return the year's meetings that have a pack and have not begun, in the order of their days."""
    prepared = single_meetings(request.membership).filter(plan=year, plan__state=PlanState.RUNNING, state__in=BEFORE)
    return list(prepared.order_by("starts_at", "pk"))


@require_http_methods(["GET", "HEAD", "POST"])
@only_who_may(CREATE)
def meetings_sheet(request: MemberRequest, code: str) -> HttpResponse:
    """Show a row for each meeting that the year still needs, and the pack of those that it has."""
    year = _year(request, code)
    check_form(request, ADD_ASSESSMENT, year)
    sheet = MeetingsSheet(request, year)

    def facts() -> dict[str, object]:
        prepared = _to_come(request, year)
        papers = [paper for meeting in prepared for paper in pack_of(meeting)] if not sheet.rows else []
        return {
            "prepared": prepared,
            "apart": join_words(dict.fromkeys(paper.entry.title for paper in papers if paper.apart)),
            "has_slips": any(meeting.voting_by != VotingBy.PAPER for meeting in prepared),
            "has_pdf": can_make_pdf(),
        }

    then = redirect("meetings_sheet", code)
    template, message = "single/meetings_sheet.html", _("The meetings are set up.")
    return answer(request, sheet.save, sheet, template=template, facts=facts, message=message, then=then)


@require_safe
@only_who_may(CREATE)
def meetings_pack(request: MemberRequest, code: str) -> HttpResponse:
    """Send the packs of all the year's coming meetings in one file; `?as=pdf` through LibreOffice."""
    year = _year(request, code)
    name = f"{year.year}年各场{rules_of(year).meeting_name}"
    return send_pack(request, _to_come(request, year), name) or redirect("meetings_sheet", code)
