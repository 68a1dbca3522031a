"""What a recogniser returns. Pure: no Django."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any

from evaluation.cycle.plan.recognition.text import SchemeText, Sentence


@dataclass(frozen=True, slots=True)
class Finding:
    """A value, as the plan keeps it, and the sentences that it was read from.

    `sure` is false where the sentence can mean something else as well: then people are asked. `value` None: the
    sentence speaks of the rule, in words that this product does not know.
    """

    value: Any
    sentences: tuple[Sentence, ...]
    sure: bool = True


Recogniser = Callable[[SchemeText], Iterator[Finding]]


@dataclass(frozen=True, slots=True)
class Fact:
    """All findings about one rule."""

    findings: tuple[Finding, ...]

    @property
    def options(self) -> tuple[Finding, ...]:
        """The different values that were found, in the order of the text."""
        values: list[Any] = []
        for finding in self.findings:
            if finding.value is not None and finding.value not in values:
                values.append(finding.value)
        return tuple(next(found for found in self.findings if found.value == value) for value in values)

    @property
    def is_certain(self) -> bool:
        """Whether the text gives exactly one unambiguous value."""
        return len(self.options) == 1 and all(finding.sure for finding in self.findings)

    @property
    def value(self) -> Any:
        """The value of a certain fact."""
        return self.options[0].value

    @property
    def basis(self) -> str:
        """The clauses that state it: 方案四（一）4、四（二）."""
        return basis_of(self.findings[0].sentences)


def basis_of(sentences: tuple[Sentence, ...]) -> str:
    clauses = list(dict.fromkeys(sentence.clause for sentence in sentences))
    return "方案" + ("、".join(clause for clause in clauses if clause) or "前言")
