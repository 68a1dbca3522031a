"""The page of a paper with typed sections: a box for each, beside the paper as it will be printed."""

from typing import NamedTuple

from django import forms
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from documents.facts import KINDS, Paper
from documents.finals import lines_of_draft
from documents.forms.answering import posted
from evaluation.base.core.views import answer, check_form
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.archive.catalogue import find, of_meeting, of_plan
from evaluation.cycle.archive.filing.sections import last_years_texts, typed_in
from evaluation.cycle.archive.filing.substance import meetings_heard
from evaluation.cycle.archive.forms.sections import SectionsForm
from evaluation.cycle.archive.letters.issuing import fixed_record
from evaluation.cycle.archive.readers import check_reading, check_replacing, is_about
from evaluation.cycle.archive.style.templating import render_own
from evaluation.cycle.archive.transitions import TYPE_SECTIONS
from evaluation.cycle.archive.views.papers import plan_of
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.registry import Entry


class SectionBox(NamedTuple):
    """`is_stale`: the draft has changed since the text was typed. `is_unprinted`: the paper lacks the text."""

    field: forms.BoundField
    draft: str
    is_typed: bool
    is_stale: bool
    is_unprinted: bool
    last_year: tuple[int, str] | None


def paper_to_write(by: Membership, code: str, key: str) -> tuple[Plan, Entry]:
    """A paper with sections that this person may read, or 404."""
    plan = plan_of(by, code)
    entry = find(plan, key)
    if entry is None or not entry.has_sections or not check_reading(by, plan, entry):
        raise Http404
    return plan, entry


@require_http_methods(["GET", "POST"])
def write_paper(request: MemberRequest, code: str, key: str) -> HttpResponse:
    plan, entry = paper_to_write(request.membership, code, key)
    check_form(request, TYPE_SECTIONS, plan)
    check_replacing(request.membership, plan, entry)
    paper = entry.facts()
    held = meetings_heard(plan) if paper.tells_substance else []
    meetings = [meeting for meeting in held if entry.meeting_code in {"", meeting.code}]
    asked = [meeting for meeting in meetings if meeting.code == request.GET.get("meeting")]
    meeting = next(iter(asked or meetings), None)
    form = SectionsForm(posted(request), plan=plan, key=key, paper=paper, meeting=meeting, by=request.membership)

    def page() -> dict[str, object]:
        tabs = {"meetings": meetings, "papers": _sharing(request.membership, plan, meeting, entry) if meeting else ()}
        return _page(plan, entry, paper, form) | tabs

    then = redirect(request.get_full_path())
    if "news" in request.POST:  # saved first; 307 hands the same POST on
        then = redirect("brief_as_news", code, key, preserve_request=True)
    template = "archive/write_paper.html"
    return answer(request, form.save, form, template=template, facts=page, message=_("Saved."), then=then)


def _sharing(by: Membership, plan: Plan, meeting: Meeting, shown: Entry) -> list[Entry]:
    """Return the papers that print this meeting's shared boxes, and that this person may write."""
    upward = [shown] if shown.key == "upward" else [entry for entry in of_plan(plan) if entry.key == "upward"]
    entries = [*of_meeting(meeting), *upward]
    return [entry for entry in entries if KINDS[entry.kind].facts.tells_substance and not is_about(by, plan, entry)]


def _page(plan: Plan, entry: Entry, paper: Paper, form: SectionsForm) -> dict[str, object]:
    printed = "".join("".join(lines_of_draft(render_own(plan.congress, paper))).split())
    stored, earlier = {row.section: row for row in typed_in(plan, entry)}, last_years_texts(plan, entry)
    boxes = []
    for section in paper.sections():
        row = stored.get(section.key)
        if row is None and section.repeats in form.shared:
            continue
        lines = ("".join(line.split()).rstrip("。") for line in (row.text if row else "").splitlines())
        boxes.append(
            SectionBox(
                form[section.key],
                section.draft,
                is_typed=row is not None,
                is_stale=row is not None and row.draft != section.draft,
                is_unprinted=any(line not in printed for line in lines),
                last_year=earlier.get(section.key),
            )
        )
    is_fixed = fixed_record(plan.congress, plan, entry) is not None
    return {"plan": plan, "entry": entry, "boxes": boxes, "is_fixed": is_fixed}
