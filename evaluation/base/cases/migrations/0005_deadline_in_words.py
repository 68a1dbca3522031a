from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("cases", "0004_way_back"),
    ]

    operations = [
        migrations.AddField(
            model_name="step",
            name="due_words",
            field=models.CharField(blank=True, db_default="", default="", max_length=20),
        ),
    ]
