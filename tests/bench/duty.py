"""Pages about what deputies do: a city's 10,000 deputies with ten years behind them, beside a town's 40.

    python -m tests.bench.duty

In process, the two by turns; `tests.bench.city` says what is made up.
"""

from typing import TYPE_CHECKING

from tests.bench.city import city, compare

if TYPE_CHECKING:
    from collections.abc import Callable

    from evaluation.base.roster.models import Membership


def last_activity(who: Membership) -> str:
    """The page of the activity that was held last."""
    from django.urls import reverse  # noqa: PLC0415 - after django.setup()

    from evaluation.work.duty.models import Activity  # noqa: PLC0415

    return reverse("activity", args=[Activity.objects.filter(congress=who.congress_id).latest("begins_at").code])


def page(name: str, query: str = "") -> Callable[[Membership], str]:
    from django.urls import reverse  # noqa: PLC0415 - after django.setup()

    return lambda _who: reverse(name) + query


def main() -> int:
    with city() as who:
        pages = [
            ("office", page("activities", "?show=past")),
            ("office", last_activity),
            ("office", page("records")),
            ("office", page("participation")),
            ("deputy", page("my_todos")),
            ("deputy", page("my_duty")),
            ("deputy", last_activity),
        ]
        return 0 if compare(pages, who) else 1


if __name__ == "__main__":
    raise SystemExit(main())
