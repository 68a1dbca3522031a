"""An office's own additions to the list of topics."""

from evaluation.base.core.free_text.submissions import LONGEST
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Congress, Membership
from evaluation.cycle.opinion.models import OwnTopic
from evaluation.cycle.opinion.rules import LONGEST_TITLE
from evaluation.cycle.opinion.topics.proposing import split_words
from evaluation.cycle.opinion.transitions import ADD_WORDS, REMOVE_WORDS


@action(ADD_WORDS)
def add_topic_words(
    *, congress: Congress, title: str, words: str, by: Membership, replaces: str = ""
) -> Logged[OwnTopic]:
    """Add words to a topic, which is new if no topic has the title. `replaces` is the title of a corrected entry."""
    OwnTopic.objects.filter(congress=congress, title=replaces).delete()
    topic, _is_new = OwnTopic.objects.get_or_create(congress=congress, title=clean_text(title, LONGEST_TITLE))
    topic.words = " ".join(split_words(f"{topic.words} {clean_text(words, LONGEST)}"))
    topic.save(update_fields=["words"])
    return Logged(topic, {"title": topic.title})


@action(REMOVE_WORDS)
def remove_topic_words(*, congress: Congress, title: str, by: Membership) -> Logged[None]:
    """Take back all that the office added under this title."""
    removed, _by_model = OwnTopic.objects.filter(congress=congress, title=title).delete()
    return Logged(None, {"title": title} if removed else None)
