"""A concern's title stands in lists that units read, so it holds no telephone or identity card number."""

from typing import Any

from django.db import migrations

from evaluation.work.station.migrations._released_patterns import title_of


def mask_titles(apps: Any, editor: Any) -> None:
    alias = editor.connection.alias
    cases = apps.get_model("cases", "Case").objects.using(alias)
    concerns = apps.get_model("station", "Concern").objects.using(alias).filter(title__regex="[0-9０-９@＠]")
    for pk, title, text in list(concerns.values_list("pk", "title", "text")):
        if (masked := title_of(text)) != title:
            cases.filter(pk=pk).update(title=masked)


class Migration(migrations.Migration):
    dependencies = [("station", "0004_refer_to_private_titles")]
    operations = [migrations.RunPython(mask_titles, migrations.RunPython.noop)]
