"""Counts words (字数) as Microsoft Word does. Start with `count`.

The count is the number of Chinese characters plus the number of other words. Each Han, kana, Hangul, full-width or CJK
character counts as one Chinese character. Any other run of characters counts as one word, which ends at a space or a
Chinese character. `classes.py` lists all cases, and how certain each is.
"""

from documents.wordcount.counter import Count, count

__all__ = ["Count", "count"]
