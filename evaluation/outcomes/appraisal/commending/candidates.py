"""The deputies from whom the outstanding ones are chosen, ranked by their votes."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction

from django.utils.functional import cached_property

from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Mandate, Membership, Term
from evaluation.base.roster.seats.levels import one_each
from evaluation.base.roster.seats.reported import Report, reports_of
from evaluation.outcomes.appraisal.commending.queries import commendation_of
from evaluation.outcomes.appraisal.marks import Marks, scored_standing
from evaluation.outcomes.appraisal.models import Appraisal, DeputyAppraisal
from evaluation.outcomes.appraisal.queries import deputy_appraisals, has_left
from evaluation.outcomes.appraisal.working_out import follow_records
from evaluation.outcomes.points.ledger.posting import bring_up_to_date
from evaluation.outcomes.points.models import YearScore
from evaluation.outcomes.points.queries import counted_mandates, has_points
from evaluation.outcomes.points.wording import number


@dataclass(slots=True)
class Candidate:
    """One row. `rank` is by votes, and 0 for a deputy without any."""

    mandate: Mandate
    report: Report | None  # the year's last one with a result that the reader may see
    points: str
    appraised: DeputyAppraisal | None
    rank: int = 0

    @property
    def votes(self) -> str:
        outcome = self.report.outcome if self.report else None
        if outcome is None:
            return ""
        counts = join_words(f"{grade} {count}" for grade, count in outcome.votes)
        return " · ".join(filter(None, [outcome.grade, counts]))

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
    voters = sum(counts) + (report.outcome.abstained if report.outcome else 0)
    return tuple(Fraction(count, voters or 1) for count in counts)


def _ranked(candidates: Sequence[Candidate], marks: Marks) -> Iterator[Candidate]:
    """Yield those with a result, the best first. Equal votes share a rank, and a grade alone has none."""
    strengths = [(_strength(candidate.report, marks), candidate) for candidate in candidates if candidate.report]
    strengths.sort(key=lambda pair: pair[0], reverse=True)
    ranks: dict[tuple[Fraction, ...], int] = {}
    for place, (strength, candidate) in enumerate(strengths, 1):
        candidate.rank = ranks.setdefault(strength, place) if strength else 0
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
    def all(self) -> list[Candidate]:
        """Return one row for each deputy, in the order of the roster."""
        reports = reports_of(self.seats, self.reader, [self.year])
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

    @property
    def has_points(self) -> bool:
        return any(candidate.points for candidate in self.all)
