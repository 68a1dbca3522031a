"""Builds the data for a year's charts: progress, topics of opinions, grades, coverage and rectification."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from typing import Any

from django.db.models import Count, F, Q, QuerySet, prefetch_related_objects
from django.utils.functional import cached_property
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from documents.grades import glossed
from documents.statements.problems import total_of
from evaluation.base.core.drawings import patterns_of
from evaluation.base.roster.states import Role
from evaluation.cycle.opinion import queries as opinions
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.presenters import topics_chart
from evaluation.cycle.opinion.states import OpinionState
from evaluation.cycle.plan.on_paper import has_reports_on_paper
from evaluation.cycle.plan.queries import counting_in
from evaluation.cycle.plan.selection.proposal import covered
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.steps import with_step
from evaluation.cycle.plan.subjects import subject_columns
from evaluation.cycle.rectification import overview
from evaluation.cycle.rectification import queries as rectification
from evaluation.cycle.result import queries as results
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.presenters.result import chart_of
from evaluation.cycle.result.raised_counts import each_opinion_once
from workflows.overview.year import OVER, Year

Chart = dict[str, Any]
MOST_BARS = 40  # with more deputies than this, the chart has a bar per group
YEARS = 3
MOST_IN_WORK = 3  # how many open problems the one-page summary names
REACHED = ("ink", "g0")


class YearCharts:
    """All charts of a year, limited to the data that one user may see."""

    def __init__(self, year: Year) -> None:
        self.year, self.plan, self.reader = year, year.plan, year.reader

    @cached_property
    def progress(self) -> Chart:
        """Return the chart of how many deputies have completed each stage."""
        counts = self.year.counts
        of, rated = counts["deputies"], counts["rated"]
        reached = [(self.year.accepted_label, counts["accepted"], of)]
        if Stage.OPINIONS in self.year.listed and Stage.OPINIONS not in self.plan.on_paper and self.year.inside:
            reached.append((_("Opinions gathered"), counts["collected"], of))
        reached += [(_("Evaluated"), counts["graded"], rated), (_("Notified of result"), counts["notified"], rated)]
        title = _("%(done)s of %(of)s deputies have completed evaluation") % {"done": counts["notified"], "of": rated}
        if counts["notified"] == rated:
            title = _("All %(of)s deputies have completed evaluation") % {"of": rated}
        if not counts["graded"] and not has_reports_on_paper(self.plan):
            title = _("%(done)s of %(of)s reports reviewed and accepted") % {"done": counts["accepted"], "of": of}
        return _reached(title, _("Stage"), reached)

    @property
    def opinions(self) -> QuerySet[Opinion]:
        return opinions.visible_to(self.reader, self.plan).filter(state=OpinionState.KEPT)

    @cached_property
    def topics(self) -> Chart:
        """Return the chart of the opinions' topics. It is empty for a deputy or a higher congress.

        An opinion without a topic counts under its tags.
        """
        counted = self.opinions.order_by().values_list("label", "tags").annotate(times=each_opinion_once())
        topics = (topic for label, tags, times in counted for topic in ([label] if label else tags) * times)
        return topics_chart(Counter(topics))

    @cached_property
    def results(self) -> list[Result]:
        """Return the results that the user may see, in the order of the agenda."""
        if not self.year.counts["graded"]:
            return []
        # Scores and ranks from a different kind of ballot cannot share the chart's axis.
        alike = Q(assessment__plan__in=counting_in(self.plan).values("pk"), standing_json__isnull=True)
        shown_here = Q(assessment__plan=self.plan) | (alike if self.year.rules.is_plain_vote else Q())
        seen = results.visible_to(self.reader).filter(shown_here).select_related(None)
        seen = seen.select_related("assessment__group", "assessment__mandate__deputy")
        shown = "grade", "standing_json", "base", "returned", "abstained", "invalid", "invalid_rows", "tally"
        seen = seen.only(*shown, "assessment__plan", "assessment__group__name", *subject_columns("assessment__"))
        seen = results.noting_own(seen, self.reader, shown_here)
        ordered = list(
            seen.order_by(
                F("assessment__plan__part_of").asc(nulls_first=True), "assessment__group__order", "assessment__order"
            )
        )
        prefetch_related_objects(ordered if len(ordered) <= MOST_BARS else ordered[:1], "grades")
        return ordered

    @cached_property
    def left_out(self) -> str:
        """Return the note for charts that omit the user's own result, or "" if nothing is omitted."""
        return results.left_out_note(self.results)

    def _noted(self, chart: Chart | None) -> Chart | None:
        if not (chart and self.left_out):
            return chart
        return chart | {"note": f"{self.left_out} {chart.get('note', '')}".strip()}

    @cached_property
    def grades(self) -> Chart | None:
        """Return the chart of each deputy's votes or, if there are many deputies, of each group's grades."""
        if len(self.results) <= MOST_BARS:
            for result in self.results:  # saves queries: the chart's title reads each plan's rules
                if result.assessment.plan_id == self.plan.pk:
                    result.assessment.plan = self.plan
            return self._noted(chart_of(self.results))
        by_group: dict[str, Counter[str]] = defaultdict(Counter)
        for result in self.results:
            group = result.assessment.group
            by_group[group.name if group else self.plan.congress.name][result.grade] += 1
        return self._noted(self._graded(by_group, _("Group")))

    @cached_property
    def years(self) -> Chart | None:
        """Return the chart of grades over the last three years, or None if fewer than two years have grades."""
        seen = results.visible_to(self.reader).exclude(grade="").filter(assessment__repeats=None)
        years = (self.plan.year - YEARS + 1, self.plan.year)
        seen = seen.filter(assessment__plan__congress=self.plan.congress_id, assessment__plan__year__range=years)
        counted: dict[str, Counter[str]] = defaultdict(Counter)
        grouped = seen.order_by("assessment__plan__year").values_list("assessment__plan__year", "grade")
        for year, grade, number in grouped.annotate(n=Count("pk")):
            counted[str(year)][grade] += number
        return self._noted(self._graded(counted, _("Year"))) if len(counted) > 1 else None

    def _graded(self, counted: dict[str, Counter[str]], head: str) -> Chart | None:
        """Return a chart of how many deputies in each row got each grade, or None if there are no grades."""
        scale = list(dict.fromkeys([*self.year.rules.scale, *(grade for given in counted.values() for grade in given)]))
        looks = dict(zip(scale, patterns_of(len(scale)), strict=True))
        series = [grade for grade in scale if grade and any(grade in given for given in counted.values())]
        if not series:
            return None  # the plan gives no grades
        best = [(name, given[series[0]]) for name, given in counted.items()]
        title = _("“%(grade)s”: %(counts)s") % {
            "grade": glossed(series[0]),
            "counts": pgettext("between counts", ", ").join(f"{name} {number}" for name, number in best),
        }
        if len(best) > 3:  # noqa: PLR2004 - a title that nobody reads to its end
            title = _("Deputies graded “%(grade)s”: %(count)s") % {
                "count": sum(n for _name, n in best),
                "grade": glossed(series[0]),
            }
        rows = [(name, [given[grade] for grade in series]) for name, given in counted.items()]
        patterns = [looks[grade] for grade in series]
        return {
            "title": title,
            "head": head,
            "series": [glossed(grade) for grade in series],
            "patterns": patterns,
            "rows": rows,
        }

    @cached_property
    def coverage(self) -> Chart:
        """Return the chart of how many deputies of each group have reported in this term."""
        group = self.reader.group_id if self.reader.role == Role.GROUP_LEADER else None
        groups = covered(self.plan, group) if self.year.inside else []
        done, of = sum(done for _name, done, _of in groups), sum(of for _name, _done, of in groups)
        title = _("%(done)s of %(of)s deputies have reported this term") % {"done": done, "of": of}
        if done == of:
            title = _("All %(of)s deputies have reported this term") % {"of": of}
        return _reached(title, _("Group"), [(name or self.plan.congress.name, done, of) for name, done, of in groups])

    @cached_property
    def rectification(self) -> Chart:
        """Return the chart of the problems raised, with a bar for each group. It is empty without rectification."""
        lists = rectification.lists_visible_to(self.reader).filter(with_step(Stage.RECTIFICATION), plan=self.plan)
        rows = overview.of_groups(self.reader, lists, self.plan.congress.name)
        counts, chart = total_of(row.counts for row in rows), overview.chart_of(rows, _("Group"))
        over, of = counts.solved, counts.solved + counts.still_open
        if counts.raised != of + counts.ended:
            return chart
        title = _("All problems resolved (%(of)s)") % {"of": of}
        if not over:
            title = _("All problems are being addressed (%(of)s)") % {"of": of}
        elif over < of:
            title = _("%(open)s of %(of)s problems still open") % {"of": of, "open": of - over}
        if counts.ended:
            template = _("Problems signed off: %(over)s, still open: %(open)s, discontinued: %(ended)s")
            title = template % {"over": over, "open": of - over, "ended": counts.ended}
        return chart | {"title": title}

    @property
    def solved(self) -> tuple[int, int]:
        """Return the number of problems solved and the number of all problems."""
        rows = [numbers for _name, numbers in self.rectification["rows"]]
        return sum(numbers[0] for numbers in rows), sum(map(sum, rows))

    @property
    def in_work(self) -> list[str]:
        """Return the texts of the most urgent problems that are still open."""
        open_items = rectification.visible_to(self.reader).filter(assessment__plan=self.plan).exclude(state__in=OVER)
        return [
            item.problem
            for item in open_items.filter(is_proposal=False).order_by(F("due_on").asc(nulls_last=True), "pk")[
                :MOST_IN_WORK
            ]
        ]

    def __iter__(self) -> Iterator[tuple[str, Chart]]:
        """Yield (name, chart) for each chart that has data."""
        names = ("progress", "grades", "topics", "rectification", "coverage", "years")
        drawn = ((name, getattr(self, name)) for name in names)
        return ((name, chart) for name, chart in drawn if chart and chart["rows"])


def _reached(title: str, head: str, rows: Iterable[tuple[str, int, int]]) -> Chart:
    """Return a progress chart from rows of (label, completed, total)."""
    series = [_("Completed"), _("Not completed")]
    parts = [(label, [done, of - done]) for label, done, of in rows]
    return {"title": title, "head": head, "series": series, "patterns": REACHED, "whole": True, "rows": parts}
