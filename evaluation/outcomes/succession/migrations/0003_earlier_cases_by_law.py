"""Cases that were opened on a move or on two missed sessions lead to the end of the mandate, too."""

from django.db import migrations


def mark_cases(apps, _schema_editor):
    cases = apps.get_model("succession", "ExitCase").objects
    by_law = [case.pk for case in cases.all() if any(ground["key"] in {"absent", "moved"} for ground in case.grounds)]
    cases.filter(pk__in=by_law).update(ends_by_law=True)


class Migration(migrations.Migration):
    dependencies = [("succession", "0002_ended_by_law")]

    operations = [migrations.RunPython(mark_cases, migrations.RunPython.noop)]
