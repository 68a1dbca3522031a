"""Annual suggestion handling statistics as a page, spreadsheet or document."""

from django.http import HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from documents.downloads import download
from documents.tables import MEDIA_TYPE, Sheet, to_xlsx
from evaluation.base.core.lists.long_exports import leave_to_worker
from evaluation.base.core.papers import send_office_paper
from evaluation.base.core.tables import statistics_as_excel, wants_excel
from evaluation.base.core.views import only_for
from evaluation.base.roster.requests import MemberRequest
from evaluation.work.suggestion.figures.units import HEADINGS, sum_of, unit_figures
from evaluation.work.suggestion.figures.yearly import SECTIONS, Figures, Line, years_of
from evaluation.work.suggestion.papers.yearly_report import handling_report as paper_of
from evaluation.work.suggestion.queries import READERS


@require_safe
@only_for(*READERS)
def handling_report(request: MemberRequest) -> HttpResponse:
    """Show the statistics for `?year=2026`. Export with `?format=xlsx`, `?as=word` or `?as=pdf`."""
    by = request.membership
    years = years_of(by.congress)
    typed = request.GET.get("year", "")
    year = int(typed) if typed in map(str, years) else next(iter(years), timezone.localdate().year)
    if request.GET.get("as") in {"word", "pdf"}:
        return send_office_paper(request, by.congress, paper_of(by.congress, year), year)
    figures = Figures(by.congress, year)
    if wants_excel(request) and request.GET.get("table") == "units":
        units = unit_figures(figures)
        rows: list[list[str | int]] = [
            [unit.name, *(cell for _heading, cell in unit.cells)] for unit in (*units, sum_of(units, _("Total")))
        ]
        title = _("Suggestion handling in %(year)s") % {"year": year}
        sheet = Sheet(_("By handling unit"), [str(heading) for heading in HEADINGS], rows)
        return download(to_xlsx([sheet]), f"{title}.xlsx", MEDIA_TYPE)
    if wants_excel(request):
        title = _("Suggestion handling in %(year)s") % {"year": year}
        return leave_to_worker(request, title, figures.total) or statistics_as_excel(title, figures.blocks())
    show = request.GET["show"] if request.GET.get("show") in SECTIONS else "handling"
    blocks = figures.blocks(show)
    leading = [Line(_("Suggestions"), figures.total), *(line for block in blocks for line in block.lines if line.leads)]
    heads = [{"label": one.words, "value": f"{one.count}/{one.of}" if one.of else one.count} for one in leading]
    units = unit_figures(figures) if show == "units" else []
    facts: dict[str, object] = {"units": units and [*units, sum_of(units, _("Total"))], "unit_headings": HEADINGS}
    facts |= {"year": year, "years": years, "show": show, "sections": SECTIONS, "total": figures.total}
    return render(request, "suggestion/report.html", facts | {"blocks": blocks, "heads": heads})
