from collections.abc import Mapping

from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Congress, Membership
from evaluation.cycle.meeting.errors import UnknownPlaceholder
from evaluation.cycle.meeting.models import HostWords
from evaluation.cycle.meeting.transitions import WORD_HOST
from evaluation.cycle.meeting.wording import WORDING, unknown_placeholders


@action(WORD_HOST)
def word_host(*, congress: Congress, words: Mapping[str, str], by: Membership) -> Logged[None]:
    """Word the host's sentences, by kind of step; an empty one is the default again. Raises UnknownPlaceholder."""
    for kind, text in words.items():
        if wrong := unknown_placeholders(kind, text):
            raise UnknownPlaceholder(step=WORDING[kind].label, places=join_words(wrong))
    before = dict(congress.host_words.values_list("step", "text"))
    changed = {kind: text.strip() for kind, text in words.items() if text.strip() != before.get(kind, "")}
    congress.host_words.filter(step__in=changed).delete()
    HostWords.objects.bulk_create(HostWords(congress=congress, step=kind, text=t) for kind, t in changed.items() if t)
    return Logged(None, {"steps": " ".join(changed)} if changed else None)
