"""Chooses the words for the subjects that a page or a paper is about (`documents.vocabulary`).

The words for each kind of subject are a variant of the language, which Django activates like any other.
"""

from collections.abc import Iterator
from contextlib import contextmanager

from django.conf import settings
from django.utils import translation

from documents.numerals import chinese_number
from documents.vocabulary import PRIVATE_USE, variant_for


def _language_and_variant() -> tuple[str, str]:
    language, mark, kind = (translation.get_language() or settings.LANGUAGE_CODE).partition(PRIVATE_USE)
    return language, mark + kind


def plain_language() -> str:
    """The reader's language as in `settings.LANGUAGES`, whichever subjects the page is about."""
    return _language_and_variant()[0]


def term_in_words(number: int) -> str:
    """Return a term's number as the reader's language writes it: the 五 of 第五届, or 5."""
    return chinese_number(number) if plain_language().startswith("zh") and number in range(100) else str(number)


@contextmanager
def speaking_of(subjects: str) -> Iterator[None]:
    """Inside, messages are worded for these subjects."""
    with translation.override(plain_language() + variant_for(subjects)):
        yield


def speak_of(subjects: str) -> None:
    """For a view: messages are worded for these subjects until the request ends."""
    translation.activate(plain_language() + variant_for(subjects))


@contextmanager
def in_chinese() -> Iterator[None]:
    """For papers and stored texts: Chinese whoever asks, in the words for the same subjects."""
    with translation.override("zh-hans" + _language_and_variant()[1]):
        yield
