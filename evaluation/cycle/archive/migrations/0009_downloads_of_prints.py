from django.apps.registry import Apps
from django.db import migrations
from django.db.models import F


def note_downloads(apps: Apps, _schema_editor: object) -> None:
    """Each print was downloaded when it was kept."""
    prints = apps.get_model("archive", "KeptCopy").objects.filter(is_sent=False, paper__final=None)
    prints.update(downloaded_at=F("at"))


class Migration(migrations.Migration):
    dependencies = [("archive", "0008_copies_of_final_steps")]

    operations = [migrations.RunPython(note_downloads, migrations.RunPython.noop)]
