"""Let an opinion be about several deputies or none, be a public matter, and have a topic across the plan."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ("opinion", "0009_day_in_the_sites_zone"),
        ("plan", "0013_own_steps"),
    ]

    operations = [
        migrations.AddField(
            model_name="opinion",
            name="in_plan",
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name="opinions_about_nobody", to="plan.plan"),
        ),
        migrations.AddField(
            model_name="opinion",
            name="is_public",
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name="opinion",
            name="joint_code",
            field=models.CharField(blank=True, db_default="", default="", max_length=32),
        ),
        migrations.AddField(
            model_name="opinion",
            name="label",
            field=models.CharField(blank=True, db_default="", default="", max_length=200),
        ),
        migrations.AlterField(
            model_name="opinion",
            name="assessment",
            field=models.ForeignKey(blank=True, db_index=False, null=True, on_delete=django.db.models.deletion.PROTECT, related_name="opinions", to="plan.assessment"),
        ),
        migrations.AlterField(
            model_name="opinion",
            name="channel",
            field=models.CharField(choices=[("visit", "Visit"), ("forum", "Forum"), ("station", "Liaison station"), ("telephone", "Phone"), ("web", "Anonymous web form"), ("meeting", "At the meeting"), ("survey", "Survey")], max_length=10, verbose_name="channel"),
        ),
    ]
