from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("opinion", "0004_earlier_opinions_wait")]

    operations = [
        migrations.AddField(
            model_name="opinion",
            name="is_imported",
            field=models.BooleanField(db_default=False, default=False),
        ),
    ]
