"""Presenters for the appraisal's pages."""

from collections.abc import Iterator
from datetime import date
from decimal import Decimal

from django.db.models import Count, Q, QuerySet, Sum
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.functional import cached_property
from django.utils.translation import gettext as _

from evaluation.base.core.recording import recordings_of
from evaluation.base.core.rounding import figure_text
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.seats.levels import held_with
from evaluation.base.roster.seats.terms import terms_in
from evaluation.cycle.result.models import Result
from evaluation.outcomes.appraisal import disclosure
from evaluation.outcomes.appraisal.marks import Marks, counted_reports
from evaluation.outcomes.appraisal.models import Appraisal, AppraisalObjection, DeputyAppraisal, Reopening
from evaluation.outcomes.appraisal.queries import (
    absent_sources,
    awaiting_decision,
    has_left,
    left_without_score,
    result_in_words,
)
from evaluation.outcomes.appraisal.rules import (
    CONVERTED,
    HUNDRED,
    NOT_APPRAISED,
    RECORDS,
    RESULT,
    VETOED,
    WITHOUT_VOTES,
    shares_of,
)
from evaluation.outcomes.appraisal.schemes import true_note
from evaluation.outcomes.appraisal.wording import conversion_in_words
from evaluation.outcomes.points.models import Entry, YearScore
from evaluation.outcomes.points.wording import number
from evaluation.work.duty.models import Record
from evaluation.work.duty.states import UNDECIDED

MOST_NAMED = 5
MOST_CHANGES = 30


def title_of(appraisal: Appraisal, *, with_term: bool | None = None) -> str:
    """The term is named in a year that had two."""
    if with_term is None:
        with_term = len(terms_in(appraisal.congress_id, appraisal.year)) > 1
    if with_term and appraisal.term:
        return _("%(year)s appraisal, term %(number)s") % {"year": appraisal.year, "number": appraisal.term.in_words}
    return _("%(year)s appraisal") % {"year": appraisal.year}


def _result(total: Decimal | None, band: str | None) -> list[str]:
    return ["" if total is None else number(total), band or ""]


def _before_and_after(changes: list[tuple[DeputyAppraisal, list[str], list[str]]]) -> str:
    """Name those whose result differs, first those where more than the figure does."""
    changed = sorted((each for each in changes if each[1] != each[2]), key=lambda each: each[1][1:] == each[2][1:])
    return _named(changed)


def _named(changes: list[tuple[DeputyAppraisal, list[str], list[str]]]) -> str:
    names = [
        _("%(name)s (%(before)s → %(now)s)")
        % {
            "name": row.mandate.distinct_name,
            "before": " ".join(filter(None, before)) or "—",
            "now": " ".join(filter(None, now)) or "—",
        }
        for row, before, now in changes[:MOST_CHANGES]
    ]
    return join_words(names) + "…" * (len(changes) > MOST_CHANGES)


def _conversion(row: DeputyAppraisal) -> tuple[DeputyAppraisal, list[str], list[str]]:
    return row, [number(Decimal(row.scores[CONVERTED]["earned"]))], [figure_text(Decimal(row.scores[RECORDS]))]


