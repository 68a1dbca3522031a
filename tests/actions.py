"""Finds the actions of an app, for the sweeps that try every one."""

import inspect
import pkgutil
from annotationlib import Format
from importlib import import_module

# These take `by=` too, but only other actions call them, after their own checks.
STEPS = {
    "expect_again",
    "follow_agenda",
    "mark_attendance",
    "renew_vote",
    "seat_newcomer",
    "store_paper",
    "take_back_vote",
}
# These need arguments that the sweeps do not make up. The tests of their pages try them.
WITH_OWN_ARGUMENTS = {"hand_out_to", "name_officers", "settle_absence", "start_with", "store_unpacked"}


def actions_in(path):
    """Return the public functions that take `by=` in this module, or in the modules of this package, by name."""
    top = import_module(path)
    inner = pkgutil.iter_modules(getattr(top, "__path__", []), f"{path}.")
    actions = {}
    for module in (top, *(import_module(found.name) for found in inner)):
        for function_name, function in inspect.getmembers(module, inspect.isfunction):
            is_own = function.__module__ == module.__name__ and not function_name.startswith("_")
            by = inspect.signature(function, annotation_format=Format.STRING).parameters.get("by")
            if is_own and by is not None and by.kind is by.KEYWORD_ONLY:
                actions[function_name] = function
    assert actions, f"{path} has no actions"
    return {name: action for name, action in actions.items() if name not in STEPS | WITH_OWN_ARGUMENTS}
