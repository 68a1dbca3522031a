"""Fill patterns for grades on hall screens, charts and documents, named as in `ui/patterns.html`.

The best and the worst grade always look the same, however many lie between them. Abstained and invalid
never share a pattern with a grade.
"""

ABSTAINED = "g0"
INVALID = "gx"
OF_SCALE = {1: "1", 2: "17", 3: "147", 4: "1247", 5: "12457", 6: "123457", 7: "1234567"}


def patterns_of(grades: int) -> list[str]:
    """One pattern per grade, best first. Patterns repeat after seven grades."""
    chosen = OF_SCALE[min(max(grades, 1), 7)]
    return [f"g{chosen[index % len(chosen)]}" for index in range(grades)]
