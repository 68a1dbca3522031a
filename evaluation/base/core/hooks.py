"""Registries through which higher apps supply functions and data to `core`, which cannot import those apps."""

from typing import TYPE_CHECKING

from documents.registry import Registry

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable

    from documents.facts import Paper
    from evaluation.base.core.calendar import Entries
    from evaluation.base.core.pages.asks import Ask
    from evaluation.base.core.papers import Source
    from evaluation.base.core.references import PrivateTitles
    from evaluation.base.core.todos import Subject
    from evaluation.base.core.undoing.reversals import Reversal
    from evaluation.base.roster.models import Congress, Membership

# Each function returns prompts for a membership's home page. All of them run at every request of that page.
PROMPTS: Registry[Callable[[Membership], Iterable[Ask]]] = Registry()

# By model label: how the to-dos of a model's rows are derived. Filled by `todos.derive`.
TODO_SUBJECTS: Registry[Subject] = Registry()

# By model label: who may read the titles that notices refer to. Filled by `references.register`.
PRIVATE_TITLES: Registry[PrivateTitles] = Registry()

# By the name of the transition: the undo buttons. Filled by `reversals.register`.
REVERSALS: Registry[Reversal] = Registry()

# By kind of paper: the functions that make papers outside any plan. Each app registers them in its `catalogue.py`.
OFFICE_PAPERS: Registry[Source] = Registry()

# Returns the name and bytes of the final version of the paper with this key, if the office has uploaded one.
FINAL_FILE: Registry[Callable[[Congress, str], tuple[str, bytes] | None]] = Registry()

# Returns the name and bytes of the letter with this key, if the letter was issued.
ISSUED_FILE: Registry[Callable[[Congress, str], tuple[str, bytes] | None]] = Registry()

# Returns the name and bytes of the stored copy of the paper with this key, if the paper's subject is final. The call
# counts as a download.
KEPT_FILE: Registry[Callable[[Congress, str], tuple[str, bytes] | None]] = Registry()

# Renders a paper as a Word file in the office's own wording.
RENDER_FOR_OFFICE: Registry[Callable[[Congress, Paper], bytes]] = Registry()

# Returns the holidays that were entered by hand. It is called for every date checked, so it must not query each time.
ENTERED_HOLIDAYS: Registry[Callable[[], Entries]] = Registry(default=tuple)
