from typing import Any

from django.db import migrations, models


def follow_the_appraisal(apps: Any, schema_editor: Any) -> None:
    """A list keeps a number of its own only where the appraisal's differs."""
    using = schema_editor.connection.alias
    appraisals = apps.get_model("appraisal", "Appraisal").objects.using(using).order_by("-year", "-pk")
    for listed in apps.get_model("succession", "GroundList").objects.using(using):
        rules = appraisals.filter(congress=listed.congress_id).values_list("data", flat=True).first() or {}
        if listed.poor_years == rules.get("poor_years", 2):
            listed.poor_years = None
            listed.save(update_fields=["poor_years"])


class Migration(migrations.Migration):
    dependencies = [("succession", "0003_earlier_cases_by_law"), ("appraisal", "0001_initial")]

    operations = [
        migrations.AlterField("groundlist", "poor_years", models.PositiveSmallIntegerField(blank=True, null=True)),
        migrations.RunPython(follow_the_appraisal, migrations.RunPython.noop),
    ]
