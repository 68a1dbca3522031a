from evaluation.base.cases.models import CaseText
from evaluation.base.core.free_text.search import pairs_of
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.privacy import SIGNED_IN_CONFIDENCE
from evaluation.work.suggestion.queries import word_of


def update_search_index(one: Suggestion) -> None:
    """Rebuild the search index from the text, signers, units and replies. Call whenever any of them changes."""
    names = one.signers.exclude(SIGNED_IN_CONFIDENCE).values_list("mandate__deputy__name", flat=True)
    departments = one.handlings.values_list("department__name", flat=True)
    answers = one.replies.values_list("text", flat=True)
    own = [one.title, one.situation, one.proposal, str(one.number or ""), word_of(one.congress_id)]
    CaseText.objects.update_or_create(case=one, defaults={"pairs": pairs_of(*own, *names, *departments, *answers)})
