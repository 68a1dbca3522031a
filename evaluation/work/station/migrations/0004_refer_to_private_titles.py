"""Notices refer to the titles of suggestions and concerns, and a “resolved” with a reissued code is counted apart."""

from collections import Counter
from typing import Any

from django.db import migrations
from django.db.models import Exists, F, OuterRef


def _of_suggestion(name: str, suggestion: Any) -> dict[str, str]:
    kind = "议案" if suggestion.kind == "motion" else "建议"
    neutral = f"{suggestion.series}第{suggestion.number}号{kind}" if suggestion.number else f"代表{kind}"
    return {name: neutral, f"{name}@": f"suggestion.suggestion:{suggestion.pk}"}


def _of_concern(name: str, concern: Any) -> dict[str, str]:
    return {name: f"{concern.station.name}第{concern.number}号群众意见", f"{name}@": f"station.concern:{concern.pk}"}


def _referring(facts: dict[str, Any], case: Any, refer: Any) -> dict[str, Any]:
    facts = dict(facts)
    if "what" in facts:  # a reminder: the to-do's name, a space, and the title as it was then
        what = str(facts["what"])
        todo = what.removesuffix(case.title).strip() if what.endswith(case.title) else what.partition(" ")[0]
        facts |= {"what": f"{todo} %(about)s", "about": ""}
    for name in {"title", "about"} & facts.keys():
        facts |= refer(name, case)
    if "other" in facts and case.merged_into_id:
        facts |= refer("other", case.merged_into)
    return facts


def refer_to_titles(apps: Any, schema_editor: Any) -> None:
    database = schema_editor.connection.alias
    notices = apps.get_model("core", "Notice").objects.using(database)
    suggestions = apps.get_model("suggestion", "Suggestion").objects.using(database).select_related("merged_into")
    concerns = apps.get_model("station", "Concern").objects.using(database).select_related("station")
    for folder, cases, refer in (("/suggestions/", suggestions, _of_suggestion), ("/concerns/", concerns, _of_concern)):
        ids = list(notices.filter(link__contains=folder).values_list("pk", flat=True))
        for start in range(0, len(ids), 500):
            batch = list(notices.filter(pk__in=ids[start : start + 500]))
            codes = [notice.link.partition(folder)[2].partition("/")[0] for notice in batch]
            by_code = {case.code: case for case in cases.filter(code__in=codes)}
            for notice, code in zip(batch, codes, strict=True):
                if code in by_code:
                    notice.facts = _referring(notice.facts, by_code[code], refer)
            notices.bulk_update(batch, ["facts"])


def count_apart(apps: Any, schema_editor: Any) -> None:
    database = schema_editor.connection.alias
    steps = apps.get_model("cases", "Step").objects.using(database)
    reissued = steps.filter(case=OuterRef("case"), action="station.new_slip", pk__lt=OuterRef("pk"))
    confirmed = steps.filter(Exists(reissued), action="station.confirm_solved").values("case")
    solved = apps.get_model("station", "Concern").objects.using(database).filter(state="solved", pk__in=confirmed)
    years = apps.get_model("station", "StationYear").objects.using(database)
    for (station, year), count in Counter(solved.values_list("station", "made_on__year")).items():
        rows = years.filter(station=station, year=year, solved__gte=count)
        rows.update(solved=F("solved") - count, solved_indirectly=count)


class Migration(migrations.Migration):
    dependencies = [
        ("station", "0003_solved_indirectly"),
        ("core", "0001_initial"),
        ("suggestion", "0002_neutral_titles"),
    ]

    operations = [
        migrations.RunPython(refer_to_titles, migrations.RunPython.noop),
        migrations.RunPython(count_apart, migrations.RunPython.noop),
    ]
