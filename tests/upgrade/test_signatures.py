"""Every public function, class and method of a release can be called as it could then."""

import pkgutil

import pytest

from tests.upgrade.signatures import broken_calls
from tests.upgrade.stored import RELEASES


def faults_of(line):
    name, bracket, arguments = line.partition("(")
    try:
        value = pkgutil.resolve_name(name)
    except (ImportError, AttributeError):
        return [f"{name} is gone"]
    return [f"{name}: {fault}" for fault in broken_calls(arguments[:-1], value)] if bracket else []


@pytest.mark.parametrize("recorded", sorted(RELEASES.glob("*/signatures.txt")), ids=lambda file: file.parent.name)
def test_all_that_a_release_defined_takes_its_arguments(recorded):
    lines = recorded.read_text("utf-8").splitlines()
    assert len(lines) > 5000
    faults = [fault for line in lines for fault in faults_of(line)]
    assert not faults, "\n".join(["Leave an alias for what moves, and give a new argument a default.", *faults])


@pytest.mark.parametrize(
    ("now", "fault"),
    [
        (lambda a, b=1, *, c: None, None),
        (lambda a, b=1, new=2, *, c=3, other=4: None, None),
        (lambda *args, **kwargs: None, None),
        (lambda a, *, c: None, "b is gone"),
        (lambda a, b, *, c: None, "b has no default"),
        (lambda a, b=1, *, c, new: None, "new has no default"),
        (lambda a, new=2, b=1, *, c: None, "b has another place"),
        (lambda a, *, b=1, c: None, "b cannot be given by its place"),
    ],
)
def test_a_change_that_breaks_a_call_is_noticed(now, fault):
    assert list(broken_calls("a, b=, *, c", now)) == ([fault] if fault else [])
