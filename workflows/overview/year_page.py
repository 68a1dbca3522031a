"""Draws a year's summary for the higher level on one A4 page, with four key figures and the year's charts."""

from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from documents.grades import glossed
from documents.pictures.chart import ROW, TEXT, TITLE, draw_chart, height_of
from documents.pictures.drawing import GOLD, LINE, PAGE, RED, SOFT, Drawing, width_of
from documents.pictures.patterns import defs
from documents.pictures.tally import MOST, draw_tally
from evaluation.base.roster.office import organiser_of, staff_office_of
from evaluation.cycle.archive.papers.year_results import ballots_in_all
from evaluation.cycle.plan.queries import own_part
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.raised_counts import number_in_all
from workflows.overview.year_charts import YearCharts

LEFT, RIGHT = 17, 193
COLUMN, GAP = 83, 10  # mm
TOP, BOTTOM = 103, 278
FIGURES = 4
Figure = tuple[str, int, str]  # label, number, unit


class YearPage:
    """The one-page summary of a year, limited to the data that one user may see."""

    def __init__(self, charts: YearCharts) -> None:
        self.charts, self.year, self.plan = charts, charts.year, charts.plan

    @property
    def title(self) -> str:
        """Return the headline: how many deputies reported, and how many got the best grade."""
        results = self.charts.results
        if not results:
            return str(self.charts.progress["title"])
        if self.charts.left_out:  # with the user's own result omitted, a count would be wrong or reveal it
            return _("%(of)s deputies reported and were evaluated") % {"of": self.year.counts["graded"]}
        # A result by scores has no counts of grades.
        best = next((count.grade for count in results[0].grades.all()), self.year.rules.scale[0])
        given = sum(result.grade == best for result in results)
        if not given:
            return _("%(of)s deputies reported and were evaluated") % {"of": len(results)}
        template = _("%(of)s deputies reported, %(count)s graded “%(grade)s”")
        return template % {"of": len(results), "count": given, "grade": glossed(best)}

    @property
    def figures(self) -> list[Figure]:
        """Return four key figures. If a preferred figure is zero, a fallback takes its place."""
        counts = self.year.counts
        whole = () if own_part(self.year.reader) else [self.year.plan.pk]  # opinions about nobody are in no part
        opinions = number_in_all(self.year.assessments, whole) if self.year.inside else 0
        rated = list(Result.objects.filter(assessment__in=self.year.assessments))
        voted = ballots_in_all(rated)["present"]
        is_one_vote = any(result.present == voted for result in rated)
        people = pgettext("counted", "people") if is_one_vote else pgettext("counted", "attendances")
        deputies, reports = pgettext("counted", "deputies"), pgettext("counted", "reports")
        preferred = [
            (_("Deputies reporting"), counts["deputies"], deputies),
            (_("Voter opinions"), opinions, pgettext("counted", "opinions")),
            (_("Took part in the vote"), voted, people),
            (_("Problems resolved"), self.charts.solved[0], pgettext("counted", "problems")),
        ]
        more = [(_("Reports accepted"), counts["accepted"], reports), (_("Evaluated"), counts["graded"], deputies)]
        return [*(figure for figure in preferred if figure[1]), *more][:FIGURES]

    def svg(self) -> str:
        page = Drawing(*PAGE)
        self._head(page)
        self._figures(page)
        self._charts(page)
        self._foot(page)
        return page.svg(self.title, defs("p", 3))

    def _head(self, page: Drawing) -> None:
        middle, room = (LEFT + RIGHT) / 2, RIGHT - LEFT
        page.letterhead(organiser_of(self.plan.congress), middle, 26, 10, room)
        page.line(LEFT, 32, RIGHT, RED, 0.8)
        size = min(10, room / width_of(self.title))
        page.text(middle, 48, self.title, size, bold=True, song=True, anchor="middle")
        today = date_format(timezone.localdate(), "DATE_FORMAT")
        under = _("Duty reports and evaluation %(year)s, as of %(day)s") % {"year": self.plan.year, "day": today}
        page.text(middle, 56.5, under, 4.4, anchor="middle", colour=SOFT)

    def _figures(self, page: Drawing) -> None:
        page.line(LEFT, 64, RIGHT, GOLD)
        page.line(LEFT, 92, RIGHT, GOLD)
        wide = (RIGHT - LEFT) / FIGURES
        for index, (name, number, counted) in enumerate(self.figures):
            middle = LEFT + wide * (index + 0.5)
            page.text(middle, 72.5, name, 4.4, anchor="middle", colour=SOFT)
            page.counted(middle, 87, str(number), 14, counted, 4.4)
            if index:
                page.rect(LEFT + wide * index, 67, 0.25, 22, LINE)

    def _charts(self, page: Drawing) -> None:
        """Draw the chart of grades or progress on the left, and as many of the others as fit on the right."""
        drawn = dict(self.charts)
        first = drawn.pop("grades", None) or drawn["progress"]
        drawn.pop("progress", None)
        room = BOTTOM - TOP - height_of(first, COLUMN, row=0)
        draw_chart(page, first, LEFT, TOP, COLUMN, min(ROW, room / max(len(first["rows"]), 1)))
        x, y = LEFT + COLUMN + GAP, float(TOP)
        for name, chart in drawn.items():
            if name == "rectification" and self.charts.solved[1] <= MOST:
                y = self._problems(page, x, y)
            elif y + height_of(chart, COLUMN) < BOTTOM:
                y = draw_chart(page, chart, x, y, COLUMN)

    def _problems(self, page: Drawing, x: float, y: float) -> float:
        """Draw a tally mark for each problem, pale if it is still open, and name open ones. Return the next free y."""
        y = page.paragraph(x, y, str(self.charts.rectification["title"]), TITLE, COLUMN, bold=True)
        y = draw_tally(page, *self.charts.solved, x, y - TEXT * 0.8, COLUMN)
        if names := [name.rstrip("。.") for name in self.charts.in_work]:
            text = _("In progress: %(problems)s") % {"problems": pgettext("between problems", ";").join(names)}
            y = page.paragraph(x, y + TEXT * 1.6, text, TEXT, COLUMN, most=3)
        return y + TITLE * 1.6

    def _foot(self, page: Drawing) -> None:
        congress = self.plan.congress
        page.line(LEFT, 282, RIGHT)
        page.text(LEFT, 288, f"{staff_office_of(congress)} {congress.contact}".strip(), 4, colour=SOFT)
        page.text(RIGHT, 288, congress.phone, 4, anchor="end", colour=SOFT)
