"""Give each opinion of a stored group the group's title as its topic across the plan."""

from django.db import migrations
from django.db.models import OuterRef, Subquery


def label_grouped(apps, schema_editor):
    titles = apps.get_model("opinion", "OpinionTopic").objects.filter(pk=OuterRef("topic")).values("title")
    grouped = apps.get_model("opinion", "Opinion").objects.using(schema_editor.connection.alias).exclude(topic=None)
    grouped.update(label=Subquery(titles))


class Migration(migrations.Migration):
    dependencies = [("opinion", "0010_public_matters")]

    operations = [migrations.RunPython(label_grouped, migrations.RunPython.noop)]
