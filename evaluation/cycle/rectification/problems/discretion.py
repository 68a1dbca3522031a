"""Keeps the voters behind an item out of what the office writes for its deputy."""

from evaluation.base.core.free_text.marks import Mark, without_marks
from evaluation.base.core.free_text.personal_details import places_of
from evaluation.cycle.opinion.marking import Marker
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.problems.raised import opinions_behind


def without_voters(text: str, item: Item) -> str:
    """Mask what is marked in those voters' own words. Other names stay: a remark may say whom to turn to.

    Not for a deputy's own text, in which a mask would confirm a guess.
    """
    opinions = opinions_behind(Item.objects.filter(pk=item.pk))
    said = [words for opinion in opinions for words in (opinion.own_words, opinion.resolved_note)]
    if not said:
        return text
    said += item.disputes.values_list("note", flat=True)
    marker = Marker(item.assessment)
    passages = {words[mark.start : mark.end] for words in said for mark in marker(words).marks}
    return without_marks(text, [Mark(*span, "name") for span in places_of(text, passages)])


def as_passed_on(text: str, item: Item) -> str:
    """A voter's note for the deputy: nobody reads it first, so all its marks are masked."""
    note = without_voters(text, item)
    return without_marks(note, Marker(item.assessment)(note).marks)
