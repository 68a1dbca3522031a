"""Count those who came uninvited in the stored totals of their years."""

from typing import Any

from django.db import migrations
from django.db.models.functions import ExtractYear

THERE = ("present", "partly")


def count_uninvited(apps: Any, schema_editor: Any) -> None:
    database = schema_editor.connection.alias
    held = apps.get_model("duty", "Attendance").objects.using(database).filter(unseated=False, activity__state="held")
    totals = apps.get_model("duty", "DutyYear").objects.using(database)
    uninvited = held.filter(invited=False, presence__in=THERE).order_by()
    for mandate, year in set(uninvited.values_list("mandate", ExtractYear("activity__begins_at"))):
        own = held.filter(mandate=mandate, activity__begins_at__year=year)
        came, absent = own.filter(presence__in=THERE).count(), own.filter(invited=True, presence="absent").count()
        totals.filter(mandate=mandate, year=year).update(came=came, invited=came + absent)


class Migration(migrations.Migration):
    dependencies = [("duty", "0005_checked_ledger")]

    operations = [migrations.RunPython(count_uninvited, migrations.RunPython.noop)]
