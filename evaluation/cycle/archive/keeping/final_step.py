"""The step that makes a paper final, and how a later app tells the archive of its own."""

import hashlib
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass

from evaluation.base.roster.models import Congress
from evaluation.cycle.archive.models import KeptCopy


@dataclass(frozen=True, slots=True)
class FinalStep:
    """What made a paper final. Its copy stands as long as the records give a step with this name.

    `corrects`: whether the copy of an earlier step stays on record, and the new copy is marked as its correction.
    `takes_print`: the step was done with the paper that the office had printed, whatever the facts say by now.
    """

    name: str
    corrects: Callable[[KeptCopy], bool] = lambda _copy: False
    takes_print: bool = False


FinalSteps = Mapping[str, FinalStep]  # by the key of the paper


@dataclass(frozen=True, slots=True)
class FinalPapers:
    """One kind of `OFFICE_PAPERS` that is kept: its final steps, and the actions that take or undo them.

    `rows`: for a letter that lists what no earlier one has. Given its key, it returns the key and name of each row.
    """

    steps: Callable[[Congress], FinalSteps] = lambda _congress: {}
    after: Collection[str] = ()
    rows: Callable[[Congress, str], Mapping[str, str]] = lambda _congress, _key: {}


def step_name(*facts: object) -> str:
    """Return a name that changes whenever one of these facts does."""
    return hashlib.sha256("|".join(map(str, facts)).encode()).hexdigest()[:16]
