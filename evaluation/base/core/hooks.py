"""What the shared mechanisms ask of higher apps."""

from __future__ import annotations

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

# The prompts on a membership's home page. Each function runs at every request of that page.
PROMPTS: Registry[Callable[[Membership], Iterable[Ask]]] = Registry()

# By model label: how the to-dos of a model's rows are derived. Filled by `todos.derive`.
TODO_SUBJECTS: Registry[Subject] = Registry()

# By model label: who may read the titles that notices refer to. Filled by `references.register`.
PRIVATE_TITLES: Registry[PrivateTitles] = Registry()

# By the name of the transition: the undo buttons. Filled by `reversals.register`.
REVERSALS: Registry[Reversal] = Registry()

# By kind: the papers that belong to no plan. An app adds its own in its `catalogue.py`.
OFFICE_PAPERS: Registry[Source] = Registry()

# The name and bytes of the final version of the paper with this key, if the office has uploaded one.
FINAL_FILE: Registry[Callable[[Congress, str], tuple[str, bytes] | None]] = Registry()

# The name and bytes of the letter with this key, if it was issued.
ISSUED_FILE: Registry[Callable[[Congress, str], tuple[str, bytes] | None]] = Registry()

# The name and bytes of the paper with this key as it was kept, if its subject is final. It counts as downloaded.
KEPT_FILE: Registry[Callable[[Congress, str], tuple[str, bytes] | None]] = Registry()

# A paper as a Word file in the office's own wording.
RENDER_FOR_OFFICE: Registry[Callable[[Congress, Paper], bytes]] = Registry()

# The years of holidays that were entered by hand. It is asked about every day, so it must answer from memory.
ENTERED_HOLIDAYS: Registry[Callable[[], Entries]] = Registry(default=tuple)
