from django.db import migrations
from django.db.models import F, OuterRef, Subquery


def fill_copies(apps, _schema_editor):
    """Each copy is of its plan's congress, and each print was downloaded when it was kept."""
    copies = apps.get_model("archive", "KeptCopy").objects
    plans = apps.get_model("plan", "Plan").objects.filter(pk=OuterRef("plan"))
    copies.update(congress=Subquery(plans.values("congress")))
    copies.filter(is_sent=False, paper__final=None).update(downloaded_at=F("at"))


class Migration(migrations.Migration):
    dependencies = [("archive", "0008_copies_of_final_steps")]

    operations = [migrations.RunPython(fill_copies, migrations.RunPython.noop)]
