"""What is public stays public, except suggestions that may hold a voter's words or name a confidential one's author."""

from typing import Any

from django.db import migrations
from django.db.models import Max, Q

from evaluation.work.station.migrations._released_patterns import masked


def keep_public(apps: Any, schema_editor: Any) -> None:
    database = schema_editor.connection.alias
    approval = apps.get_model("public", "Approval")
    suggestions = apps.get_model("suggestion", "Suggestion").objects.using(database)
    sites = apps.get_model("public", "Site").objects.using(database)
    private = suggestions.filter(Q(from_voters=True) | Q(is_confidential=True))
    public = (
        suggestions.filter(congress__in=[site.congress_id for site in sites if "suggestions" in site.parts])
        .exclude(state__in=["draft", "submitted", "letter", "withdrawn"])
        .exclude(pk__in=private.values("pk"))
        .exclude(pk__in=private.exclude(merged_into=None).values("merged_into"))
    )
    rows = public.annotate(last=Max("promises", default=0)).values_list("pk", "title", "lock_version", "turn", "last")
    approval.objects.using(database).bulk_create(
        [
            approval(
                suggestion_id=pk, is_public=True, title=masked(title), version=version, seen_turn=turn, turn=turn,
                last_promise=last,
            )
            for pk, title, version, turn, last in rows
        ],
        batch_size=500,
    )  # fmt: skip


def forget(apps: Any, schema_editor: Any) -> None:
    apps.get_model("public", "Approval").objects.using(schema_editor.connection.alias).filter(by=None).delete()


class Migration(migrations.Migration):
    dependencies = [("public", "0002_approval")]

    operations = [migrations.RunPython(keep_public, forget)]
