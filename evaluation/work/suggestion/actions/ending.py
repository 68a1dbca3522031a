"""What goes with a suggestion that ends without an answer, and the release of those merged into it."""

from django.dispatch import receiver

from evaluation.base.cases.links import log_release, release_waiting
from evaluation.base.cases.models import Case
from evaluation.base.cases.promises import end_open_promise
from evaluation.base.cases.signals import ended_unanswered
from evaluation.base.cases.states import Outcome
from evaluation.base.core.recording import happened_on
from evaluation.base.roster.models import Membership
from evaluation.work.suggestion.actions.common import notify, occasion, signers
from evaluation.work.suggestion.deadlines import restart_clock
from evaluation.work.suggestion.models import Signer, Suggestion
from evaluation.work.suggestion.states import State
from evaluation.work.suggestion.wording import RELEASED


def end_unanswered(suggestion: Suggestion, by: Membership) -> None:
    end_open_promise(suggestion.pk, Outcome.ENDED, happened_on(by))
    release_waiting(suggestion, by)


@receiver(ended_unanswered)
def release_merged(ended: Case, by: Membership, **_kwargs: object) -> None:
    """Each awaits its own assignment again."""
    merged = Suggestion.objects.filter(merged_into=ended.pk, state=State.MERGED).order_by("pk")
    for suggestion in merged.select_for_update(of=("self",), no_key=True):
        suggestion.state, suggestion.merged_into = State.NUMBERED, None
        suggestion.save(update_fields=["state", "merged_into"])
        restart_clock(suggestion, happened_on(by))
        Signer.objects.filter(suggestion=suggestion, by_merger=True).delete()  # theirs are released too
        notify(suggestion, signers(suggestion), RELEASED, once=occasion(suggestion, "released"))
        log_release(suggestion, by, "suggestion.release")
