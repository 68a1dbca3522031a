from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('rectification', '0010_open_until_done'),
    ]

    operations = [
        migrations.AddField(
            model_name='item',
            name='is_of_office',
            field=models.BooleanField(db_default=False, default=False),
        ),
    ]
