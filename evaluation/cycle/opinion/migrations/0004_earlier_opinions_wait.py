"""Opinions used to count as they came in, so the state "kept" does not say that anybody has read one.

It stays released if the office chose it (counted it, put it under a title, passed it on to a unit), if a rectification
item came of it, or if it stands in a paper that was filed or in a sealed year. Every other one waits.
"""

from collections.abc import Iterator
from typing import Any

from django.db import migrations
from django.db.models import Exists, OuterRef, Q
from django.db.models.functions import TruncDate

# kind of paper → the opinions that it prints
ABOUT_ONE = {"opinion_summary": Q(), "visit_record": Q(channel="visit"), "feedback_letter": Q(is_problem=True)}
ABOUT_ALL = {"forum_record": Q(channel="forum")}


def _was_there(apps: Any, records: Any, moment: str) -> Q:
    """Whether the opinion had come in when one of these was made.

    An opinion has a day and no time. On the same day it is known only if the collection was closed by then.
    """
    closed = apps.get_model("opinion", "CollectionClosing").objects.filter(
        assessment=OuterRef(OuterRef("assessment")), reopened_at=None, closed_at__lte=OuterRef(moment)
    )
    dated = records.annotate(entered_on=TruncDate(moment))
    return Q(Exists(dated.filter(Q(entered_on__gt=OuterRef("made_on")) | Q(Exists(closed)))))


def _signs_of_release(apps: Any) -> Iterator[Q]:
    def rows(model: str, **lookups: object) -> Any:
        return apps.get_model(model).objects.filter(**lookups)

    yield Q(topic__isnull=False)
    yield Q(pk__in=rows("core.AuditEvent", action="opinion.keep_opinion").values("target_id"))
    yield Q(Exists(rows("rectification.Item", opinion=OuterRef("pk"))))
    yield Q(assessment__plan__state__in=["sealed", "finished"])
    yield Q(Exists(rows("archive.Bundle", plan=OuterRef("assessment__plan"))))
    yield _was_there(apps, rows("archive.UpwardReport", plan=OuterRef("assessment__plan")), "at")
    passed_on = rows("review.RecordedStep", assessment=OuterRef("assessment"), step="opinions")
    yield _was_there(apps, passed_on, "entered_at")
    for kind, printed in ABOUT_ONE.items():
        yield printed & _was_there(apps, rows("archive.Paper", assessment=OuterRef("assessment"), kind=kind), "made_at")
    for kind, printed in ABOUT_ALL.items():
        yield printed & _was_there(apps, rows("archive.Paper", plan=OuterRef("assessment__plan"), kind=kind), "made_at")


def hold_unread(apps: Any, _editor: Any) -> None:
    unread = apps.get_model("opinion", "Opinion").objects.filter(state="kept")
    for sign in _signs_of_release(apps):
        unread = unread.exclude(sign)
    unread.update(state="unread")


def to_earlier_states(apps: Any, _editor: Any) -> None:
    """The earlier release knows neither state. What waits is held there, so that nobody reads it."""
    opinions = apps.get_model("opinion", "Opinion").objects
    opinions.filter(state="unread").update(state="quarantined")
    opinions.filter(state="referred").update(state="set_aside")


class Migration(migrations.Migration):
    dependencies = [
        ("archive", "0002_finals_and_supplements"),
        ("core", "0004_list_columns"),
        ("opinion", "0003_gate"),
        ("rectification", "0003_recording"),
        ("review", "0001_initial"),
    ]

    operations = [migrations.RunPython(hold_unread, to_earlier_states)]
