"""A corrected name holds for the whole person: on every list, and for the account."""

from django.db.models import F, Q

from documents.strokes import stroke_key
from evaluation.base.core.audit import log_event
from evaluation.base.roster.models import (
    Deputy,
    ListedPerson,
    Membership,
    NameCorrection,
    StandingMember,
    User,
    VoterRep,
)
from evaluation.base.roster.pinyin import initials_of, pinyin_of
from evaluation.base.roster.saving.namesakes import mark_namesakes

NAME_CORRECTED = "roster.correct_name"


def record_correction(person: Deputy | ListedPerson, *, was: str, now: str, by: Membership) -> None:
    """Keep the correction, and pass it on to the other rows of this person that have the old spelling."""
    deputy = person if isinstance(person, Deputy) else person.deputy
    member = person if isinstance(person, StandingMember) else getattr(deputy, "as_standingmember", None)
    voter = person if isinstance(person, VoterRep) else getattr(deputy, "as_voterrep", None)
    spelling = {"name": now, "pinyin": pinyin_of(now), "initials": initials_of(now), "strokes": stroke_key(now)}
    accounts = Q(pk__in=[])
    if member:
        StandingMember.objects.filter(pk=member.pk, name=was).update(**spelling)
    if voter:
        VoterRep.objects.filter(pk=voter.pk, name=was).update(**spelling)
        accounts |= Q(memberships__voter_rep=voter)
    if deputy:
        Deputy.objects.filter(pk=deputy.pk, name=was).update(lock_version=F("lock_version") + 1, **spelling)
        mark_namesakes(deputy.congress)
        accounts |= Q(memberships__deputy=deputy)
    User.objects.filter(accounts, name=was).update(name=now)
    correction = NameCorrection.objects.create(deputy=deputy, member=member, voter=voter, was=was, now=now, by=by)
    log_event(by, NAME_CORRECTED, correction)
