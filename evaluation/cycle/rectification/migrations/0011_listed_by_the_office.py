"""An item that stands in a list without ever having been approved was listed by the office."""

from typing import Any

from django.db import migrations, models


def mark_of_office(apps: Any, _editor: Any) -> None:
    approved = apps.get_model("cases", "Step").objects.filter(action="rectification.approve_item")
    items = apps.get_model("rectification", "Item").objects.filter(is_proposal=False, came_from=None)
    items.exclude(pk__in=approved.values("case")).update(is_of_office=True)


class Migration(migrations.Migration):
    dependencies = [
        ("rectification", "0010_open_until_done"),
    ]

    operations = [
        migrations.AddField(
            model_name="item",
            name="is_of_office",
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.RunPython(mark_of_office, migrations.RunPython.noop),
    ]
