"""Remove the copies of confidential titles from duty records, and of any title from the step that notes a merger."""

from typing import Any

from django.db import migrations


def remove_copies(apps: Any, schema_editor: Any) -> None:
    database = schema_editor.connection.alias
    records = apps.get_model("duty", "Record").objects.using(database)
    for suggestion in apps.get_model("suggestion", "Suggestion").objects.using(database).filter(is_confidential=True):
        kind = "议案" if suggestion.kind == "motion" else "建议"
        name = f"{suggestion.series}第{suggestion.number}号{kind}" if suggestion.number else f"代表{kind}"
        mandates = suggestion.signers.values_list("mandate", flat=True)
        sources = [f"suggestion:{suggestion.pk}:{mandate}{key}" for mandate in mandates for key in ("", ":key")]
        records.filter(source__in=sources).update(title=name)
    for step in apps.get_model("cases", "Step").objects.using(database).filter(action="suggestion.merge"):
        number = step.words.partition("\u3000")[0]
        if number.isdecimal():
            step.words = f"第{number}号"
            step.save(update_fields=["words"])


class Migration(migrations.Migration):
    dependencies = [("suggestion", "0001_initial"), ("duty", "0001_initial"), ("cases", "0001_initial")]

    operations = [migrations.RunPython(remove_copies, migrations.RunPython.noop)]
