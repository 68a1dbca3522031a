"""The list of a plan's papers, with one of them drawn beside it."""

from collections.abc import Iterable
from itertools import groupby
from typing import Any, NamedTuple

from django.db.models import Q
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, render
from django.utils.translation import pgettext
from django.views.decorators.http import require_safe

from documents.conversion.libreoffice import can_make_pdf
from documents.facts import KINDS
from evaluation.base.core.tables import render_list
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.catalogue import deputies_of, of_deputy, of_meeting, of_plan
from evaluation.cycle.archive.comparing.outdated import outdated_among
from evaluation.cycle.archive.comparing.uploads import is_doubtful
from evaluation.cycle.archive.filing.downloads import ONLY_DOWNLOADED
from evaluation.cycle.archive.filing.finals import current_finals
from evaluation.cycle.archive.filing.use import EXTRAS, GIVEN_BY_HAND, holder_of
from evaluation.cycle.archive.letters.issuing import original_report
from evaluation.cycle.archive.models import OF_A_FINAL, FinalVersion, KeptCopy, Kit, Letter, LetterNumber
from evaluation.cycle.archive.queries import last_job
from evaluation.cycle.archive.readers import is_evaluated_in, may_read
from evaluation.cycle.archive.style.templating import doubted_templates
from evaluation.cycle.archive.tables import DeputiesTable
from evaluation.cycle.archive.transitions import MAKE_KIT, OUT, PREPARE, UPLOAD_FINAL
from evaluation.cycle.archive.views.papers import plan_of, readable_copies
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.registry import Entry
from evaluation.cycle.plan.schemes.of_record import own_scheme
from evaluation.cycle.plan.states import PlanState


class Badge(NamedTuple):
    """How a paper stands, and the CSS class of that state."""

    words: str
    mark: str = ""


class PaperRow(NamedTuple):
    """One paper on the list. `number`: that of the issued letter; `can_be_issued`: by this person.

    `doubtful`: its final version has a warning, or the facts have changed since it was uploaded.
    """

    paper: Entry
    number: LetterNumber | None
    can_be_issued: bool
    final: FinalVersion | None
    doubtful: bool
    is_original: bool  # the office's own scheme, or the deputy's own file
    is_given_out: bool
    replaces_another: bool  # an earlier copy of it was given out

    @property
    def is_folded(self) -> bool:
        """Return whether neither a step nor the count needs the paper, and the office has not made it its own."""
        return self.paper.kind in EXTRAS and not (self.number or self.final)

    @property
    def can_be_given_out(self) -> bool:
        return self.paper.kind in GIVEN_BY_HAND and not (self.is_given_out or self.final or self.is_original)

    @property
    def standing(self) -> Badge:
        if self.is_given_out and self.replaces_another:
            return Badge(pgettext("a document", "Corrected"), "wait")
        if self.is_given_out:
            return Badge(pgettext("a document", "Given out"), "done")
        if self.final:
            return Badge(pgettext("a document", "Final version"), "done")
        return Badge(pgettext("a document", "Original") if self.is_original else pgettext("a document", "Draft"))


@require_safe
def list_papers(request: MemberRequest, code: str) -> HttpResponse:
    """List the papers of the year as a whole, of a deputy (`?about=`) or of a meeting (`?meeting=`).

    `?paper=` names the one that is drawn. Without it, that is the first. A search or an order lists the deputies.
    """
    by = request.membership
    plan = plan_of(by, code)
    meetings = MAKE_KIT.open_to(by).filter(plan=plan)
    if about := request.GET.get("about"):
        assessment = get_object_or_404(deputies_of(plan), code=about)
        facts = _facts(request, plan, [entry for entry in of_deputy(assessment) if may_read(by, plan, entry)])
        facts |= _copies(by, plan, assessment=assessment)
        return render(request, "archive/list_papers.html", {**facts, "title": assessment.subject.name})
    if meeting_code := request.GET.get("meeting"):
        meeting = get_object_or_404(meetings, code=meeting_code)
        kit = {"meeting": meeting, "kit": Kit.objects.filter(meeting=meeting).last(), "job": last_job(meeting)}
        facts = _facts(request, plan, of_meeting(meeting)) | _copies(by, holder_of(plan), meeting_code=meeting.code)
        return render(request, "archive/list_papers.html", {**facts, **kit, "title": meeting.title})
    if request.GET.keys() & {"q", "page", "sort"}:
        return _list_deputies(request, plan)
    facts = _facts(request, plan, [entry for entry in of_plan(plan) if may_read(by, plan, entry)])
    facts |= {"is_withheld": by.role == Role.ORGANISER and is_evaluated_in(by, plan)}
    facts |= {"meetings": meetings, **_copies(by, plan, of_the_year=True, assessment=None)}
    return render(request, "archive/list_papers.html", facts)


