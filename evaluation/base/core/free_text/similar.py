"""Measures how similar texts are. It only gives scores; it merges nothing and does not use the database.

Chinese has no spaces, so texts are compared by their bigrams, the pairs of adjacent characters
(Dice coefficient). For example, 「路灯坏了没人修」 and 「村口路灯坏了一直没人修」 share most of their bigrams.
"""

from collections import Counter, defaultdict
from collections.abc import Sequence
from functools import lru_cache
from heapq import nsmallest
from itertools import chain, pairwise

ALIKE = 0.5  # tuned on made-up opinions: lower groups unrelated problems, higher misses rewordings


@lru_cache(maxsize=4096)  # a year of titles is compared with each new one
def _pairs(text: str) -> frozenset[tuple[str, str]]:
    letters = [letter for letter in text.casefold() if letter.isalnum()]
    return frozenset(pairwise(letters)) or frozenset((letter, "") for letter in letters)


def likeness(one: str, other: str) -> float:
    """Return the similarity of two texts, from 0 (no bigram in common) to 1 (the same bigrams)."""
    a, b = _pairs(one), _pairs(other)
    return 2 * len(a & b) / (len(a) + len(b)) if a or b else 1.0


class Likeness:
    """An inverted index of bigrams, for comparing one text with many."""

    def __init__(self, texts: Sequence[str]) -> None:
        self.lengths = [len(_pairs(text)) for text in texts]
        self.having: dict[tuple[str, str], list[int]] = defaultdict(list)
        for number, text in enumerate(texts):
            for pair in _pairs(text):
                self.having[pair].append(number)

    def best_matches(self, text: str, most: int = 1) -> list[tuple[float, int]]:
        """Return the `most` best matches as (score, index). Ties keep the order of the list."""
        pairs = _pairs(text)
        shared = Counter(chain.from_iterable(self.having.get(pair, ()) for pair in pairs))
        length, lengths = len(pairs), self.lengths
        scored = [(-2 * count / (length + lengths[number]), number) for number, count in shared.items()]
        return [(-like, number) for like, number in nsmallest(most, scored)]
