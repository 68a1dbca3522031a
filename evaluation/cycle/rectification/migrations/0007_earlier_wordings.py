"""Finds the wordings that were copied from an opinion or a ballot comment, so that they follow it from now on.

A copy of words that the office has since changed or withdrawn follows at once; in a running year, its item comes
before the office.
"""

from hashlib import sha256
from typing import Any

from django.db import migrations
from django.utils.text import Truncator

from evaluation.work.station.migrations._released_patterns import MASK, without_details, without_numbers


def find_borrowed(apps: Any, _editor: Any) -> None:
    for name in ("Item", "Decision"):
        rows = apps.get_model("rectification", name).objects.exclude(opinion=None, written=None)
        for row in rows.select_related("opinion__topic", "written", "assessment__plan"):
            source = row.opinion or row.written
            shown = source.topic.title if row.opinion and source.topic else source.text
            is_released = source.state in {"kept", "passed_on"}
            words = shown if is_released and source.is_problem else ""
            row.source_digest = sha256(words.encode()).hexdigest()[:16] if words else ""
            current = _forms_of(shown, source.text)
            row.is_borrowed = _bare(row.problem) in current | _forms_of(source.original)
            if row.is_borrowed and (not is_released or _bare(row.problem) not in current):
                row.problem = words or "（问题表述待重新确定）"
                row.is_stale = row.assessment.plan.state == "running" and (not words or MASK in words)
                row.title = Truncator(row.problem).chars(60)
            if name == "Decision":
                row.is_stale = not words or (MASK in row.problem and row.outcome == "not_taken_up")
            row.save()


def _bare(text: str) -> str:
    return text.strip().rstrip("。")


def _forms_of(*texts: str) -> set[str]:
    return {_bare(form) for text in texts for form in (text, without_numbers(text), without_details(text))}


class Migration(migrations.Migration):
    dependencies = [
        ("rectification", "0006_following"),
        ("result", "0006_remark_wording"),
        ("opinion", "0004_earlier_opinions_wait"),
    ]

    operations = [migrations.RunPython(find_borrowed, migrations.RunPython.noop)]
