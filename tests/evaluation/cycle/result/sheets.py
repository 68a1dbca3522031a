"""A signed tally sheet, as an action takes it and as a clerk types it."""

from datetime import date, timedelta

from django.utils import timezone

from evaluation.base.core.forms.doubts import tick_for
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.result.tally.doubts import doubts_in
from evaluation.cycle.result.tally.signed_sheet import RatedDeputy, SignedSheet
from voting.count.totals import SheetTotals, TotalsRow


def days_ago(days):
    return timezone.localdate() - timedelta(days=days)


def signed_sheet(assessments, best=20, **facts):
    """30 ballots: `best` for the best grade, one invalid, and the others for the worst."""
    between = [0] * (len(rules_of(assessments[0].plan).scale) - 2) if assessments else []
    rows = tuple(TotalsRow((best, *between, 29 - best), 0, 1) for _assessment in assessments)
    usual = {
        "title": "述职评议会",
        "held_on": days_ago(0),
        "place": "村委会",
        "scrutineers": ("简票",),
        "deputies": tuple(RatedDeputy(assessment, assessment.delivery) for assessment in assessments),
        "totals": SheetTotals(due=32, present=31, issued=31, returned=30, invalid=1, rows=rows),
    }
    return SignedSheet(**(usual | facts))


def typed(rows, **fields):
    """`rows`: by assessment, the votes for the first grades. It confirms that the day is right."""
    usual = {
        "title": "述职评议会",
        "held_on": days_ago(20),
        "place": "村委会",
        "host_name": "祝溪",
        "due": 32,
        "present": 31,
        "issued": 31,
        "returned": 30,
        "invalid": 1,
        "scrutineers": "简票 王 兰",
        "tellers": "纪漂，季数",
        "notified": "not_yet",
    }
    cells = {f"{about.code}-{index}": votes for about, row in rows.items() for index, votes in enumerate(row)}
    rated, day = list(rows), date.fromisoformat(str((usual | fields)["held_on"]))
    doubts = doubts_in(signed_sheet(rated, held_on=day), rated[0].plan) if rated else ()
    return usual | {"confirmed": [tick_for(doubt) for doubt in doubts]} | cells | fields
