"""What came of a year so far: its results, what voters raised most, and what became of that.

It reads all the year's results and opinions, so the year's page loads it after its own rows.
"""

from dataclasses import dataclass

from django.db.models import Q
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from evaluation.base.core.wording import join_words
from evaluation.base.roster.states import Role
from evaluation.cycle.opinion.states import Nature
from evaluation.cycle.plan.queries import own_part
from evaluation.cycle.plan.relations import interested
from evaluation.cycle.plan.states import IN_FORCE
from evaluation.cycle.rectification.matters.queries import PublicMatters, counts_as_public, public_matters
from evaluation.cycle.rectification.overview import KNOW_OF_REFERRALS, Standing, standings_by
from evaluation.cycle.rectification.queries import lists_visible_to
from evaluation.cycle.rectification.states import MatterState
from evaluation.cycle.result.presenters.result import votes_sentence
from evaluation.cycle.result.queries import RECEIVING
from evaluation.cycle.result.raised.gathering import NO_SUBJECT, Raised, once_each, passed_on_in
from evaluation.cycle.result.raised.ranking import RankedTopic, rank_topics, with_topics_of_matters
from evaluation.cycle.result.raised_counts import number_in_all
from workflows.overview.year import Year
from workflows.overview.year_results import YearResults

MOST_TOPICS = 5
Figure = dict[str, object]


@dataclass(frozen=True, slots=True)
class TopicLine:
    """One of the topics raised most. `share` is the length of its bar in per cent, and `fate` what became of it."""

    topic: str
    nature: Nature
    count: int
    share: int
    fate: str
    url: str


class YearOutcome:
    """The outcome of a year of the reader's own congress, as far as that reader may know it."""

    def __init__(self, year: Year) -> None:
        self.year, self.plan, self.reader = year, year.plan, year.reader
        self.results = YearResults(year)
        self.sees_whole = self.reader.role in RECEIVING

    @cached_property
    def opinions(self) -> int:
        whole = () if own_part(self.reader) else [self.plan.pk]  # opinions about nobody are in no part
        return number_in_all(self.year.assessments, whole)

    @cached_property
    def _asking(self) -> list[Raised]:
        """Return the problems and public matters that were passed on."""
        return passed_on_in(self.plan, Q(is_problem=True) | Q(is_public=True)) if self.sees_whole else []

    @cached_property
    def matters(self) -> PublicMatters | None:
        return public_matters([self.plan.pk], self._asking) if any(map(counts_as_public, self._asking)) else None

    @cached_property
    def problems(self) -> Standing | None:
        """Return the deputies' own problems, once any has been raised and a deputy has been heard."""
        if "items" in self.year.stages_left_out or not (self.year.counts["graded"] or self.year.counts["listed"]):
            return None
        lists = lists_visible_to(self.reader).filter(pk__in=self.year.assessments)
        standing = standings_by(lists, "plan__year", with_referred=self.reader.role in KNOW_OF_REFERRALS)
        return next((row for row in standing.values() if row.counts.raised), None)

    @property
    def _rate(self) -> str:
        """Return the share of the best grade, as the charts and papers state it."""
        shown = self.results.unfolded
        is_plain = len(shown) > 1 and not any(result.standing_json for result in shown)
        return votes_sentence(shown) if is_plain and not self.results.has_folded else ""

    @property
    def figures(self) -> list[Figure]:
        """Return the year's own figures, with those of the outcome before its delays."""
        _deputies, reports, counted, *delays = self.year.figures
        if rate := self._rate:
            counted["aside"] = rate
        if poor := self.results.poor:
            note = ngettext("%d poor result", "%d poor results", len(poor)) % len(poor)
            counted |= {"note": note, "note_url": self.year.address_of("poor")}
        outcome = (self._opinions_figure(), counted, self._problems_figure(), self._matters_figure())
        return [reports, *filter(None, outcome), *(delay for delay in delays if delay["value"])]

    def _opinions_figure(self) -> Figure | None:
        if not self.opinions:
            return None
        figure: Figure = {"label": _("Voter opinions"), "value": self.opinions, "url": self._topics_url}
        if public := len(once_each(filter(counts_as_public, self._asking))):
            figure["aside"] = _("public matters: %d") % public
        return figure

    def _problems_figure(self) -> Figure | None:
        if self.problems is None:
            return None
        counts, asked = self.problems.counts, {"year": self.plan.year}
        figure: Figure = {
            "label": _("Problems resolved"),
            "value": f"{counts.solved}/{counts.raised}",
            "url": reverse("list_items", query={**asked, "show": "all"}),
        }
        if self.problems.overdue:
            overdue = reverse("list_items", query={**asked, "show": "overdue"})
            figure |= {"note": _("%d overdue") % self.problems.overdue, "note_url": overdue}
        return figure

    def _matters_figure(self) -> Figure | None:
        if self.matters is None:
            return None
        matters, has_sheet = self.matters.matters, self.reader.role == Role.ORGANISER and self.plan.state in IN_FORCE
        figure: Figure = {
            "label": _("Public matters done"),
            "value": f"{sum(matter.is_done for matter in matters)}/{len(matters)}" if matters else "—",
            "url": reverse("matters_sheet", args=[self.plan.code]) if has_sheet else "",
        }
        if loose := len(self.matters.loose):
            figure["aside"] = _("opinions still to assign: %d") % loose
        if late := sum(matter.is_late_on(self.year.today) for matter in matters):
            figure["note"] = _("%d overdue") % late
        return figure

    @cached_property
    def _disinterested(self) -> set[int]:
        """Return the deputies whose opinions count for this reader: nobody ranks those of their own meeting."""
        return set(self.plan.assessments.filter(~interested(self.reader)).values_list("pk", flat=True))

    @cached_property
    def _topics_url(self) -> str:
        may_open = self.reader.role == Role.ORGANISER and self._disinterested
        return reverse("ranked_topics", args=[self.plan.code]) if may_open else ""

    @cached_property
    def topics(self) -> list[TopicLine]:
        """Return the top of the ranking of topics, without praise and general opinions."""
        if not self._asking:
            return []
        readable = {NO_SUBJECT, *self._disinterested}
        entries = [raised for raised in self._asking if raised.assessment_id in readable]
        ranked = rank_topics(with_topics_of_matters(self.plan.pk, entries))
        asking = [line for line in ranked if line.topic and line.nature in {Nature.PROBLEM, Nature.PUBLIC}]
        return [self._line_of(line, asking[0].count) for line in asking[:MOST_TOPICS]]

    def _line_of(self, ranked: RankedTopic, most: int) -> TopicLine:
        query = {"topic": ranked.topic, "kind": ranked.nature}
        url = reverse("ranked_topics", args=[self.plan.code], query=query) if self._topics_url else ""
        share = 100 * ranked.count // most
        return TopicLine(ranked.topic, ranked.nature, ranked.count, share, self._fate_of(ranked), url)

    def _fate_of(self, ranked: RankedTopic) -> str:
        """Return the states of the matters that hold a public topic's opinions, with their units."""
        if self.matters is None or ranked.nature != Nature.PUBLIC:
            return ""
        matters = map(self.matters.matter_of, ranked.entries)
        fates = (
            f"{matter.row.unit} {matter.row.get_state_display()}".strip() if matter else str(MatterState.WORDED.label)
            for matter in matters
        )
        return join_words(dict.fromkeys(fates))
