from django.apps.registry import Apps
from django.db import migrations


def list_results(apps: Apps, _schema_editor: object) -> None:
    """A plan had one bulletin, which told of its last publication. That one gets the number 1, and so keeps it."""
    publications = apps.get_model("result", "Publication").objects
    for plan in set(publications.values_list("plan", flat=True)):
        *earlier, last = publications.filter(plan=plan).order_by("pk")
        for number, publication in enumerate((last, *earlier), 1):
            publication.number = number
            publication.assessments = list(publication.results.values_list("assessment", flat=True))
            publication.save(update_fields=["number", "assessments"])


class Migration(migrations.Migration):
    dependencies = [("result", "0012_publication_bulletins")]

    operations = [migrations.RunPython(list_results, migrations.RunPython.noop)]
