"""Two fields served only the screen on which opinions were collated.

Their columns stay: during an upgrade the last release still runs beside the new schema.
"""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("opinion", "0007_later_state")]
    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.RemoveField("opinion", "is_checked"),
                migrations.RemoveField("opiniontopic", "listed_as"),
            ]
        ),
    ]
