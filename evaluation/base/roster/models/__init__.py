"""The roster's models. Start with `congress.py`, then `deputy.py` and `people.py`."""

from evaluation.base.roster.models.congress import Congress, Constituency, Department, DeputyGroup, OtherTerm, Term
from evaluation.base.roster.models.corrections import NameCorrection
from evaluation.base.roster.models.deputy import Deputy, Mandate, PriorReport
from evaluation.base.roster.models.people import Membership, PersonalLink, User
from evaluation.base.roster.models.tables import (
    KnownAnswer,
    KnownColumn,
    KnownRepeat,
    RosterImport,
    TableImport,
)
from evaluation.base.roster.models.voters import ListedPerson, StandingMember, VoterRep

__all__ = [
    "Congress",
    "Constituency",
    "Department",
    "Deputy",
    "DeputyGroup",
    "KnownAnswer",
    "KnownColumn",
    "KnownRepeat",
    "ListedPerson",
    "Mandate",
    "Membership",
    "NameCorrection",
    "OtherTerm",
    "PersonalLink",
    "PriorReport",
    "RosterImport",
    "StandingMember",
    "TableImport",
    "Term",
    "User",
    "VoterRep",
]
