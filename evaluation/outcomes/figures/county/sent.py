"""Stores the traces of the papers with results that have left an office."""

from collections.abc import Sequence

from evaluation.base.roster.models import Congress
from evaluation.outcomes.figures.county.traces import Trace
from evaluation.outcomes.figures.models import SentTrace


def traces_of(congress: Congress, year: int) -> tuple[Trace, ...]:
    return tuple(SentTrace.objects.filter(congress=congress, year=year).values_list("trace", flat=True))


def keep_trace(congress: Congress, year: int, trace: Trace, earlier: Sequence[Trace]) -> None:
    if any(trace.values()) and trace not in earlier:
        SentTrace.objects.create(congress=congress, year=year, trace=trace)


def forget_traces(congress: Congress, year: int) -> None:
    """For an office that says that none of those papers was passed on."""
    SentTrace.objects.filter(congress=congress, year=year).delete()
