from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('meeting', '0014_commenting_leader'),
    ]

    operations = [
        migrations.AddField(
            model_name='remark',
            name='is_praise',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='remark',
            name='state',
            field=models.CharField(choices=[('quarantined', 'Held for review'), ('kept', 'Released'), ('set_aside', 'Set aside'), ('unread', 'Not read yet'), ('referred', 'Referred')], db_default='kept', default='kept', max_length=12),
        ),
        migrations.AddField(
            model_name='remark',
            name='state_reason',
            field=models.CharField(blank=True, db_default='', default='', max_length=200),
        ),
        migrations.AddField(
            model_name='remark',
            name='wording',
            field=models.TextField(blank=True, db_default='', default=''),
        ),
    ]
