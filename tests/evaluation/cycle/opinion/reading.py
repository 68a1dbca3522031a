"""Opinions that have come in, and the sheet on which the office reads them."""

from datetime import date

from django.urls import reverse

from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.models import Plan
from tests.tabs import Tab

LAMPS, WATER = "路灯和夜间照明问题", "生活用水问题"


def arrive(about, *texts, **values):
    """Each was said to raise a problem of the deputy's own, unless `values` says otherwise."""
    values = {"channel": "visit", "heard_on": date(2026, 11, 8), "state": "unread", "is_problem": True, **values}
    values.setdefault("is_praise", False if values["is_problem"] else None)
    return Opinion.objects.bulk_create(Opinion(assessment=about, text=text, **values) for text in texts)


def sheet(client, about, /, **query):
    """Open the sheet of a plan, or of one deputy."""
    plan, only = (about, {}) if isinstance(about, Plan) else (about.plan, {"about": about.code})
    return Tab(client, reverse("opinion_sheet", args=[plan.code], query=only | query), "page_token")


def cell(opinion, column):
    return f"rowopinion-{opinion.pk}-{column}"


def tick(tab, *opinions):
    for opinion in opinions:
        tab.enter(cell(opinion, "passes"), "on")
    return tab


def answer_late(client, opinion, outcome="", reason=""):
    """Save a handling on the sheet of a sealed year, or of a deputy who has left. Without one, take it back."""
    tab = sheet(client, opinion.assessment)
    saved = tab.enter(f"row{opinion.pk}-outcome", outcome).enter(f"row{opinion.pk}-reason", reason).press()
    assert saved.status == 302, saved.text
