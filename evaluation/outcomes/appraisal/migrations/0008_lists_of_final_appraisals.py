"""A final appraisal named its commended deputies by its band or quota. They become the year's list."""

from django.db import migrations
from django.db.models import F, Q
from django.utils import timezone


def keep_lists(apps, schema_editor):
    Commendation = apps.get_model("appraisal", "Commendation")
    for appraisal in apps.get_model("appraisal", "Appraisal").objects.exclude(finalised_at=None):
        day, rows, bands = timezone.localdate(appraisal.finalised_at), appraisal.deputy_appraisals, appraisal.data["bands"]
        if appraisal.data.get("quota"):
            best = rows.filter(honour__in=["within", "chosen"])
        elif bands:
            in_office = Q(mandate__ended_on=None) | Q(mandate__ended_on__gt=day)
            stayed_to_the_end = Q(mandate__ended_on=F("mandate__term__ended_on"))
            best = rows.filter(in_office | stayed_to_the_end, band=bands[0]["title"], talk=False)
        else:
            continue
        commendation = Commendation.objects.create(
            congress_id=appraisal.congress_id, year=appraisal.year, term_id=appraisal.term_id, decided_on=day
        )
        commendation.mandates.set(best.values_list("mandate", flat=True))


class Migration(migrations.Migration):
    dependencies = [("appraisal", "0007_commendations")]
    operations = [migrations.RunPython(keep_lists, migrations.RunPython.noop)]
