from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("archive", "0009_downloads_of_prints")]

    operations = [
        migrations.AddField(model_name="letter", name="listed", field=models.JSONField(blank=True, null=True))
    ]
