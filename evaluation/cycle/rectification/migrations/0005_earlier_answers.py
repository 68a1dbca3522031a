"""In a running year, what waited for nobody comes before the office: a voter's “not resolved”, a deputy's deadline.

Sealed years stay as they were sealed. Who listed an earlier item is not stored with it, so each counts as approved.
"""

from typing import Any

from django.db import migrations
from django.db.models import F, OuterRef, Q, Subquery


def bring_before_office(apps: Any, _editor: Any) -> None:
    running = apps.get_model("rectification", "Item").objects.filter(assessment__plan__state="running")
    disputes = apps.get_model("rectification", "Dispute").objects
    for opinion in apps.get_model("opinion", "Opinion").objects.filter(resolved=False):
        behind = Q(opinion=opinion) | Q(opinion__topic=opinion.topic_id or 0)
        for item in running.filter(behind).exclude(state="carried_over"):
            disputes.get_or_create(item=item, opinion=opinion, defaults={"note": opinion.resolved_note})
    plans = apps.get_model("cases", "Step").objects.filter(case=OuterRef("pk"), action="rectification.plan_item")
    planned = running.annotate(role=Subquery(plans.order_by("-pk").values("by__role")[:1]))
    own = planned.filter(role__in=["deputy", "department"], state__in=["under_way", "returned"])
    running.model.objects.filter(pk__in=list(own.values_list("pk", flat=True))).update(proposed_due_on=F("due_on"))


class Migration(migrations.Migration):
    dependencies = [("rectification", "0004_account")]

    operations = [migrations.RunPython(bring_before_office, migrations.RunPython.noop)]
