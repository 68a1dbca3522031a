from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('report', '0003_originals'),
    ]

    operations = [
        migrations.AddField(
            model_name='dutyreport',
            name='outlasts_sealing',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='dutyreport',
            name='waiver_reason',
            field=models.CharField(blank=True, db_default='', default='', max_length=200),
        ),
    ]
