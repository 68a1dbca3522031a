"""Rosters wait and are kept among the other imports, so their own two models go.

The tables stay: during an upgrade the last release still runs beside the new schema. They are emptied, because they
hold telephone numbers, and they lose their foreign keys, so that they never keep an office or an account from going.
A new installation never has them.
"""

from django.conf import settings
from django.db import migrations, models


def loosened(model, field, to):
    key = models.ForeignKey(to, models.DO_NOTHING, related_name="+", db_constraint=False)
    return migrations.AlterField(model, field, key)


class Migration(migrations.Migration):
    dependencies = [("roster", "0018_rosters_among_imports")]

    operations = [
        loosened("uploadedtable", "congress", "roster.congress"),
        loosened("uploadedtable", "by", settings.AUTH_USER_MODEL),
        loosened("rosterimport", "congress", "roster.congress"),
        loosened("rosterimport", "by", "roster.membership"),
        migrations.SeparateDatabaseAndState(
            database_operations=[
                migrations.RunSQL("DELETE FROM roster_uploadedtable", migrations.RunSQL.noop),
                migrations.RunSQL("DELETE FROM roster_rosterimport", migrations.RunSQL.noop),
            ],
            state_operations=[migrations.DeleteModel("UploadedTable"), migrations.DeleteModel("RosterImport")],
        ),
        migrations.CreateModel(
            name="RosterImport",
            fields=[],
            options={"proxy": True, "indexes": [], "constraints": []},
            bases=("roster.tableimport",),
        ),
    ]
