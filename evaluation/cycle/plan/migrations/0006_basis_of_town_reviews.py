"""A town's open reviews no longer cite the Supervision Law, where that was our proposal and not the office's word."""

from django.db import migrations

PROPOSED = "《中华人民共和国各级人民代表大会常务委员会监督法》和年度监督工作计划"
OF_A_TOWN = "《中华人民共和国地方各级人民代表大会和地方各级人民政府组织法》和年度工作安排"


def cite_the_towns_law(apps, _schema_editor):
    plans = apps.get_model("plan", "Plan").objects.filter(congress__level="town", state__in=["draft", "running"])
    for plan in plans.exclude(subjects="deputy"):
        corrected = {}
        for key, entry in plan.parameters.items():
            if entry.get("source") != "local" and entry.get("basis", "").startswith("监督法"):
                corrected[key] = {**entry, "source": "default", "basis": "本系统建议"}
            if entry.get("source") != "local" and entry.get("value") == PROPOSED:
                corrected[key] = {**entry, "value": OF_A_TOWN}
        if corrected:
            plans.filter(pk=plan.pk).update(parameters={**plan.parameters, **corrected})


class Migration(migrations.Migration):
    dependencies = [("plan", "0005_other_subjects")]

    operations = [migrations.RunPython(cite_the_towns_law, migrations.RunPython.noop)]
