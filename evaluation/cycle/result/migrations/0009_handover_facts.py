from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('result', '0008_raised'),
    ]

    operations = [
        migrations.AddField(
            model_name='handover',
            name='facts',
            field=models.JSONField(db_default={}, default=dict),
        ),
    ]