class AppraisalPage:
    """`show` is “best”, “talk”, “exempt” or empty for everyone; see `queries.deputy_appraisals`."""

    def __init__(self, appraisal: Appraisal, show: str = "") -> None:
        self.appraisal, self.scheme, self.show = appraisal, appraisal.scheme, show

    @cached_property
    def title(self) -> str:
        return title_of(self.appraisal)

    @property
    def sources(self) -> list[tuple[str, str]]:
        """Each source with its weight as a percentage."""
        return shares_of(self.scheme.sources)

    @property
    def when_to_talk(self) -> str:
        poor = join_words(f"“{band.title}”" for band in self.scheme.bands if band.talk)
        if self.scheme.poor_years == 1:
            rule = _("A formal talk is due after a year in %(bands)s.")
        else:
            rule = _("A formal talk is due after %(years)s years in a row, within a term, in %(bands)s.")
        return rule % {"years": self.scheme.poor_years, "bands": poor} if poor else ""

    @property
    def who_is_proposed(self) -> str:
        scheme = self.scheme
        if not scheme.quota:
            return _(
                "Everybody in the highest band who had no poor result. "
                "For a fixed number or share, set a quota in the appraisal rules."
            )
        places = scheme.places(self.appraisal.deputy_appraisals.exclude(band=NOT_APPRAISED).count())
        rule = (
            _("The best %(places)s by points.") if scheme.quota_by == "points" else _("The best %(places)s by total.")
        )
        return rule % {"places": places} + _(
            " Those who have left, had a poor result or year, or need a talk take no place."
        )

    @cached_property
    def undecided(self) -> str:
        """The names of those whose case awaits the office's decision."""
        names = [row.mandate.distinct_name for row in awaiting_decision(self.appraisal)[: MOST_NAMED + 1]]
        return join_words(names[:MOST_NAMED]) + "…" * (len(names) > MOST_NAMED)

    @property
    def note(self) -> str:
        return true_note(self.scheme)

    @property
    def converts_points(self) -> bool:
        return self.scheme.by_service and self.scheme.weighs(RECORDS)

    @cached_property
    def absent(self) -> str:
        """Return a sentence on the sources from which nobody has a score, if there are any."""
        titles = join_words(source.title for source in absent_sources(self.appraisal))
        words = _("Nobody has a score for %(sources)s, so the other parts make up the whole score.")
        return words % {"sources": titles} if titles else ""

    @cached_property
    def scale(self) -> str:
        """Return how votes become a mark, if the appraisal has any."""
        if not self.scheme.weighs(RESULT):
            return ""
        marked = self.appraisal.deputy_appraisals.filter(scores__has_key=RESULT, averaged=False, unreported="")
        seats = Mandate.objects.filter(deputy__in=marked.order_by("pk").values("mandate__deputy")[:1])
        reports = counted_reports(self.appraisal.year, seats)
        return next((self.marks.scale_in_words(report) for report in reports if self.marks.of(report) is not None), "")

    @cached_property
    def marks(self) -> Marks:
        return Marks(self.appraisal.congress_id, self.appraisal.year)

    @cached_property
    def changed_since(self) -> str:
        """The deputies whose points are no longer those of the final appraisal."""
        appraisal = self.appraisal
        if appraisal.finalised_at is None or not self.scheme.weighs(RECORDS):
            return ""
        mandates = appraisal.deputy_appraisals.values("mandate")
        later = Entry.objects.filter(mandate__in=mandates, year=appraisal.year, posted_at__gt=appraisal.finalised_at)
        sums = later.values("mandate").annotate(change=Sum("points")).exclude(change=0)
        changed = Mandate.objects.filter(pk__in=sums.values("mandate")).select_related("deputy")
        names = [mandate.distinct_name for mandate in changed[: MOST_NAMED + 1]]
        return join_words(names[:MOST_NAMED]) + "…" * (len(names) > MOST_NAMED)

    @cached_property
    def figures(self) -> list[dict[str, object]]:
        """The number of deputies in each band, and the number who need a formal talk."""
        rows = list(self.appraisal.deputy_appraisals.order_by().values_list("band", "talk").annotate(Count("pk")))
        apart = [title for title in (VETOED, NOT_APPRAISED) if any(band == title for band, _talk, _count in rows)]
        bands = [
            {"label": title, "value": sum(count for band, _talk, count in rows if band == title)}
            for title in (*(band.title for band in self.scheme.bands), *apart)
        ]
        talks = sum(count for _band, talk, count in rows if talk)
        return [*bands, {"label": _("Formal talk needed"), "value": talks, "late": talks > 0}]

    @cached_property
    def objections(self) -> QuerySet[AppraisalObjection]:
        return self.appraisal.objections.filter(reply="").select_related("mandate__deputy")

    @cached_property
    def left_without_score(self) -> list[DeputyAppraisal]:
        return left_without_score(self.appraisal)

    @cached_property
    def reopenings(self) -> QuerySet[Reopening]:
        return self.appraisal.reopenings.defer("results").select_related("made_by__user")

    @cached_property
    def average_tells(self) -> bool:
        """Whether so few private results are in the average that it says how one of them did."""
        return bool(disclosure.revealed_mandates(self.appraisal))

    @property
    def awaits_choice(self) -> bool:
        return disclosure.awaits_choice(self.appraisal)

    @property
    def beyond_scale(self) -> int:
        """How many deputies' points are cut off at 100 because nobody has said what counts as 100."""
        if self.scheme.is_points_alone or self.scheme.full_points or not self.scheme.weighs(RECORDS):
            return 0
        mandates = self.appraisal.deputy_appraisals.values("mandate")
        return YearScore.objects.filter(year=self.appraisal.year, mandate__in=mandates, points__gt=HUNDRED).count()

    @property
    def _changed_since_check(self) -> str:
        """Each with the result then and now, new bands first. Nothing is known of a check from an earlier release."""
        rows = self.appraisal.deputy_appraisals.select_related("mandate__deputy")
        if not rows.exclude(checked_band=None).exists():
            return ""
        return _before_and_after(
            [(row, _result(row.checked_total, row.checked_band), _result(row.total, row.band)) for row in rows]
        )

    def _changed_since_final(self) -> Iterator[str]:
        """Compare with the result that was last final. A reopening of an earlier release kept no honours."""
        reopening = self.appraisal.reopenings.exclude(finalised_at=None).last()
        if reopening is None or reopening.finalised_at is None:
            return
        kept = max(map(len, reopening.results.values()), default=None)
        rows = self.appraisal.deputy_appraisals.select_related("mandate__deputy")
        results = [(row, reopening.results.get(str(row.mandate_id), []), result_in_words(row)[:kept]) for row in rows]
        if names := _before_and_after(results):
            day = date_format(timezone.localdate(reopening.finalised_at))
            yield _("Changed since the result of %(day)s: %(names)s.") % {"day": day, "names": names}

    @property
    def cautions(self) -> Iterator[str]:
        """What the office should know before it finalises. None of it forbids that."""
        appraisal, year = self.appraisal, self.appraisal.year
        mandates, term = appraisal.deputy_appraisals.values("mandate"), appraisal.term
        yield from self._changed_since_final()
        if self.absent:
            yield self.absent
        if timezone.localdate() <= min(date(year, 12, 31), (term and term.ended_on) or date.max):
            yield _("The year is not over. What deputies do from now on will not be in this appraisal.")
        in_part = Q(mandate__ended_on__isnull=False) | Q(scores__has_key=CONVERTED)
        rows = appraisal.deputy_appraisals.filter(in_part, exempt="").select_related("mandate__deputy", "mandate__term")
        if converted := [row for row in rows if CONVERTED in row.scores]:
            yield _("Points were converted to a whole year by days of service: %(names)s.") % {
                "names": _named([_conversion(row) for row in converted])
            }
        if left := [row.mandate.distinct_name for row in rows if row.mandate.ended_on and has_left(row.mandate)]:
            yield _("These are deputies no more, and are appraised unless you exempt them: %(names)s.") % {
                "names": join_words(left)
            }
        if appraisal.check_until is None:
            yield _("Deputies have not been asked to check their scores.")
        elif changed := self._changed_since_check:
            yield _("Changed since deputies were asked to check: %(names)s.") % {"names": changed}
        if waiting := Record.objects.filter(mandate__in=mandates, day__year=year, state__in=UNDECIDED).count():
            yield _("Duty records that are still waiting for a check, and do not count: %(count)s.") % {
                "count": waiting
            }
        untold = Result.objects.filter(assessment__plan__year=year, assessment__mandate__in=mandates, notified_at=None)
        untold = untold.filter(assessment__repeats=None)
        if self.scheme.weighs(RESULT) and (count := untold.count()):
            yield _("Evaluation results that deputies have not been told, and do not count: %(count)s.") % {
                "count": count
            }


