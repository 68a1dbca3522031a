"""The investigation report, the responses and the leaders' remarks, as the minute-taker types them."""

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.errors import EmptyRemark
from evaluation.cycle.meeting.models import Meeting, Speech
from evaluation.cycle.meeting.transitions import ADD_SPEECH, CHANGE_SPEECH, REMOVE_SPEECH


@action(ADD_SPEECH)
def add_speech(*, meeting: Meeting, kind: str, by: Membership, speaker: str = "", text: str = "") -> Logged[Speech]:
    """Sent twice, it is kept once. Raises EmptyRemark."""
    speech, is_new = meeting.speeches.get_or_create(defaults=None, kind=kind, **_words(speaker, text))
    return Logged(speech, {"kind": kind} if is_new else None)


@action(CHANGE_SPEECH)
def change_speech(*, speech: Speech, kind: str, by: Membership, speaker: str = "", text: str = "") -> Logged[None]:
    """Raises EmptyRemark."""
    Speech.objects.filter(pk=speech.pk).update(kind=kind, **_words(speaker, text))
    return Logged(None, {"kind": kind})


@action(REMOVE_SPEECH)
def remove_speech(*, speech: Speech, by: Membership) -> Logged[None]:
    Speech.objects.filter(pk=speech.pk).delete()
    return Logged(None, {"kind": speech.kind})


def _words(speaker: str, text: str) -> dict[str, str]:
    if not (speaker.strip() or text.strip()):
        raise EmptyRemark
    return {"speaker": speaker.strip(), "text": text.strip()}
