"""Each action on a case is logged as both an audit event and a user-visible step."""

from typing import TYPE_CHECKING, Any, cast

from django.db.models import Model, QuerySet

from evaluation.base.cases.changes import changes_between, snapshot_of
from evaluation.base.cases.models import Case, Step
from evaluation.base.core.recording import happened_at, recording_of
from evaluation.base.core.transitions import Facts, Transition

if TYPE_CHECKING:
    from evaluation.base.roster.models import Membership


class OfCase[M: Model](Transition[M]):
    """A case transition. `words` is saved only in the step; `due_on` is also saved in the audit log."""

    def touches(self, case: M) -> list[QuerySet[Any]]:  # noqa: ARG002 - for subclasses
        """The rows that the action may change, the case first. With any, the step can be taken back."""
        return []

    def lock(self, by: Membership, subject: Model) -> tuple[M, Model]:
        case, changed = super().lock(by, subject)
        if touched := self.touches(case):
            vars(case)["_before_step"] = touched, snapshot_of(touched)
        return case, changed

    def log(self, by: Membership, about: Model, facts: Facts) -> None:
        words = str(facts.get("words") or "")
        due_on = cast("str | None", facts.get("due_on"))
        touched, before = vars(about).pop("_before_step", ((), None))
        Step.objects.create(
            case=cast("Case", about),
            by=by,
            action=self.name,
            words=words,
            due_on=due_on,
            due_words=str(facts.get("due_words") or ""),
            at=happened_at(by),
            recording=recording_of(by),
            changes=changes_between(before, snapshot_of(touched)) if before else None,
        )
        super().log(by, about, {name: fact for name, fact in facts.items() if name != "words"})
