"""Rounds figures half up, as offices and Excel's ROUND do. The functions build on `voting.count.scoring.rounded`."""

from collections.abc import Iterable
from decimal import Decimal
from fractions import Fraction
from math import floor

from voting.count.scoring import rounded

Number = int | float | Decimal | Fraction
_FINEST = 10**9  # no share or mean has a larger denominator


def exact(value: Number) -> Fraction:
    """Return the fraction that an inexact number stands for: 2.675 for 2.67499…, and 260/3 for 86.66…67."""
    return Fraction(value).limit_denominator(_FINEST)


def half_up(value: Number, digits: int) -> Decimal:
    """Round half away from zero to exactly `digits` decimals: 86.25 gives 86.3, and -0.125 gives -0.13."""
    if isinstance(value, Decimal) and (padded := value.quantize(Decimal(1).scaleb(-digits))) == value:
        return padded  # a fast path: a city's ledger has millions of values that need no rounding
    return Decimal(int(rounded(exact(value), digits) * 10**digits)).scaleb(-digits)


def half_up_beside(value: Number, edges: Iterable[Number]) -> Decimal:
    """Round to one decimal, or to two if one would carry the value across a threshold in `edges`.

    With a threshold of 90, 89.96 stays 89.96, and 89.996 is cut to 89.99.
    """
    value, limits = exact(value), [exact(edge) for edge in edges]
    for digits in (1, 2):
        shown = half_up(value, digits)
        if all((shown >= limit) == (value >= limit) for limit in limits):
            return shown
    return Decimal(floor(value * 100)).scaleb(-2)


def figure_text(value: Number, digits: int = 1) -> str:
    """Format the value with at most `digits` decimals and no trailing zeros: “86.3”, “65”."""
    return f"{half_up(value, digits).normalize():f}"


def percent_text(part: Number, whole: Number, digits: int = 1) -> str:
    """Format `part` as a percentage of `whole`: “56.3%” for 9 of 16, and “50%” for 1 of 2."""
    return f"{figure_text(100 * exact(part) / exact(whole), digits)}%"
