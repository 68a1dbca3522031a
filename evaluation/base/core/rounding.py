"""Figures as an office rounds them, and as Excel's ROUND does. All rest on `voting.count.scoring.rounded`. Pure."""

from collections.abc import Iterable
from decimal import Decimal
from fractions import Fraction
from math import floor

from voting.count.scoring import rounded

Number = int | float | Decimal | Fraction
_FINEST = 10**9  # no share or mean has a larger denominator


def exact(value: Number) -> Fraction:
    """The fraction that a float or a quotient stands for: 2.675 and not 2.67499…, 260/3 and not 86.66…67."""
    return Fraction(value).limit_denominator(_FINEST)


def half_up(value: Number, digits: int) -> Decimal:
    """86.25 is 86.3, and -0.125 is -0.13. The result has exactly so many decimals."""
    if isinstance(value, Decimal) and (padded := value.quantize(Decimal(1).scaleb(-digits))) == value:
        return padded  # nothing to round: a city's ledger has millions of these
    return Decimal(int(rounded(exact(value), digits) * 10**digits)).scaleb(-digits)


def half_up_beside(value: Number, edges: Iterable[Number]) -> Decimal:
    """To a tenth, but on the same side of each threshold as the exact value: 89.96 beside 90, and 89.996 as 89.99."""
    value, limits = exact(value), [exact(edge) for edge in edges]
    for digits in (1, 2):
        shown = half_up(value, digits)
        if all((shown >= limit) == (value >= limit) for limit in limits):
            return shown
    return Decimal(floor(value * 100)).scaleb(-2)


def figure_text(value: Number, digits: int = 1) -> str:
    """With at most so many decimals: “86.3”, “65”."""
    return f"{half_up(value, digits).normalize():f}"


def percent_text(part: Number, whole: Number, digits: int = 1) -> str:
    """“56.3%” for 9 of 16, and “50%” for a half."""
    return f"{figure_text(100 * exact(part) / exact(whole), digits)}%"
