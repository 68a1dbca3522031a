"""A concern whose suggestion was withdrawn or treated as a letter awaits triage again, and is not yet handled."""

from typing import Any

from django.db import migrations
from django.db.models import F
from django.db.models.functions import Greatest
from django.utils import timezone


def release(apps: Any, _schema: Any) -> None:
    concerns, years = (apps.get_model("station", name).objects for name in ("Concern", "StationYear"))
    for concern in concerns.filter(state="taken_up", taken_up_as__state__in=("withdrawn", "letter")):
        counted = ["handled", "taken_up", *([] if concern.was_late else ["in_time"])]
        sums = years.filter(station=concern.station_id, year=concern.made_on.year)
        sums.update(**{name: Greatest(F(name) - 1, 0) for name in counted})
        concerns.filter(pk=concern.pk).update(
            state="heard", taken_up_as=None, takes_longer=False, clock_from=timezone.localdate()
        )


class Migration(migrations.Migration):
    dependencies = [("station", "0006_voters_words_stay_in_concerns")]
    operations = [migrations.RunPython(release, migrations.RunPython.noop)]
