"""Saved columns are stored under a list's own key instead of the path of its class."""

import re
from typing import Any

from django.db import migrations


def key_of(stored: str) -> str:
    """Return `duty.work_plan` for `evaluation.duty.tables.WorkPlanTable`. A key that is no path stays."""
    if not stored.endswith("Table"):
        return stored
    _layer, app, *_modules, name = stored.removesuffix("Table").split(".")
    return f"{app}.{re.sub('(?<=.)(?=[A-Z])', '_', name).lower()}"


def change_keys(apps: Any, editor: Any) -> None:
    saved = apps.get_model("core", "ListColumns").objects.using(editor.connection.alias)
    for stored in set(saved.values_list("list_key", flat=True)):
        saved.filter(list_key=stored).update(list_key=key_of(stored))


class Migration(migrations.Migration):
    dependencies = [("core", "0004_list_columns")]
    operations = [migrations.RunPython(change_keys, migrations.RunPython.noop)]
