import evaluation.base.roster.stroke_field
from django.db import migrations

from documents.strokes import stroke_key


def fill(apps, schema_editor):
    for model in ("Assessment",):
        rows = apps.get_model("plan", model).objects.using(schema_editor.connection.alias)
        named = list(rows.exclude(pinyin="").only("name"))
        for row in named:
            row.strokes = stroke_key(row.name)
        rows.bulk_update(named, ["strokes"], batch_size=500)


class Migration(migrations.Migration):

    dependencies = [
        ('plan', '0006_basis_of_town_reviews'),
    ]

    operations = [
        migrations.AddField(
            model_name='assessment',
            name='strokes',
            field=evaluation.base.roster.stroke_field.StrokesField(blank=True, db_default='', default='', editable=False, max_length=61),
        ),
        migrations.RunPython(fill, migrations.RunPython.noop),
    ]
