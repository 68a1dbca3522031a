"""A measure is open until somebody says that it is done. Those that counted as finished without that are marked."""

from typing import Any

from django.db import migrations, models


def mark_unconfirmed(apps: Any, _editor: Any) -> None:
    plans = apps.get_model("plan", "Plan").objects.filter(parameters__sign_off__value=False)
    items = apps.get_model("rectification", "Item").objects.filter(assessment__plan__in=plans.values("pk"))
    items.filter(state="under_way", came_from=None).update(is_unconfirmed=True)


class Migration(migrations.Migration):
    dependencies = [
        ("cases", "0004_way_back"),
        ("meeting", "0014_commenting_leader"),
        ("opinion", "0006_wordings_and_reports"),
        ("plan", "0009_another_meeting"),
        ("rectification", "0009_day_of_answer"),
        ("result", "0007_withdrawals"),
        ("suggestion", "0006_rating_unknown"),
    ]

    operations = [
        migrations.AddField(
            model_name="decision",
            name="shares_reason",
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name="item",
            name="is_unconfirmed",
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AlterField(
            model_name="item",
            name="state",
            field=models.CharField(
                choices=[
                    ("open", "To be planned"),
                    ("under_way", "Under way"),
                    ("handed_in", "Submitted for sign-off"),
                    ("returned", "Returned"),
                    ("closed", "Signed off"),
                    ("carried_over", "Carried over to next year"),
                    ("ended", "Discontinued"),
                ],
                default="open",
                max_length=12,
            ),
        ),
        migrations.AddIndex(
            model_name="item",
            index=models.Index(
                condition=models.Q(("is_unconfirmed", True)), fields=["assessment"], name="item_unconfirmed"
            ),
        ),
        migrations.RunPython(mark_unconfirmed, migrations.RunPython.noop),
    ]
