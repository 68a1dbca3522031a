"""Shares and thresholds in words."""

from fractions import Fraction

from django.utils.translation import gettext as _

from evaluation.base.core.rounding import percent_text
from evaluation.cycle.plan.kinds import BASES
from voting.count.rules import Base, Threshold

DECIMALS = 4  # of a percentage; a share that needs more is written as a fraction


def base_words(base: Base) -> str:
    """The label for a share's base (denominator)."""
    return str(BASES[base])


def share_words(share: Fraction) -> str:
    """A share exactly, as an office says it: one half, two thirds, 80%, 2/7."""
    named = {Fraction(1, 2): _("half"), Fraction(2, 3): _("two thirds"), Fraction(1, 3): _("one third")}
    if share in named:
        return named[share]
    if (share * 100 * 10**DECIMALS).denominator == 1:
        return percent_text(share, 1, DECIMALS)
    return _("%(part)s/%(whole)s") % {"part": share.numerator, "whole": share.denominator}


def threshold_words(threshold: Threshold) -> str:
    """E.g. “more than one half of the ballots returned”; says whether exactly the share is enough."""
    facts = {"share": share_words(threshold.share), "base": base_words(threshold.base)}
    if threshold.op == ">":
        return _("more than %(share)s of %(base)s") % facts
    return _("at least %(share)s of %(base)s") % facts
