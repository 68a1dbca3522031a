"""The office's wording of what was raised. A later stage keeps it, and registers here."""

from collections.abc import Callable, Mapping

from evaluation.base.core.texts import bare
from evaluation.cycle.plan.models import Assessment

Provider = Callable[[Assessment], Mapping[str, str]]  # the words that were raised → the office's
_providers: list[Provider] = []


def register_wordings(provider: Provider) -> Provider:
    if provider not in _providers:
        _providers.append(provider)
    return provider


def in_office_words(assessment: Assessment) -> Callable[[str], str]:
    """Turns words that were raised into the office's; others stay as they are."""
    known = {bare(said): words for provider in _providers for said, words in provider(assessment).items()}
    return lambda said: known.get(bare(said), said)
