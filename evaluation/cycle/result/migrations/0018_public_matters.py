"""Let a comment on a ballot be a public matter, and have a topic across the plan."""

from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ("result", "0017_own_steps"),
    ]

    operations = [
        migrations.AddField(
            model_name="voterremark",
            name="is_public",
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name="voterremark",
            name="label",
            field=models.CharField(blank=True, db_default="", default="", max_length=200),
        ),
    ]