class RowPage:
    """One deputy's appraisal, with how it came about."""

    def __init__(self, row: DeputyAppraisal, reader: Membership) -> None:
        self.row, self.appraisal, self.scheme = row, row.appraisal, row.appraisal.scheme
        self.reader = reader
        self.whole = AppraisalPage(row.appraisal)

    @property
    def figures(self) -> list[dict[str, object]]:
        total = None if self.row.total is None else number(self.row.total)
        figures = ((_("Total score"), total), (_("Band"), self.row.band), (_("Rank"), self.row.rank))
        return [{"label": label, "value": value} for label, value in figures if value]

    @property
    def awaits_exemption(self) -> bool:
        return self.row.total is None and self.row in self.whole.left_without_score

    @property
    def conversion(self) -> str:
        return conversion_in_words(self.row.scores)

    @property
    def marks(self) -> list[str]:
        """Return how the deputy's votes became the mark, unless they have been corrected since it was final."""
        seats = Mandate.objects.filter(held_with(self.row.mandate, "pk"))
        marks = self.whole.marks
        reports = counted_reports(self.appraisal.year, seats, self.reader)
        marked = [(report, mark) for report in reports if (mark := marks.of(report)) is not None]
        mean = sum((mark for _report, mark in marked), Decimal(0)) / len(marked) if marked else None
        if mean != Decimal(self.row.scores.get(RESULT, -1)):
            return []
        sums = (marks.sum_in_words(report) for report, _mark in marked)
        return [marks.scale_in_words(marked[0][0]), *filter(None, sums)]

    @property
    def has_no_votes(self) -> bool:
        return WITHOUT_VOTES in self.row.scores

    @property
    def has_no_result(self) -> bool:
        lacks_mark = self.scheme.weighs(RESULT) and RESULT not in self.row.scores
        return lacks_mark and self.row.total is not None and not self.has_no_votes

    @property
    def scores(self) -> list[tuple[str, str]]:
        return list(self._scores())

    def _scores(self) -> Iterator[tuple[str, str]]:
        for source, (_title, share) in zip(self.scheme.sources, self.whole.sources, strict=True):
            score = self.row.scores.get(source.key)
            words = "—" if score is None else figure_text(Decimal(score))
            if source.key == RESULT and self.row.averaged:
                words = _("%(score)s, the average of those who reported") % {
                    "score": "—" if self.whole.average_tells else words
                }
            elif score is not None and (scaled := self.scheme.out_of_hundred(source.key, Decimal(score))) != Decimal(
                score
            ):
                words = _("%(score)s, which counts as %(scaled)s") % {
                    "score": words,
                    "scaled": figure_text(scaled),
                }
            yield f"{source.title} {share}", words

    @cached_property
    def objections(self) -> QuerySet[AppraisalObjection]:
        return self.appraisal.objections.filter(mandate=self.row.mandate_id).select_related("replied_by__user")

    @property
    def waiting(self) -> AppraisalObjection | None:
        return next((objection for objection in self.objections if not objection.reply), None)

    @property
    def history(self) -> list[dict[str, object]]:
        recorded = {recording.target_id: recording for recording in recordings_of(self.objections)}
        events: list[dict[str, object]] = []
        for objection in self.objections:
            made = {"at": objection.made_at, "what": _("Deputy objected"), "note": objection.words}
            events.append({**made, "recording": recorded.get(objection.pk)})
            if objection.replied_by:
                who = str(objection.replied_by.user)
                events.append(
                    {"at": objection.replied_at, "what": _("The office replied"), "who": who, "note": objection.reply}
                )
        for reopening in self.appraisal.reopenings.select_related("made_by__user"):
            before = " ".join(reopening.results.get(str(self.row.mandate_id), [])).strip() or "—"
            what = _("Reopened. The result had been: %(result)s") % {"result": before}
            events.append({"at": reopening.made_at, "what": what, "who": str(reopening.made_by.user)})
        return sorted(events, key=lambda event: str(event["at"]))
