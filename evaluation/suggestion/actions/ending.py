"""What goes with a suggestion that ends without an answer, and the release of those merged into it."""

from evaluation.cases.links import log_release, register_release, release_waiting
from evaluation.cases.models import Case
from evaluation.cases.promises import end_open_promise
from evaluation.cases.states import Outcome
from evaluation.core.recording import happened_on
from evaluation.roster.models import Membership
from evaluation.suggestion.actions.notifications import notify, occasion, signers
from evaluation.suggestion.deadlines import restart_clock
from evaluation.suggestion.models import Signer, Suggestion
from evaluation.suggestion.states import State
from evaluation.suggestion.wording import RELEASED


def end_unanswered(suggestion: Suggestion, by: Membership) -> None:
    end_open_promise(suggestion.pk, Outcome.ENDED, happened_on(by))
    release_waiting(suggestion, by)


@register_release
def release_merged(ended: Case, by: Membership) -> None:
    """Each awaits its own assignment again."""
    merged = Suggestion.objects.filter(merged_into=ended.pk, state=State.MERGED).order_by("pk")
    for suggestion in merged.select_for_update(of=("self",), no_key=True):
        suggestion.state, suggestion.merged_into = State.NUMBERED, None
        suggestion.save(update_fields=["state", "merged_into"])
        restart_clock(suggestion, happened_on(by))
        Signer.objects.filter(suggestion=suggestion, by_merger=True).delete()  # theirs are released too
        notify(suggestion, signers(suggestion), RELEASED, once=occasion(suggestion, "released"))
        log_release(suggestion, by, "suggestion.release")
