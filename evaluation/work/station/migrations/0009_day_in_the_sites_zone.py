"""Take the day from the site's time zone, not the computer's. The table does not change."""

from django.db import migrations, models
from django.utils import timezone


class Migration(migrations.Migration):
    dependencies = [("station", "0008_natural_order")]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.AlterField("concern", "made_on", models.DateField(default=timezone.localdate, editable=False)),
            ],
        ),
    ]
