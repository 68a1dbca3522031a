"""Sample facts for every paper, for a county and for a town. All people and places are fictitious.

The page about placeholders and the tests get them from `sample`.
"""

from documents.facts import Paper
from documents.samples import county, town

SCHEMES = ("county", "town")


def sample(kind: str, scheme: str = "county") -> Paper:
    """Return the sample facts of one paper. `kind` is a key of `documents.facts.PAPERS`."""
    made = county.papers() if scheme == "county" else town.papers()
    return made[kind]
