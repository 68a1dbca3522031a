"""Take the day from the site's time zone, not the computer's. The table does not change."""

from django.db import migrations, models
from django.utils import timezone


class Migration(migrations.Migration):
    dependencies = [("opinion", "0008_fields_of_collating")]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.AlterField("opinion", "made_on", models.DateField(default=timezone.localdate, editable=False)),
            ],
        ),
    ]
