from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("rectification", "0012_folded_items"),
    ]

    operations = [
        migrations.AddField(
            model_name="item",
            name="due_words",
            field=models.CharField(blank=True, db_default="", default="", max_length=20),
        ),
    ]