def _list_deputies(request: MemberRequest, plan: Plan) -> HttpResponse:
    by, deputies = request.membership, deputies_of(plan)
    if by.role == Role.GROUP_LEADER:
        deputies = deputies.filter(group=by.group).exclude(mandate__deputy_id=by.deputy_id or 0)
    table = DeputiesTable(deputies, exclude=() if plan.is_about_deputies else ("group",))
    return render_list(request, table, "archive/papers_by_deputy.html", {"plan": plan}, excel=False)


def paper_rows(by: Membership, plan: Plan, entries: Iterable[Entry]) -> list[PaperRow]:
    """Return a row for each of these papers, in the order of the plan's steps."""
    entries = sorted(entries, key=lambda entry: entry.folder.value)
    issued = Letter.objects.filter(plan=plan, number__isnull=False, withdrawn_because="").select_related("number")
    numbers, finals = {letter.key: letter.number for letter in issued}, current_finals(plan)
    held = Q(plan=plan) | Q(plan=holder_of(plan), key__contains="-")
    copies = KeptCopy.objects.filter(held, is_sent=True, key__in=[entry.key for entry in entries])
    sent = set(copies.values_list("key", "is_replaced"))
    issues = PREPARE.role_may(by) and plan.state in OUT
    rows = []
    for entry in entries:
        final = finals.get(entry.key)
        is_own_scheme = entry.kind == "implementation_plan" and own_scheme(plan) is not None
        rows.append(
            PaperRow(
                entry,
                number=numbers.get(entry.key),
                can_be_issued=issues and KINDS[entry.kind].letter,
                final=final,
                doubtful=bool(final and is_doubtful(final, entry)),
                is_original=is_own_scheme or original_report(entry) is not None,
                is_given_out=(entry.key, False) in sent,
                replaces_another=(entry.key, True) in sent,
            )
        )
    return rows


def _facts(request: MemberRequest, plan: Plan, entries: Iterable[Entry]) -> dict[str, object]:
    by = request.membership
    rows = paper_rows(by, plan, entries)
    leading, extras = [row for row in rows if not row.is_folded], [row for row in rows if row.is_folded]
    by_folder = groupby(leading, key=lambda row: row.paper.folder)
    asked = [row for row in rows if row.paper.key == request.GET.get("paper")]
    uploads = UPLOAD_FINAL.role_may(by) and plan.state != PlanState.CANCELLED
    return {
        "plan": plan,
        "folders": [(folder.name_for(plan.subjects).partition("-")[2], list(inside)) for folder, inside in by_folder],
        "extras": extras,
        "shown": next(iter(asked or leading or extras), None),
        "pdf": can_make_pdf(),
        "uploads": uploads,
        "writes": PREPARE.role_may(by) and plan.state in OUT,
        "doubted_templates": doubted_templates(plan.congress, {row.paper.kind for row in rows}) if uploads else [],
    }


def _copies(by: Membership, plan: Plan, *, of_the_year: bool = False, **about: Any) -> dict[str, object]:
    """Return the kept copies and the last downloads of the papers on one page, and which copies are outdated.

    `of_the_year`: the page lists no paper of a meeting, but names those that are outdated.
    """
    kept = plan.copies_kept.filter(Q(is_replaced=False) | ONLY_DOWNLOADED, **about).select_related(
        "paper", "assessment"
    )
    kept = kept.annotate(is_listed=Q(is_form=False) & ~OF_A_FINAL, is_download=ONLY_DOWNLOADED).defer("lines")
    outdated = outdated_among(plan, **about) if kept else []
    latest = {copy.key: copy for copy in kept if copy.is_listed and not (of_the_year and copy.meeting_code)}
    return {
        "copies": readable_copies(by, (copy for copy in latest.values() if not copy.is_download)),
        "downloads": readable_copies(by, (copy for copy in latest.values() if copy.is_download)),
        "outdated": readable_copies(by, outdated),
    }
