"""Records a release's public functions, classes and methods: `python -m tests.upgrade.signatures NAME [CHECKOUT]`.

Writes `releases/NAME/signatures.txt`, one line for each: `module:name(a, b=, *, c)`, where `=` stands for a default.
The list is made by the checkout's own code, in a process of its own.
"""

import inspect
import sys
from enum import Enum
from importlib import import_module
from inspect import Parameter
from pathlib import Path

import django

PACKAGES = ("config", "workflows", "evaluation", "voting", "documents")
BY_PLACE = (Parameter.POSITIONAL_ONLY, Parameter.POSITIONAL_OR_KEYWORD)
BY_NAME = (Parameter.POSITIONAL_OR_KEYWORD, Parameter.KEYWORD_ONLY)
ANY = (Parameter.VAR_POSITIONAL, Parameter.VAR_KEYWORD)


def signatures(source):
    for file in sorted(file for package in PACKAGES for file in (source / package).rglob("*.py")):
        parts = file.relative_to(source).with_suffix("").parts
        if "migrations" not in parts and parts[-1] != "__main__":
            module = import_module(".".join(parts).removesuffix(".__init__"))
            for name, value in _public(module):
                yield f"{module.__name__}:{name}{_arguments(value)}"


def _public(module):
    """What the module defines, and what a package hands on."""
    for name, value in vars(module).items():
        is_own = (inspect.isfunction(value) or inspect.isclass(value)) and value.__module__ == module.__name__
        if name.startswith("_") or not (is_own or (name in getattr(module, "__all__", ()) and callable(value))):
            continue
        yield name, value
        if is_own and inspect.isclass(value):
            for member, held in vars(value).items():
                function = getattr(held, "__func__", held)
                if member[0] != "_" and inspect.isfunction(function) and function.__module__ == module.__name__:
                    yield f"{name}.{member}", getattr(value, member)


def _arguments(value):
    """Empty where Python, not the release, decides them."""
    if inspect.isclass(value) and issubclass(value, Enum):
        return ""
    try:
        parameters = inspect.signature(value).parameters.values()
    except ValueError:
        return ""
    bare = [
        Parameter(each.name, each.kind, default=each.empty if each.default is each.empty else ...)
        for each in parameters
    ]
    return str(inspect.Signature(bare)).replace("=Ellipsis", "=")


def broken_calls(arguments, value):
    """How a call that fitted the recorded `arguments` would fail on `value`, or reach another parameter."""
    recorded = eval(f"lambda {arguments.replace('=', '=...')}: None")  # noqa: S307 - our own file
    old, new = (list(inspect.signature(each).parameters.values()) for each in (recorded, value))
    kinds = {each.kind for each in new}
    places, names = [each.name for each in new if each.kind in BY_PLACE], {e.name for e in new if e.kind in BY_NAME}
    for place, each in enumerate(old):
        if each.kind in ANY and each.kind not in kinds:
            yield f"*{each.name} is gone"
        if each.kind in BY_NAME and each.name not in names and Parameter.VAR_KEYWORD not in kinds:
            yield f"{each.name} is gone"
        elif each.kind in BY_PLACE and place >= len(places) and Parameter.VAR_POSITIONAL not in kinds:
            yield f"{each.name} cannot be given by its place"
        elif each.kind == Parameter.POSITIONAL_OR_KEYWORD and each.name in places and places.index(each.name) != place:
            yield f"{each.name} has another place"
    given = {each.name for each in old if each.default is each.empty}
    given |= set(places[: sum(each.kind == Parameter.POSITIONAL_ONLY and each.name in given for each in old)])
    for each in new:
        if each.default is each.empty and each.kind not in ANY and each.name not in given:
            yield f"{each.name} has no default"


if __name__ == "__main__":
    if sys.argv[1:] == ["--here"]:
        django.setup()
        sys.stdout.write("".join(f"{line}\n" for line in sorted(signatures(Path.cwd()))))
    elif len(sys.argv) in {2, 3}:
        from tests.upgrade.offered import record

        record(*sys.argv[1:], script=__file__)
    else:
        raise SystemExit(__doc__)
