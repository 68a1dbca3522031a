"""Stages are stored as plain keys, so that a flow can gain one without a migration."""

from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('plan', '0011_commendation_stage'),
    ]

    operations = [
        migrations.AddField(
            model_name='planstep',
            name='holds_sealing',
            field=models.BooleanField(db_default=True, default=True),
        ),
        migrations.AlterField(
            model_name='planstep',
            name='stage',
            field=models.CharField(max_length=40),
        ),
        migrations.AlterField(
            model_name='scheduleentry',
            name='stage',
            field=models.CharField(max_length=40),
        ),
    ]
