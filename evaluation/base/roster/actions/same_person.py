from django.db.models import QuerySet

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.errors import LinkedElsewhere, NotAllowed
from evaluation.base.roster.models import Deputy, ListedPerson, Membership
from evaluation.base.roster.standing_aside import stays_aside
from evaluation.base.roster.transitions import RESOLVE_SAME_PERSON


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
