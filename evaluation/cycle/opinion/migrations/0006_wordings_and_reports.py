from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("opinion", "0005_imported")]

    operations = [
        migrations.AddField(
            model_name="opinion",
            name="shows_wording",
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name="opinionposter",
            name="shows_reports",
            field=models.BooleanField(db_default=False, default=False),
        ),
    ]
