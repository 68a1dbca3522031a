import evaluation.base.roster.stroke_field
from django.db import migrations, models

from documents.strokes import stroke_key


def fill(apps, schema_editor):
    for model in ("Deputy", "StandingMember", "VoterRep"):
        rows = apps.get_model("roster", model).objects.using(schema_editor.connection.alias)
        named = list(rows.exclude(pinyin="").only("name"))
        for row in named:
            row.strokes = stroke_key(row.name)
        rows.bulk_update(named, ["strokes"], batch_size=500)


class Migration(migrations.Migration):

    dependencies = [
        ('roster', '0005_higher_body'),
    ]

    operations = [
        migrations.AddField(
            model_name='congress',
            name='house_style',
            field=models.JSONField(blank=True, db_default={}, default=dict),
        ),
        migrations.AddField(
            model_name='congress',
            name='name_order',
            field=models.CharField(choices=[('pinyin', 'As entered; sorted lists by pinyin'), ('strokes', 'By the strokes of the surname')], db_default='pinyin', default='pinyin', max_length=10, verbose_name='Order of names'),
        ),
        migrations.AddField(
            model_name='deputy',
            name='strokes',
            field=evaluation.base.roster.stroke_field.StrokesField(blank=True, db_default='', default='', editable=False, max_length=61),
        ),
        migrations.AddField(
            model_name='standingmember',
            name='strokes',
            field=evaluation.base.roster.stroke_field.StrokesField(blank=True, db_default='', default='', editable=False, max_length=61),
        ),
        migrations.AddField(
            model_name='voterrep',
            name='strokes',
            field=evaluation.base.roster.stroke_field.StrokesField(blank=True, db_default='', default='', editable=False, max_length=61),
        ),
        migrations.RunPython(fill, migrations.RunPython.noop),
    ]
