from collections.abc import Mapping

from documents.strokes import stroke_key
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import ListedPerson, Membership
from evaluation.base.roster.pinyin import initials_of, pinyin_of
from evaluation.base.roster.saving.names import record_correction
from evaluation.base.roster.standing_aside import stays_aside
from evaluation.base.roster.transitions import EDIT_LISTED_PERSON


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
