from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("roster", "0004_ethnicity_and_education")]

    operations = [
        migrations.AddField(
            model_name="congress",
            name="higher_body",
            field=models.CharField(blank=True, db_default="", default="", max_length=80, verbose_name="Body that you report to"),
        ),
    ]
