from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("voting", "0001_initial")]

    operations = [
        migrations.AddField(
            model_name="poll",
            name="skipped",
            field=models.CharField(blank=True, db_default="", default="", max_length=300),
        ),
    ]
