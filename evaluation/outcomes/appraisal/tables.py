"""Tables for annual appraisals."""

from decimal import Decimal
from functools import cached_property
from typing import TYPE_CHECKING, Any

from django.utils import timezone
from django.utils.formats import date_format
from django.utils.html import format_html
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _
from django_tables2 import A

from evaluation.base.core.rounding import figure_text, half_up, percent_text
from evaluation.base.core.tables import Column, NumberColumn, Table, by_name
from evaluation.base.core.wording import join_clauses, join_words
from evaluation.outcomes.appraisal.queries import absent_sources, has_left
from evaluation.outcomes.appraisal.rules import POOR_RESULT, RECORDS, RESULT, WITHOUT_VOTES, Source
from evaluation.outcomes.appraisal.wording import conversion_in_words
from evaluation.outcomes.points.wording import number

if TYPE_CHECKING:
    from collections.abc import Iterator

    from django.db.models import QuerySet
    from django.utils.safestring import SafeString

    from evaluation.outcomes.appraisal.models import Appraisal, DeputyAppraisal
    from evaluation.outcomes.appraisal.rules import Scheme, Source
    from evaluation.work.duty.models import DutyYear


class SourceColumn(NumberColumn):
    """The score from one source."""

    def __init__(self, source: Source) -> None:
        super().__init__(source.title, accessor="scores")
        self.key = source.key

    def render(self, value: Any, record: Any, bound_column: Any) -> object:  # noqa: ARG002 - as the library calls it
        score = figure_text(Decimal(value[self.key])) if self.key in value else ""
        is_average = self.key == RESULT and record.averaged
        return gettext("%(score)s (average)") % {"score": score} if is_average else score

    def value(self, value: Any) -> object:
        return Decimal(value[self.key]) if self.key in value else None


class _ScaledColumn(NumberColumn):
    """The points as they enter the total."""

    def __init__(self, scheme: Scheme) -> None:
        super().__init__(_("Out of 100"), accessor="scores")
        self.scheme = scheme

    def render(self, value: Any, record: Any, bound_column: Any) -> object:  # noqa: ARG002 - as the library calls it
        scaled = self.value(value)
        return "" if scaled is None else figure_text(scaled)

    def value(self, value: Any) -> Decimal | None:
        return half_up(self.scheme.out_of_hundred(RECORDS, Decimal(value[RECORDS])), 1) if RECORDS in value else None


