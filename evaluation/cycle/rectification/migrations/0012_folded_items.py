from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("rectification", "0011_listed_by_the_office"),
    ]

    operations = [
        migrations.AddField(
            model_name="decision",
            name="folded",
            field=models.JSONField(blank=True, null=True),
        ),
    ]
