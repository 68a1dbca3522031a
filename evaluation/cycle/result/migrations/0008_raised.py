import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('result', '0007_withdrawals'),
    ]

    operations = [
        migrations.AddField(
            model_name='voterremark',
            name='is_praise',
            field=models.BooleanField(blank=True, null=True),
        ),
        migrations.AddField(
            model_name='voterremark',
            name='state_reason',
            field=models.CharField(blank=True, db_default='', default='', max_length=200),
        ),
        migrations.AlterField(
            model_name='voterremark',
            name='state',
            field=models.CharField(choices=[('passed_on', 'Shared with the deputy'), ('quarantined', 'Names someone: needs checking'), ('withheld', 'Not shared with the deputy'), ('unread', 'Not read yet'), ('referred', 'Referred')], max_length=12),
        ),
        migrations.CreateModel(
            name='Handover',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('day', models.DateField()),
                ('told', models.JSONField(default=list)),
                ('asks_for_plan', models.BooleanField(default=False)),
                ('result', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='handovers', to='result.result')),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
    ]
