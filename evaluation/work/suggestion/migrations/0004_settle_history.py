"""Replies keep their promise, promises their days, and “resolved” is said only of what was done.

Signers whom a merger added are marked, and a suggestion merged into a withdrawn one awaits assignment again.
"""

import re
from typing import Any

from django.db import migrations
from django.db.models import Exists, OuterRef
from django.utils import timezone

SAYS_DONE = re.compile(r"(?:已经?|^)(?:得到|基本|部分|全部)*(?:解决|办成|采纳|落实)")


def _settle_promises(suggestion: Any, replies: list[Any]) -> None:
    promises, steps = list(suggestion.promises.order_by("pk")), list(suggestion.steps.order_by("pk"))
    keepings = iter(step.at for step in steps if step.action == "suggestion.keep_promise")
    endings = [step.at for step in steps if step.action.endswith((".withdraw", ".explain", ".close_rating"))]
    earlier = reply = None
    for promise, later in zip(promises, [*promises[1:], None], strict=False):
        if earlier and earlier.outcome == "missed":
            promise.postponed_from = earlier.postponed_from or earlier.due_on
        elif made := [each for each in replies if each.made_at <= promise.made_at and not each.promise]:
            reply = made[-1]
            reply.promise, reply.promised_on = promise.text, promise.due_on
        if promise.outcome == "open" and suggestion.state in {"withdrawn", "explained"}:
            promise.outcome = "ended"
        settled_at = {
            "kept": next(keepings, None) if promise.outcome == "kept" else None,
            "missed": later and later.made_at,
            "replaced": next((each.made_at for each in replies if reply and each.turn > reply.turn), None),
            "ended": max(endings, default=None),
        }.get(promise.outcome)
        promise.settled_on = timezone.localdate(settled_at) if settled_at else None
        promise.department_id = reply.department_id if reply else None
        promise.save()
        earlier = promise


def settle(apps: Any, _schema: Any) -> None:
    suggestions, signers = (apps.get_model("suggestion", name).objects for name in ("Suggestion", "Signer"))
    for suggestion in suggestions.filter(turn__gt=0).defer("situation", "proposal").iterator():
        replies = list(suggestion.replies.select_related("by").order_by("turn"))
        lead = suggestion.handlings.filter(leads=True).values_list("department", flat=True).first()
        for reply in replies:
            reply.department_id, reply.is_done = reply.by.department_id or lead, bool(SAYS_DONE.search(reply.class_words))
        _settle_promises(suggestion, replies)
        for reply in replies:
            reply.save()
        if suggestion.state == "solved" and any(each.turn == suggestion.turn and not each.is_done for each in replies):
            suggestions.filter(pk=suggestion.pk).update(state="closed")
    copied_from = signers.filter(
        suggestion__merged_into=OuterRef("suggestion"), mandate=OuterRef("mandate"), signed_at=OuterRef("signed_at")
    )
    signers.filter(Exists(copied_from), leads=False).update(by_merger=True)
    stranded = list(suggestions.filter(state="merged", merged_into__state="withdrawn").values_list("pk", flat=True))
    signers.filter(suggestion__in=stranded, by_merger=True, ratings=None).delete()
    suggestions.filter(pk__in=stranded).update(state="numbered", merged_into=None)


class Migration(migrations.Migration):
    dependencies = [("suggestion", "0003_promise_history"), ("cases", "0003_promise_history")]
    operations = [migrations.RunPython(settle, migrations.RunPython.noop)]
