"""A ballot comment keeps the voter's words apart. In one that was passed on, people's numbers are masked."""

from typing import Any

from django.db import migrations, models

from evaluation.work.station.migrations._released_patterns import without_numbers


def mask_numbers(apps: Any, _editor: Any) -> None:
    for remark in apps.get_model("result", "VoterRemark").objects.filter(state="passed_on"):
        if (text := without_numbers(remark.text)) != remark.text:
            remark.text, remark.original = text, remark.text
            remark.save(update_fields=["text", "original"])


class Migration(migrations.Migration):
    dependencies = [("result", "0005_standings")]

    operations = [
        migrations.AddField(
            "voterremark", "original", models.CharField(blank=True, db_default="", default="", max_length=300)
        ),
        migrations.RunPython(mask_numbers, migrations.RunPython.noop),
    ]
