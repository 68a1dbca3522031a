"""Records the to-dos that an office has while it works, and compares them with a file in `todos/`.

After a deliberate change, run the test with GOLDEN_WRITE=1 and read the difference.
"""

import os
from pathlib import Path

from evaluation.base.core.models import Todo
from evaluation.cycle.plan.models import Assessment, Plan

FOLDER = Path(__file__).parent / "todos"


def open_todos() -> set[str]:
    """Return a line for each open to-do of a plan. It holds no primary key, since those differ between runs."""
    subjects = {("plan.plan", plan.pk): f"{plan.year} {plan.process}" for plan in Plan.objects.all()}
    for about in Assessment.objects.select_related("plan"):
        subjects["plan.assessment", about.pk] = f"{about.plan.year} {about.plan.process} no. {about.order}"
    return {
        f"{subjects[todo.subject_type, todo.subject_id]}: {todo.kind}, {todo.role}"
        f"{f' of {todo.group.name}' if todo.group else ''}, due {todo.due_on}"
        for todo in Todo.objects.filter(subject_type__in=["plan.plan", "plan.assessment"]).select_related("group")
    }


class TodoLog:
    """The to-dos that opened (+) and closed (-) between one look and the next."""

    def __init__(self) -> None:
        self.lines: list[str] = []
        self._open: set[str] = set()

    def look(self, after: str, *_progress: int) -> None:
        before, self._open = self._open, open_todos()
        if before != self._open:
            self.lines.append(f"after {after}")
            self.lines += [f"  - {line}" for line in sorted(before - self._open)]
            self.lines += [f"  + {line}" for line in sorted(self._open - before)]


def assert_as_recorded(name: str, lines: list[str]) -> None:
    golden = FOLDER / f"{name}.txt"
    if os.environ.get("GOLDEN_WRITE"):
        golden.write_text("".join(f"{line}\n" for line in lines), encoding="utf-8")
    assert lines == golden.read_text(encoding="utf-8").splitlines()
