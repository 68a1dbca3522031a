"""A year's participation, overall and by group."""

from collections.abc import Sequence
from fractions import Fraction
from typing import Any

from django.utils.functional import cached_property
from django.utils.translation import gettext as _

from evaluation.base.core.rounding import half_up
from evaluation.base.roster.models import Membership
from evaluation.base.roster.queries.visible import groups_visible_to
from evaluation.base.roster.states import Level
from evaluation.work.duty.queries import SUMS_OF_YEARS, by_group, by_level, people_in

MOST_BARS = 30


class Participation:
    """Leave is not counted as absence, and whoever came counts as invited."""

    def __init__(self, by: Membership, year: int, *, by_group: bool = False) -> None:
        """`by_group` requests the group breakdown, which gets its own page when there are many groups."""
        self.by, self.year, self.asked = by, year, by_group

    @cached_property
    def sums(self) -> dict[str, int]:
        return people_in(self.by, self.year).order_by().aggregate(**SUMS_OF_YEARS)

    def total(self, name: str) -> int:
        return self.sums[f"sum_{name}"]

    @cached_property
    def has_many_groups(self) -> bool:
        return groups_visible_to(self.by).count() > MOST_BARS

    @property
    def shows_groups(self) -> bool:
        return self.asked or not self.has_many_groups

    @property
    def shows_people(self) -> bool:
        return not (self.asked and self.has_many_groups)

    @cached_property
    def title(self) -> str:
        """The headline, such as “95.2% of those invited took part”."""
        if not self.total("invited"):
            return _("Participation")
        share = Fraction(100 * self.total("came"), self.total("invited"))
        return _("%(share)s%% of those invited took part") % {"share": half_up(share, 1)}

    @property
    def figures(self) -> list[dict[str, object]]:
        absent = self.total("invited") - self.total("came") - self.total("excused")
        return [
            {"label": _("Invitations"), "value": self.total("invited")},
            {"label": _("Attended"), "value": self.total("came")},
            {"label": _("On leave"), "value": self.total("excused")},
            {"label": _("Absent without leave"), "value": absent},
            {"label": _("Spoke"), "value": self.total("spoke")},
        ]

    @property
    def chart(self) -> dict[str, object]:
        """Attendance, leave and absence per group."""
        rows = by_group(self.by, self.year)
        return _chart(_("By group"), _("Group"), [(row["mandate__group__name"], row) for row in rows])

    @cached_property
    def levels(self) -> list[tuple[str, dict[str, Any]]]:
        return [(str(Level(row["mandate__level"]).label), row) for row in by_level(self.by, self.year)]

    @property
    def level_chart(self) -> dict[str, object]:
        return _chart(_("By level"), _("Level"), self.levels)


def _chart(title: str, head: str, rows: Sequence[tuple[str, dict[str, Any]]]) -> dict[str, object]:
    def parts(row: dict[str, Any]) -> list[int]:
        invited, came, excused = (int(row[f"sum_{name}"]) for name in ("invited", "came", "excused"))
        return [came, excused, invited - came - excused]

    return {
        "title": title,
        "head": head,
        "series": [_("Attended"), _("On leave"), _("Absent without leave")],
        "whole": True,
        "rows": [(name or _("Not in a group"), parts(row)) for name, row in rows],
    }
