"""The credentials committee's report and the 公告, for one mandate or for all that changed between two meetings."""

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from django.utils import timezone

from documents.facts import Office
from documents.facts.exits import CredentialsReport, TerminationNotice
from documents.statements.mandates import Arrival, Departure
from evaluation.base.roster.models import Congress, Mandate, StandingMember
from evaluation.base.roster.office import facts_of_office, presidium_of
from evaluation.base.roster.states import Level
from evaluation.cycle.plan.parties import announcing_body
from evaluation.outcomes.succession.grounds import BY_LAW, DIED, MOVED, NAMED_IN_PUBLIC, TRANSFERRED
from evaluation.outcomes.succession.models import ExitCase
from evaluation.outcomes.succession.states import ExitState

RESIGNED, _ORDERED, _RECALLED = "resigned", "ordered", "recalled"
GROUNDS = BY_LAW | {RESIGNED: "辞职被接受", _ORDERED: "责令辞职被接受"}  # 代表法 art. 62
# how the roster's reason for ending a mandate names a ground; the first that fits counts
IN_THE_ROSTER = {
    "罢免": _RECALLED,
    "责令.*辞": _ORDERED,
    "辞职|辞去": RESIGNED,
    "去世|逝世|病故|死亡": DIED,
    "调离": TRANSFERRED,
    "迁出": MOVED,
}
LEFT, POST, CAME = "left", "post", "came"  # issued letters store these words in the keys of their rows


def row_key(change: str, mandate: Mandate) -> str:
    """Return the key under which a notice lists this change of a mandate."""
    return f"{change}-{mandate.pk}"


@dataclass(frozen=True, slots=True)
class Changes:
    """`day` is None in the papers of one case: the day of their meeting is not known."""

    congress: Congress
    seat: str
    day: date | None
    departed: Sequence[tuple[Mandate, ExitCase | None]]
    by_elected: Sequence[Mandate] = ()
    remaining: int | None = None
    chairs: Sequence[tuple[Mandate, ExitCase | None]] = ()
    counted_on: date | None = None  # of `remaining`, if that is not `day`

    @property
    def parts(self) -> list[Changes]:
        """One for each body that announces: a town's congress what ended, its presidium who came.

        The presidium also announces that a chair's post has ended (选举法 arts. 54, 56).
        """
        if self.congress.level != Level.TOWN or not self.departed:
            return [self]
        chairs = [each for each in self.departed if _departure(*each, is_public=True).post]
        remaining = self.remaining if self.by_elected else None
        of_presidium = [replace(self, departed=(), chairs=chairs, remaining=remaining)]
        return [replace(self, by_elected=()), *of_presidium * bool(chairs or self.by_elected)]

    @property
    def rows(self) -> dict[str, str]:
        """Return the key of each change, with its deputy's name."""
        changed = [(LEFT, mandate) for mandate, _case in self.departed]
        changed += [(POST, mandate) for mandate, _case in self.chairs]
        changed += [(CAME, mandate) for mandate in self.by_elected]
        return {row_key(change, mandate): mandate.deputy.name for change, mandate in changed}

    def only(self, rows: Collection[str]) -> Changes:
        """Return the changes that have one of these keys."""
        departed = [each for each in self.departed if row_key(LEFT, each[0]) in rows]
        chairs = [each for each in self.chairs if row_key(POST, each[0]) in rows]
        by_elected = [mandate for mandate in self.by_elected if row_key(CAME, mandate) in rows]
        remaining = self.remaining if departed or by_elected else None
        return replace(self, departed=departed, chairs=chairs, by_elected=by_elected, remaining=remaining)

    @property
    def announcing(self) -> Office:
        """A town's presidium confirms a new deputy's credentials (选举法 arts. 47, 57)."""
        office = facts_of_office(self.congress, (self.day or timezone.localdate()).year)
        confirms = self.congress.level == Level.TOWN and not self.departed
        return replace(office, issuer=presidium_of(self.congress) if confirms else announcing_body(self.congress))

    def report(self) -> CredentialsReport:
        office = self.announcing
        examining = replace(office, issuer=f"{announcing_body(self.congress)}代表资格审查委员会", sealed=False)
        return CredentialsReport(**self._told(is_public=False), round=examining, addressee=office.issuer)

    def notice(self, meeting: str = "") -> TerminationNotice:
        chairs = tuple(_departure(*each, is_public=True) for each in self.chairs)
        return TerminationNotice(**self._told(is_public=True), round=self.announcing, meeting=meeting, chairs=chairs)

    def _told(self, *, is_public: bool) -> dict[str, Any]:
        departures = [_departure(*each, is_public=is_public) for each in self.departed]
        is_town = self.congress.level == Level.TOWN
        return {
            "made_on": self.day,
            "mandate": self.seat,
            "departures": tuple(replace(each, post="") if is_town else each for each in departures),
            "arrivals": tuple(
                Arrival(mandate.deputy.name, mandate.by_election.elected_on, _constituency(mandate))
                for mandate in self.by_elected
            ),
            "remaining": self.remaining,
            "counted_on": self.counted_on,
        }


def _departure(mandate: Mandate, case: ExitCase | None, *, is_public: bool) -> Departure:
    if case is None:
        keys = [key for wording, key in IN_THE_ROSTER.items() if re.search(wording, mandate.end_reason)][:1]
        grounds = {key: GROUNDS[key] for key in keys}
    elif case.state == ExitState.ACCEPTED:
        grounds = {RESIGNED: GROUNDS[RESIGNED]}
    else:
        grounds = {ground["key"]: ground["text"] for ground in case.grounds if ground["key"] in BY_LAW}
    told = [text for key, text in grounds.items() if not is_public or key in {*NAMED_IN_PUBLIC, RESIGNED}]
    post = post_held(mandate) if grounds.keys() & {RESIGNED, _ORDERED, _RECALLED} else ""
    name, ground = mandate.deputy.name, "，".join(told)
    return Departure(name, _constituency(mandate), ground, DIED in grounds, post, _RECALLED in grounds)


def post_held(mandate: Mandate) -> str:
    """On the standing committee, or as a town's chair or vice-chair, where the office has linked the two lists."""
    listed = StandingMember.objects.filter(deputy=mandate.deputy_id, is_active=True, votes=True)
    title = listed.values_list("title", flat=True).first()
    if title is None:
        return ""
    if mandate.level != Level.TOWN:
        return "常务委员会组成人员"
    chair = re.search("(?:^|[、，]|人大|人民代表大会)(副?主席)(?!团)", title)
    return f"人民代表大会{chair[1]}" if chair else ""


def _constituency(mandate: Mandate) -> str:
    return mandate.constituency.name if mandate.constituency else ""
