"""The language of a voter's page, in the words for what is voted on."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.utils import translation

from documents.speaking import speaking_of
from voting.hooks import VOCABULARY
from voting.presenters.booth import DisplayOptions


@contextmanager
def speaking_to_voter(display: DisplayOptions, code: str) -> Iterator[None]:
    """Inside, messages are in the voter's language and name the ballot of this vote as its hall does."""
    with translation.override(display.language), speaking_of(VOCABULARY.answer(code)):
        yield
