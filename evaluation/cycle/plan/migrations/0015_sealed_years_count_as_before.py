"""A year that is already sealed keeps its figures, which left referred problems out."""

from django.db import migrations


def keep_figures(apps, schema_editor):
    apps.get_model("plan", "Plan").objects.filter(state__in=("sealed", "finished")).update(counts_referred=False)


class Migration(migrations.Migration):
    dependencies = [("plan", "0014_counts_referred")]

    operations = [migrations.RunPython(keep_figures, migrations.RunPython.noop)]
