"""A deputy may have reported more than once in a year."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [
        ("roster", "0015_other_terms"),
    ]

    operations = [
        migrations.AlterModelOptions(name="priorreport", options={"ordering": ["year", "day"]}),
        migrations.RemoveConstraint(model_name="priorreport", name="prior_once"),
    ]
