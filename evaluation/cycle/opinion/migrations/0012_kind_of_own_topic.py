"""Let an office say whether a topic of its own is a public matter."""

from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ("opinion", "0011_groups_give_labels"),
    ]

    operations = [
        migrations.AddField(
            model_name="owntopic",
            name="is_public",
            field=models.BooleanField(blank=True, null=True),
        ),
    ]
