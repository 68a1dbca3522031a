from django.http import HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from evaluation.base.core.lists.long_exports import leave_to_worker
from evaluation.base.core.papers import send_office_paper
from evaluation.base.core.tables import statistics_as_excel, wants_excel
from evaluation.base.core.views import only_for
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.outcomes.figures.papers import annual_figures
from evaluation.outcomes.figures.statistics import CHAPTERS, YEARS, all_parts
from evaluation.work.suggestion.figures.yearly import Figures


@require_safe
@only_for(Role.ORGANISER, Role.PRESIDIUM)
def figures(request: MemberRequest) -> HttpResponse:
    """Show statistics for `?year=2026&about=stations`. Export with `?format=xlsx`, `?as=word` or `?as=pdf`."""
    by = request.membership
    this_year = timezone.localdate().year
    years = [this_year - ago for ago in range(YEARS)]
    typed = request.GET.get("year", "")
    year = int(typed) if typed in map(str, years) else this_year
    if request.GET.get("as") in {"word", "pdf"}:
        return send_office_paper(request, by.congress, annual_figures(by.congress, year), year)
    if wants_excel(request):
        title = _("Deputy work statistics for %(year)s") % {"year": year}
        later = leave_to_worker(request, title, Figures(by.congress, year).total)
        return later or statistics_as_excel(title, all_parts(by.congress, year))
    asked = request.GET.get("about")
    chapters = [chapter for chapter in CHAPTERS if chapter.key != "totals" or by.congress.subordinates.exists()]
    chapter = next((one for one in chapters if one.key == asked), CHAPTERS[0])
    facts = {"chapter": chapter, "chapters": chapters, "parts": list(chapter.count(by.congress, year))}
    return render(request, "figures/figures.html", {"year": year, "years": years, **facts})
