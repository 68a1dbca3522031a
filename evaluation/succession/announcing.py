"""The credentials committee's report and the 公告, for one mandate or for all that changed between two meetings."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from django.utils import timezone

from documents.facts import Office
from documents.facts.exits import CredentialsReport, TerminationNotice
from documents.statements.mandates import Arrival, Departure
from evaluation.plan.parties import announcing_body
from evaluation.roster.models import Congress, Mandate
from evaluation.roster.office import facts_of_office
from evaluation.succession.grounds import BY_LAW, DIED, MOVED, NAMED_IN_PUBLIC, TRANSFERRED
from evaluation.succession.models import ExitCase
from evaluation.succession.states import ExitState

RESIGNED = "resigned"
GROUNDS = BY_LAW | {RESIGNED: "辞职被接受"}
# how the roster's reason for ending a mandate names a ground; the first that fits counts
IN_THE_ROSTER = {
    "罢免": "recalled",
    "辞职|辞去": RESIGNED,
    "去世|逝世|病故|死亡": DIED,
    "调离": TRANSFERRED,
    "迁出": MOVED,
}


@dataclass(frozen=True, slots=True)
class Changes:
    """`day` is None in the papers of one case: the day of their meeting is not known."""

    congress: Congress
    seat: str
    day: date | None
    departed: Sequence[tuple[Mandate, ExitCase | None]]
    by_elected: Sequence[Mandate] = ()
    remaining: int | None = None

    @property
    def announcing(self) -> Office:
        office = facts_of_office(self.congress, (self.day or timezone.localdate()).year)
        return replace(office, issuer=announcing_body(self.congress))

    def report(self) -> CredentialsReport:
        office = self.announcing
        examining = replace(office, issuer=f"{office.issuer}代表资格审查委员会", sealed=False)
        return CredentialsReport(**self._told(is_public=False), round=examining, addressee=office.issuer)

    def notice(self, meeting: str = "") -> TerminationNotice:
        return TerminationNotice(**self._told(is_public=True), round=self.announcing, meeting=meeting)

    def _told(self, *, is_public: bool) -> dict[str, Any]:
        return {
            "made_on": self.day,
            "mandate": self.seat,
            "departures": tuple(_departure(*each, is_public=is_public) for each in self.departed),
            "arrivals": tuple(
                Arrival(mandate.deputy.name, mandate.by_election.elected_on, _constituency(mandate))
                for mandate in self.by_elected
            ),
            "remaining": self.remaining,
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
    return Departure(mandate.deputy.name, _constituency(mandate), "，".join(told), has_died=DIED in grounds)


def _constituency(mandate: Mandate) -> str:
    return mandate.constituency.name if mandate.constituency else ""
