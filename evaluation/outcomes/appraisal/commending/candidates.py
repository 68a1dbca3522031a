"""The deputies from whom the outstanding ones are chosen, ranked by their votes."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from fractions import Fraction

from django.utils.formats import date_format
from django.utils.functional import cached_property
from django.utils.translation import gettext

from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Mandate, Membership, Term
from evaluation.base.roster.seats.levels import one_each
from evaluation.base.roster.seats.reported import Report, reports_of
from evaluation.cycle.plan.selection.poor_reports import poor_among
from evaluation.outcomes.appraisal.commending.queries import commendation_of
from evaluation.outcomes.appraisal.marks import Marks, scored_standing
from evaluation.outcomes.appraisal.models import Appraisal, DeputyAppraisal
from evaluation.outcomes.appraisal.queries import deputy_appraisals, has_left
from evaluation.outcomes.appraisal.working_out import follow_records
from evaluation.outcomes.points.ledger.posting import bring_up_to_date
from evaluation.outcomes.points.models import YearScore
from evaluation.outcomes.points.queries import counted_mandates, has_points
from evaluation.outcomes.points.wording import number
from voting.count.rules import percent


@dataclass(slots=True)
class Candidate:
    """One row. `rank` is by votes, and 0 for a deputy without any."""

    mandate: Mandate
    report: Report | None  # the year's last one with a result that the reader may see
    points: str
    appraised: DeputyAppraisal | None
    has_reported: bool
    is_poor: bool
    rank: int = 0
    rate: str = ""  # the share of the best grade

    @property
    def votes(self) -> str:
        outcome = self.report.outcome if self.report else None
        if outcome is None:
            return ""
        others = ((gettext("abstentions"), outcome.abstained), (gettext("invalid rows"), outcome.invalid))
        counts = [f"{grade} {count}" for grade, count in (*outcome.votes, *(pair for pair in others if pair[1]))]
        return " · ".join(filter(None, [outcome.grade, join_words(counts)]))

    @property
    def appraisal(self) -> str:
        row = self.appraised
        if row is None:
            return ""
        total = "" if row.total is None else number(row.total)
        return " · ".join(filter(None, [total, row.band, row.get_honour_display()]))

    @property
    def has_left(self) -> bool:
        return self.mandate.ended_on is not None and has_left(self.mandate)


def _strength(report: Report, marks: Marks) -> tuple[Fraction, ...]:
    """Return what reports are ranked by: a score, or else the share of the best grade, then of the next."""
    if scored_standing(report):
        return (Fraction(marks.of(report) or 0) / 100,)
    counts = [count for _grade, count in marks.votes(report)]
    base = report.outcome.rate_base if report.outcome else 0
    return tuple(Fraction(count, base or 1) for count in counts)


def _ranked(candidates: Sequence[Candidate], marks: Marks) -> Iterator[Candidate]:
    """Yield those with a result, the best first. Equal votes share a rank, and a grade alone has none."""
    strengths = [(_strength(candidate.report, marks), candidate) for candidate in candidates if candidate.report]
    strengths.sort(key=lambda pair: pair[0], reverse=True)
    ranks: dict[tuple[Fraction, ...], int] = {}
    for place, (strength, candidate) in enumerate(strengths, 1):
        candidate.rank = ranks.setdefault(strength, place) if strength else 0
        if len(strength) > 1:
            candidate.rate = f"{percent(strength[0].numerator, strength[0].denominator)}%"
        yield candidate


class Candidates:
    """The deputies of one term in one year, as this reader may see them."""

    def __init__(self, reader: Membership, year: int, term: Term | None) -> None:
        self.reader, self.congress, self.year, self.term = reader, reader.congress, year, term
        self.commendation = commendation_of(reader.congress_id, year, term.pk if term else None)
        self.appraisal = Appraisal.objects.filter(congress=self.congress, year=year, term=term).first()
        self.seats = counted_mandates(self.congress, year, term)
        if self.appraisal:
            follow_records(self.appraisal)

    @cached_property
    def reports(self) -> list[Report]:
        return reports_of(self.seats, self.reader, [self.year])

    @cached_property
    def all(self) -> list[Candidate]:
        """Return one row for each deputy, in the order of the roster."""
        reports = self.reports
        poor = {each.report.deputy_id for each in poor_among(self.congress.pk, reports)}
        reported = {report.deputy_id for report in reports}
        latest = {report.deputy_id: report for report in reports if report.is_rated and report.outcome}
        rows = deputy_appraisals(self.appraisal) if self.appraisal else DeputyAppraisal.objects.none()
        appraised = {row.mandate.deputy_id: row for row in rows}
        points = self._points()
        mandates = one_each(self.seats).select_related("deputy", "term").order_by("group__order", "pk")
        return [
            Candidate(
                mandate,
                report=latest.get(mandate.deputy_id),
                points=number(points[mandate.deputy_id]) if mandate.deputy_id in points else "",
                appraised=appraised.get(mandate.deputy_id),
                has_reported=mandate.deputy_id in reported,
                is_poor=mandate.deputy_id in poor,
            )
            for mandate in mandates
        ]

    def _points(self) -> dict[int, Decimal]:
        """Return them by deputy ID. A deputy of two levels has the greater."""
        bring_up_to_date(self.congress, self.year)
        scores = YearScore.objects.filter(has_points(self.congress.pk, [self.year]), year=self.year)
        return dict(scores.filter(mandate__in=self.seats).order_by("points").values_list("mandate__deputy", "points"))

    @cached_property
    def ticked(self) -> set[int]:
        """Return the IDs of the mandates on the saved list, or else of those that the appraisal proposes."""
        if self.commendation:
            deputies = set(self.commendation.mandates.values_list("deputy", flat=True))
        elif self.appraisal and (self.appraisal.scheme.quota or self.appraisal.scheme.bands):
            best = deputy_appraisals(self.appraisal, "best")
            deputies = {row.mandate.deputy_id for row in best if not has_left(row.mandate)}
            deputies -= {candidate.mandate.deputy_id for candidate in self.all if candidate.is_poor}
        else:
            deputies = set()
        return {candidate.mandate.pk for candidate in self.all if candidate.mandate.deputy_id in deputies}

    @cached_property
    def shown(self) -> list[Candidate]:
        """Return those who reported, by their votes. After them come those who are ticked or tie for the quota."""
        unheard = (candidate for candidate in self.all if not candidate.report)
        return [*_ranked(self.all, Marks(self.congress.pk, self.year)), *filter(self._is_in_question, unheard)]

    def _is_in_question(self, candidate: Candidate) -> bool:
        return candidate.mandate.pk in self.ticked or bool(candidate.appraised and candidate.appraised.honour)

    @property
    def others(self) -> list[Candidate]:
        shown = {candidate.mandate.pk for candidate in self.shown}
        return [candidate for candidate in self.all if candidate.mandate.pk not in shown]

    def doubts(self, chosen: Collection[str], day: date | None) -> Iterator[str]:
        """Yield what is unlikely about choosing the mandates with these IDs on this day."""
        candidates = [candidate for candidate in self.all if str(candidate.mandate.pk) in chosen]
        for candidate in candidates:
            if candidate.is_poor:
                yield gettext("%(name)s had a poor result this year.") % {"name": candidate.mandate.distinct_name}
        silent = [candidate.mandate.distinct_name for candidate in candidates if not candidate.has_reported]
        if silent and self.reports:
            yield gettext("These deputies did not report this year: %(names)s.") % {"names": join_words(silent)}
        voted = max((each.report.day for each in candidates if each.report and each.report.day), default=None)
        if day and voted and day < voted:
            yield gettext("The choice is dated before the vote of %(day)s.") % {"day": date_format(voted)}

    @property
    def has_points(self) -> bool:
        return any(candidate.points for candidate in self.all)
