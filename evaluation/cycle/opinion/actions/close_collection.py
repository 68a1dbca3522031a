from django.db.models import Max
from django.utils.translation import gettext as _

from evaluation.base.core.recording import check_not_before, discard_recording, recording_of
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.opinion.errors import CollectionOpen
from evaluation.cycle.opinion.models import CollectionClosing, OpinionPoster
from evaluation.cycle.opinion.queries import counted_opinions, last_heard
from evaluation.cycle.opinion.transitions import CLOSE, REOPEN
from evaluation.cycle.plan.actions.closing import close, reopen
from evaluation.cycle.plan.models import Assessment


@action(CLOSE)
def close_collection(*, assessment: Assessment, by: Membership) -> Logged[Assessment]:
    """End the collection about one deputy: nothing more comes in, and its posters come down.

    Closing what is closed changes nothing. Raises NotCollected where the plan has no such stage.
    """
    closing = close(CollectionClosing, assessment, by)
    if closing is None:
        discard_recording(by)
        return Logged(assessment, facts=None)
    if recording := recording_of(by):
        check_not_before(by, last_heard(assessment), _("That is the day of the last opinion."))
        reopened = assessment.collectionclosings.aggregate(last=Max("reopened_at"))["last"]
        check_not_before(by, reopened, _("That is the day on which the collection was reopened."))
        closing.recording = recording
        closing.save(update_fields=["recording"])
    OpinionPoster.objects.filter(assessment=assessment, closed_at=None).update(closed_at=closing.closed_at)
    return Logged(assessment, {"kept": counted_opinions(assessment).count()})


@action(REOPEN)
def reopen_collection(*, assessment: Assessment, reason: str, by: Membership) -> Logged[Assessment]:
    """Open a collection again that was closed by mistake or too early; the posters that came down hang again.

    Honest only until the meeting at which the deputy reports is ready: its papers carry what was collected.
    Raises CollectionPast, CollectionOpen, ReasonMissing.
    """
    closing = reopen(CollectionClosing, assessment, reason, by)
    if closing is None:
        raise CollectionOpen(name=assessment.subject.name)
    OpinionPoster.objects.filter(assessment=assessment, closed_at=closing.closed_at).update(closed_at=None)
    return Logged(assessment, {"turn": closing.turn})
