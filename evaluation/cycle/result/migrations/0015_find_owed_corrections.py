from itertools import pairwise
from typing import Any

from django.apps.registry import Apps
from django.db import migrations
from django.db.models import F

CELLS = ("counts", "figures", "abstained", "invalid", "recused", "recused_absent")


def _figures(tally: Any, assessment_id: int) -> tuple[object, ...]:
    cells = tally.rows.filter(assessment=assessment_id).values_list(*CELLS).first()
    return tally.due, tally.present, tally.issued, tally.returned, tally.invalid, cells


def note_corrections(apps: Apps, _schema_editor: object) -> None:
    """Note when figures were corrected that a deputy knew. Sealed years are left out, so they get no new to-dos."""
    results = apps.get_model("result", "Result").objects.filter(
        assessment__plan__state="running", tally__corrects__isnull=False, notified_at__lt=F("notified_entered_at")
    )
    tallies = apps.get_model("meeting", "RecordedTally").objects
    for result in results:
        for former, entry in pairwise(tallies.filter(meeting=result.tally.meeting_id).order_by("pk")):
            is_since_told = result.notified_at < entry.recorded_at <= result.notified_entered_at
            is_changed = _figures(former, result.assessment_id) != _figures(entry, result.assessment_id)
            if is_since_told and is_changed and entry.fault != "typing":
                result.corrected_at = entry.recorded_at
        result.save(update_fields=["corrected_at"])


class Migration(migrations.Migration):
    dependencies = [("result", "0014_owed_corrections"), ("meeting", "0016_bodies_of_guests")]

    operations = [migrations.RunPython(note_corrections, migrations.RunPython.noop)]
