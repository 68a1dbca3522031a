"""Taking back imported replies. The history keeps that there was one, and the deputies are told."""

from datetime import date
from typing import Any

from django.utils.translation import gettext as _

from evaluation.base.cases.models import Step
from evaluation.base.cases.states import Outcome
from evaluation.base.core import todos
from evaluation.base.core.models import Notice, Recording
from evaluation.base.core.recording import withdraw_recordings
from evaluation.base.roster.errors import ImportBuiltOn
from evaluation.base.roster.models import Membership
from evaluation.work.suggestion.actions.notifications import notify, signers
from evaluation.work.suggestion.actions.searching import update_search_index
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.states import State
from evaluation.work.suggestion.transitions import ANSWER
from evaluation.work.suggestion.wording import REPLY_UNDONE


def before_reply(suggestion: Suggestion) -> dict[str, Any]:
    """What a reply overwrites, as JSON for `undo_reply`."""
    return {
        "suggestion": suggestion.pk,
        "turn": suggestion.turn,
        "clock_from": suggestion.clock_from.isoformat() if suggestion.clock_from else None,
        "promises": dict(suggestion.promises.values_list("pk", "outcome")),
    }


def worked_with(suggestion: Suggestion) -> ImportBuiltOn:
    why = _("Suggestion no. %(number)s has since been worked with. Its page shows what happened.")
    return ImportBuiltOn(why=why % {"number": suggestion.number})


def reply_step(suggestion: Suggestion, before: dict[str, Any]) -> Step:
    """The imported reply's step. Raises ImportBuiltOn after any later one, or a decision on showing it in public."""
    step = suggestion.steps.last()
    is_reviewed = Suggestion.objects.filter(pk=suggestion.pk, approval__seen_turn__gte=suggestion.turn).exists()
    if step is None or step.action != ANSWER.name or suggestion.turn != before["turn"] + 1 or is_reviewed:
        raise worked_with(suggestion)
    return step


def undo_reply(before: dict[str, Any], by: Membership) -> None:
    """Call in a transaction. Raises ImportBuiltOn."""
    suggestion = Suggestion.objects.select_for_update(of=("self",), no_key=True).get(pk=before["suggestion"])
    step = reply_step(suggestion, before)
    ANSWER.permit(by, suggestion)
    suggestion.replies.filter(turn=suggestion.turn).delete()
    suggestion.promises.exclude(pk__in=before["promises"]).delete()
    replaced = [pk for pk, outcome in before["promises"].items() if outcome == Outcome.OPEN]
    suggestion.promises.filter(pk__in=replaced).update(outcome=Outcome.OPEN, settled_on=None)
    Notice.objects.filter(about=f"suggestion:{suggestion.pk}:answered:{suggestion.turn}").delete()
    suggestion.state, suggestion.turn = State.HANDLING, before["turn"]
    suggestion.clock_from = date.fromisoformat(before["clock_from"]) if before["clock_from"] else None
    suggestion.save(update_fields=["state", "turn", "clock_from"])
    withdraw_recordings(Recording.objects.filter(pk=step.recording_id or 0))
    step.action = "suggestion.undone_answer"  # each step "suggestion.answer" has its reply
    step.save(update_fields=["action"])
    Step.objects.create(case=suggestion, by=by, action="suggestion.undo_answer")
    update_search_index(suggestion)
    notify(suggestion, signers(suggestion), REPLY_UNDONE, once=f"undone:{step.pk}")
    todos.refresh(Suggestion, [suggestion.pk])
