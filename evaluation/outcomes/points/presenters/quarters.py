"""Presenters for published points."""

from django.utils.translation import gettext

from evaluation.outcomes.points.models import Quarter


def title_of(quarter: Quarter) -> str:
    return gettext("Quarter %(number)s of %(year)s") % {"number": quarter.number, "year": quarter.year}