class DeputyAppraisalsTable(Table):
    list_key = "appraisal.deputy_appraisals"
    has_title_row = True
    search = by_name("mandate__deputy__")
    looks = "cards brief named"
    notes_no_result = True  # False where that is said once for all
    name = Column(
        _("Deputy"),
        accessor="mandate__distinct_name",
        order_by="mandate__deputy__pinyin",
        linkify=("deputy_appraisal", [A("appraisal__code"), A("mandate_id")]),
    )
    group = Column(_("Group"), accessor="mandate__group__name", visible=False)
    total = NumberColumn(_("Total score"), order_by="total")
    band = Column(_("Band"))
    talk = Column(_("Reminder"))

    def __init__(self, rows: QuerySet[DeputyAppraisal], appraisal: Appraisal) -> None:
        self.scheme, self.title = appraisal.scheme, gettext("%(year)s appraisal") % {"year": appraisal.year}
        self._day = timezone.localdate(appraisal.finalised_at)  # today, until it is final
        self._appraisal = appraisal
        sources: list[tuple[str, NumberColumn]] = []
        for source in self.scheme.sources:
            sources.append((f"source_{source.key}", SourceColumn(source)))
            if source.key == RECORDS and self.scheme.full_points and not self.scheme.is_points_alone:
                sources.append(("source_scaled_points", _ScaledColumn(self.scheme)))
        names = [name for name, _column in sources]
        sources += [("rank", NumberColumn(_("Rank"), order_by="rank"))] if self.scheme.ranks else []
        super().__init__(
            rows, extra_columns=sources, sequence=("name", "group", *names, "total", "band", "...", "talk")
        )
        if not self.scheme.bands and not appraisal.deputy_appraisals.exclude(band="").exists():
            self.exclude = ("band",)

    @cached_property
    def _absent(self) -> list[Source]:
        return absent_sources(self._appraisal)

    def render_total(self, value: Decimal | None) -> str:
        return "" if value is None else number(value)

    def value_total(self, value: Decimal | None) -> Decimal | None:
        return value

    def render_talk(self, record: DeputyAppraisal) -> SafeString | str:
        if record.talk:
            return format_html(
                '<span class="state late">{}</span> {}', gettext("Formal talk needed"), self._why(record)
            )
        return self._why(record)

    def _why(self, record: DeputyAppraisal) -> str:
        poor = gettext("Poor evaluation result") * (POOR_RESULT in record.scores)
        cases = poor, self._left(record), record.get_honour_display(), record.get_unreported_display()
        remarks = *cases, self._reason(record), conversion_in_words(record.scores), *self._cut_off(record)
        return join_clauses([remark for remark in remarks if remark])

    def _left(self, record: DeputyAppraisal) -> str:
        if (day := record.mandate.ended_on) and has_left(record.mandate, self._day):
            return gettext("Mandate ended on %(day)s") % {"day": date_format(day)}
        return ""

    def _cut_off(self, record: DeputyAppraisal) -> Iterator[str]:
        """Scores above the scale that no column shows as they count."""
        for source in self.scheme.sources if record.total is not None else ():
            score = Decimal(record.scores.get(source.key, 0))
            counted = self.scheme.out_of_hundred(source.key, score)
            if counted != score and not (source.key == RECORDS and self.scheme.full_points):
                yield gettext("%(source)s counts as %(score)s") % {"source": source.title, "score": number(counted)}

    def _reason(self, record: DeputyAppraisal) -> str:
        if record.talk:
            return record.veto or self._without_result(record)
        if record.exempt:
            return record.exempt
        missing = join_words(
            source.title for source in self.scheme.missing(record.scores) if source not in self._absent
        )
        return gettext("missing: %(sources)s") % {"sources": missing} if missing else self._without_result(record)

    def _without_result(self, record: DeputyAppraisal) -> str:
        """A total that rests on the other sources alone says so."""
        source = next((source for source in self.scheme.sources if source.key == RESULT), None)
        if (
            not (source and self.notes_no_result)
            or record.total is None
            or RESULT in record.scores
            or record.unreported
        ):
            return ""
        share = percent_text(source.weight, sum(each.weight for each in self.scheme.sources))
        words = gettext("No %(source)s (%(share)s): the total is from the other scores alone")
        if WITHOUT_VOTES in record.scores:
            words = gettext("%(source)s (%(share)s) has no votes: the total is from the other scores alone")
        return words % {"source": source.title, "share": share}

    def value_talk(self, record: DeputyAppraisal) -> str:
        return f"{gettext('Formal talk needed') * record.talk} {self._why(record)}".strip()


class AllowancesTable(Table):
    """The allowance list for signing, based on each deputy's half-days of attendance in a year."""

    list_key = "appraisal.allowances"
    has_title_row = True
    search = by_name("mandate__deputy__")
    looks = "cards brief named"
    name = Column(_("Deputy"), accessor="mandate__distinct_name", order_by="mandate__deputy__pinyin")
    category = Column(_("Category"), accessor="mandate__deputy__category", order_by="mandate__deputy__category")
    half_days = NumberColumn(_("Half-days"), order_by="half_days")
    amount = NumberColumn(_("Allowance (yuan)"), accessor="half_days")
    signature = Column(_("Signature"), accessor="pk", visible=False)

    def __init__(self, rows: QuerySet[DutyYear], year: int, rate: Decimal) -> None:
        self.rate, self.title = rate, gettext("Allowances for %(year)s") % {"year": year}
        super().__init__(rows)

    def render_amount(self, value: int) -> str:
        return number(value * self.rate)

    def value_amount(self, value: int) -> Decimal:
        return value * self.rate

    def value_signature(self) -> str:
        return ""
