import django.db.models.deletion
from django.db import migrations, models
from django.db.models import Count, F, Q


def sum_up(apps, schema_editor):
    Concern = apps.get_model('station', 'Concern')
    StationYear = apps.get_model('station', 'StationYear')
    database = schema_editor.connection.alias
    answered = Q(state__in=('referred', 'answered', 'solved'))
    handled = answered | Q(state='taken_up')
    counted = Concern.objects.using(database).exclude(state='set_aside').order_by()
    rows = counted.values('station_id', year=F('made_on__year')).annotate(
        heard=Count('pk'), answered=Count('pk', answered), taken_up=Count('taken_up_as'), handled=Count('pk', handled),
        in_time=Count('pk', handled & Q(was_late=False)), late=Count('pk', Q(was_late=True)),
        solved=Count('pk', Q(state='solved')),
    )
    StationYear.objects.using(database).bulk_create((StationYear(**row) for row in rows), 1000)
    if rows:  # without statistics, SQLite would prefer the new index to better ones
        schema_editor.connection.cursor().execute('ANALYZE station_concern')


class Migration(migrations.Migration):

    dependencies = [
        ('station', '0001_initial'),
    ]

    operations = [
        migrations.CreateModel(
            name='StationYear',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('station', models.ForeignKey(db_index=False, on_delete=django.db.models.deletion.CASCADE, related_name='years', to='station.station')),
                ('year', models.PositiveSmallIntegerField()),
                ('heard', models.PositiveIntegerField()),
                ('answered', models.PositiveIntegerField()),
                ('taken_up', models.PositiveIntegerField()),
                ('handled', models.PositiveIntegerField()),
                ('in_time', models.PositiveIntegerField()),
                ('late', models.PositiveIntegerField()),
                ('solved', models.PositiveIntegerField()),
            ],
            options={
                'constraints': [models.UniqueConstraint(fields=('station', 'year'), name='station_year_once')],
            },
        ),
        migrations.RemoveIndex(
            model_name='concern',
            name='concern_year',
        ),
        migrations.RemoveIndex(
            model_name='concern',
            name='concern_number',
        ),
        migrations.AddIndex(
            model_name='concern',
            index=models.Index(fields=['station', 'made_on', 'case_ptr'], name='concern_day'),
        ),
        migrations.RunPython(sum_up, migrations.RunPython.noop),
    ]
