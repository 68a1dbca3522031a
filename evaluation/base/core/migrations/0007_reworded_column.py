"""The column 已销号 of a year's results is now headed 已办结. Saved columns name it by a hash of its heading."""

from typing import Any
from zlib import crc32

from django.db import migrations

OLD, NEW = (f"c{crc32(heading.encode()):x}_0" for heading in ("已销号", "已办结"))


def rename_column(apps: Any, editor: Any) -> None:
    for saved in apps.get_model("core", "ListColumns").objects.using(editor.connection.alias):
        saved.columns = [[NEW if name == OLD else name, heading] for name, heading in saved.columns]
        saved.save(update_fields=["columns"])


class Migration(migrations.Migration):
    dependencies = [("core", "0006_saved_forms")]
    operations = [migrations.RunPython(rename_column, migrations.RunPython.noop)]
