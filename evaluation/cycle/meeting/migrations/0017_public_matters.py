"""Let a remark be a public matter, and have a topic across the plan."""

from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ("meeting", "0016_bodies_of_guests"),
    ]

    operations = [
        migrations.AddField(
            model_name="remark",
            name="is_public",
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name="remark",
            name="label",
            field=models.CharField(blank=True, db_default="", default="", max_length=200),
        ),
    ]
