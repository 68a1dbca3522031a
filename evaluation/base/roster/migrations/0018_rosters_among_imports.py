from django.db import migrations


def copy_roster_imports(apps, schema_editor):
    """Keep each imported roster among the other imports, with what is needed to undo it."""
    database = schema_editor.connection.alias
    tables = apps.get_model("roster", "TableImport").objects.using(database)
    for done in apps.get_model("roster", "RosterImport").objects.using(database).order_by("pk"):
        table = tables.create(
            congress_id=done.congress_id,
            by_id=done.by_id,
            kind="roster",
            file_name=done.file_name,
            data=b"",
            saved_at=done.made_at,
            undo={"created": done.created, "changed": done.changed},
            undone_at=done.undone_at,
        )
        tables.filter(pk=table.pk).update(made_at=done.made_at)


class Migration(migrations.Migration):
    dependencies = [("roster", "0017_last_mark")]

    operations = [migrations.RunPython(copy_roster_imports, migrations.RunPython.noop)]
