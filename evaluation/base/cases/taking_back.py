"""Taking back the latest step of a case. It stays in the history under another name, which nothing counts."""

from collections.abc import Collection, Mapping
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet, Subquery
from django.utils.translation import gettext as _

from evaluation.base.cases.changes import Change, revert
from evaluation.base.cases.errors import NoStepToTakeBack
from evaluation.base.cases.models import Case, Photo, Step
from evaluation.base.core.errors import ChangedMeanwhile
from evaluation.base.core.models import Recording
from evaluation.base.core.recording import withdraw_recordings
from evaluation.base.core.transitions import Condition
from evaluation.base.core.undoing.taking_back import delete_files

UNDONE = "cases.undone"  # the action of a step that was taken back
# these stand in nobody's way
PASSED_OVER = (
    UNDONE,
    "suggestion.take_back_step",
    "suggestion.undone_answer",
    "suggestion.undo_answer",
    "station.take_back_step",
    "station.new_slip",
)


def standing_steps() -> QuerySet[Step]:
    return Step.objects.exclude(action__in=PASSED_OVER)


def latest_step(*conditions: Q, **lookups: Any) -> Q:
    """Selects the cases whose latest standing step is like this."""
    latest = standing_steps().filter(case=OuterRef(OuterRef("pk"))).order_by("-pk").values("pk")[:1]
    return Q(Exists(Step.objects.filter(*conditions, pk=Subquery(latest), **lookups)))


def has_step(derivable: Collection[str]) -> Condition:
    """The latest step has stored its changes, or is of a kind whose changes follow from the history."""
    return Condition(latest_step(Q(changes__isnull=False) | Q(action__in=derivable)), NoStepToTakeBack)


def last_before(step: Step, actions: Collection[str]) -> Step | None:
    return Step.objects.filter(case=step.case_id, pk__lt=step.pk, action__in=list(actions)).last()


def step_to_take_back(case: Case, seen: int | None = None) -> Step:
    """`seen` is the key of the step that the page named. Raises ChangedMeanwhile, as after a second press."""
    step = standing_steps().filter(case=case.pk).latest("pk")
    if seen is not None and seen != step.pk:
        raise ChangedMeanwhile
    return step


def changes_of(step: Step) -> list[Change]:
    return [Change(*change) for change in step.changes or ()]


def take_back(step: Step, changes: list[Change]) -> None:
    """Revert the changes and mark the step. Raises StepBuiltOn."""
    photos = [change.pk for change in changes if change.model == "cases.photo" and change.before is None]
    delete_files(Photo.objects.filter(pk__in=photos), "image")
    revert(changes)
    withdraw_recordings(Recording.objects.filter(pk=step.recording_id or 0))
    step.action, step.undone_action, step.changes = UNDONE, step.action, None
    step.save(update_fields=["action", "undone_action", "changes"])


def name_of_step(step: Step, names: Mapping[str, Any]) -> object:
    if step.action == UNDONE:
        return _("%(what)s (taken back later)") % {"what": names[step.undone_action]}
    return names[step.action]


def words_of_step(step: Step) -> str:
    """What was taken back may have been meant for somebody else, so nobody reads it here any more."""
    return "" if step.action == UNDONE else step.words


def latest_in_words(case: Case, names: Mapping[str, Any]) -> tuple[int, object]:
    """The key and name of the step that would be taken back, for `Reversal.last`."""
    step = standing_steps().filter(case=case.pk).last()
    return (step.pk, names[step.action]) if step else (0, "")
