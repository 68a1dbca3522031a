from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class P:
    """A placeholder: its name in a template (Chinese) and its meaning (English)."""

    name: str
    meaning: str
