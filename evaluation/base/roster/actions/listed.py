"""Actions on the committee's list and the list of voter representatives."""

from collections.abc import Collection, Mapping

from django.db.models import QuerySet

from documents.strokes import stroke_key
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.errors import LinkedElsewhere, NotAllowed
from evaluation.base.roster.models import Deputy, DeputyGroup, ListedPerson, Membership, VoterRep
from evaluation.base.roster.pinyin import initials_of, pinyin_of
from evaluation.base.roster.saving.rows import record_correction
from evaluation.base.roster.standing_aside import stays_aside
from evaluation.base.roster.transitions import CHOOSE_VOTERS, EDIT_LISTED_PERSON, RESOLVE_SAME_PERSON


@action(EDIT_LISTED_PERSON)
@stays_aside
def edit_listed_person(*, person: ListedPerson, facts: Mapping[str, object], by: Membership) -> Logged[None]:
    """Change somebody on the committee's list or among the voter representatives.

    `votes` makes a guest a voter and back, `is_active` takes somebody off the list and puts them back.
    """
    changed = {name: value for name, value in facts.items() if getattr(person, name) != value}
    if "name" in changed:
        name = str(changed["name"])
        changed |= {"pinyin": pinyin_of(name), "initials": initials_of(name), "strokes": stroke_key(name)}
    was = person.name
    for field, value in changed.items():
        setattr(person, field, value)
    person.save(update_fields=list(changed))
    if person.name != was:
        record_correction(person, was=was, now=person.name, by=by)
    return Logged(None, {"changed": " ".join(sorted(changed))})


@action(RESOLVE_SAME_PERSON)
@stays_aside
def resolve_same_person(*, person: ListedPerson, deputy: Deputy, same: bool, by: Membership) -> Logged[None]:
    """Say whether somebody of another list and a deputy are one person. The answer can be changed.

    Raises LinkedElsewhere when the deputy is already somebody else on that list.
    """
    if deputy.congress_id != person.congress_id:
        raise NotAllowed(role=by.get_role_display())
    if same:
        if QuerySet(type(person)).filter(deputy=deputy).exclude(pk=person.pk).exists():
            raise LinkedElsewhere(name=deputy.name)
        person.other_deputies.remove(deputy)
        person.deputy = deputy
    else:
        person.other_deputies.add(deputy)
        person.deputy = None if person.deputy_id == deputy.pk else person.deputy
    person.save(update_fields=["deputy"])
    return Logged(None, {"deputy": deputy.pk, "same": same})


@action(CHOOSE_VOTERS)
def choose_voters(*, group: DeputyGroup, chosen: Collection[VoterRep], by: Membership) -> Logged[int]:
    """Choose which voter representatives of a group take part; the others stay on the list for another year.

    Returns how many are chosen. Raises NotAllowed for somebody of another group.
    """
    if any(rep.group_id != group.pk for rep in chosen):
        raise NotAllowed(role=by.get_role_display())
    keys = {rep.pk for rep in chosen}
    pool = VoterRep.objects.filter(group=group)
    pool.filter(pk__in=keys, is_active=False).update(is_active=True)
    pool.filter(is_active=True).exclude(pk__in=keys).update(is_active=False)
    return Logged(len(keys), {"count": len(keys)})
