"""Imported and returned reports earn no points in the years that have been counted already."""

from typing import Any

import django.db.models.deletion
from django.db import migrations, models


def note_counted_years(apps: Any, _editor: Any) -> None:
    counted = {
        *apps.get_model("points", "YearCount").objects.order_by().values_list("congress", "year"),
        *apps.get_model("points", "YearScore").objects.order_by().values_list("congress", "year").distinct(),
    }
    noted = apps.get_model("points", "MeetingsOnlyYear")
    noted.objects.bulk_create(noted(congress_id=congress, year=year) for congress, year in sorted(counted))


class Migration(migrations.Migration):
    dependencies = [
        ("points", "0004_replacing"),
        ("roster", "0015_other_terms"),
    ]

    operations = [
        migrations.CreateModel(
            name="MeetingsOnlyYear",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("year", models.PositiveSmallIntegerField()),
                (
                    "congress",
                    models.ForeignKey(
                        db_index=False,
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="+",
                        to="roster.congress",
                    ),
                ),
            ],
            options={
                "ordering": ["pk"],
                "constraints": [models.UniqueConstraint(fields=("congress", "year"), name="meetings_only_year_once")],
            },
        ),
        migrations.RunPython(note_counted_years, migrations.RunPython.noop),
    ]
