"""The words for each kind of subject, and the rewording of messages, which are written about deputies.

Both stand in `wording/vocabulary.toml`. Only fixed text is reworded, before anything is filled in: what people typed
never changes. The wordings of papers are not reworded.
"""

import re
import tomllib
from functools import cache, lru_cache
from importlib.resources import files
from typing import Any, Final

DEPUTY: Final = "deputy"
PEOPLE: Final = (DEPUTY, "official")
MATTER: Final = "matter"
MIXED: Final = "mixed"  # for a list with the subjects of several plans
DECISION: Final = "decision"  # for the pages and papers of a 票决, in place of "matter"
NAME_OF_PAPER: Final = "names"  # in place of a kind of paper, for what papers are called
PRIVATE_USE: Final = "-x-"  # in a language tag (RFC 5646), before subtags of up to eight letters
_PLACEHOLDER = r"\{\{[^{}]*\}\}|%\(\w+\)[sd]|\{\w+\}"
_SLOT = re.compile(r"<(\w+)>")


@cache
def _tables() -> dict[str, Any]:
    return tomllib.loads(files("documents.wording").joinpath("vocabulary.toml").read_text(encoding="utf-8"))


def other_subjects() -> list[str]:
    """The kinds that have words of their own."""
    return [subjects for subjects in _tables()["words"] if subjects != DEPUTY]


def variant_for(subjects: str) -> str:
    """What is added to a language's code for the messages about these subjects: `zh-hans-x-official`."""
    return "" if subjects == DEPUTY else f"{PRIVATE_USE}{subjects:.8}"


def word_for(slot: str, subjects: str) -> str:
    """One word of a kind, such as its "subject" or its "review". A kind lists those that differ from its `like`."""
    words = _tables()["words"][subjects]
    return str(words[slot]) if slot in words else word_for(slot, words["like"])


def means_deputies(chinese: str) -> bool:
    """Whether a message speaks of what only deputies have, such as a term or a constituency."""
    return any(word in chinese for word in _tables()["only_deputies_have"])


@cache
def _phrases(subjects: str, paper: str) -> tuple[re.Pattern[str], dict[str, str]]:
    tables = _tables()
    phrases = (
        {kept: kept for kept in tables["kept"]}
        | tables["all"]
        | tables["only"].get(MATTER if subjects == DECISION else subjects, {})
    )
    phrases |= tables["papers"].get(paper, {})
    phrases = {old: _SLOT.sub(lambda slot: word_for(slot[1], subjects), new) for old, new in phrases.items()}
    phrases |= {_capital(old): _capital(new) for old, new in phrases.items() if old[0].islower()}
    if subjects == DECISION:
        phrases = {old: _of_a_decision(new) for old, new in phrases.items()} | tables[DECISION]
    return _pattern(phrases), phrases


def _of_a_decision(text: str) -> str:
    phrases: dict[str, str] = _tables()[DECISION]
    return _pattern(phrases).sub(lambda match: phrases.get(match[0], match[0]), text)


def _pattern(phrases: dict[str, str]) -> re.Pattern[str]:
    longest_first = map(re.escape, sorted(phrases, key=len, reverse=True))
    return re.compile("|".join([*longest_first, _PLACEHOLDER]))


def _capital(phrase: str) -> str:
    return phrase[:1].upper() + phrase[1:]


@lru_cache(maxsize=4096)
def reword(text: str, subjects: str, paper: str = "") -> str:
    """A fixed text of the product, for a plan with these subjects. `paper`: NAME_OF_PAPER for such a name."""
    if subjects == DEPUTY:
        return text
    pattern, phrases = _phrases(subjects, paper)
    return pattern.sub(lambda match: phrases.get(match[0], match[0]), text)
