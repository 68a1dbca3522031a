"""Permissions for the library."""

from django.db.models import Exists, OuterRef, Q

from documents.names import marked
from evaluation.base.core.models import Recording
from evaluation.base.core.recording import (
    Owner,
    Recordable,
)
from evaluation.base.core.transitions import NOBODY, Condition, Transition
from evaluation.base.core.undoing.way_back import Correction, Undo
from evaluation.base.roster.models import Congress, Deputy, Mandate, Membership
from evaluation.base.roster.queries.people import deputies_behind
from evaluation.base.roster.relations import staff
from evaluation.base.roster.seats.holding import not_ended
from evaluation.base.roster.states import Role
from evaluation.work.duty.relations import oneself, own
from evaluation.work.library.errors import NoReaders
from evaluation.work.library.models import Reading, Text


def reader(by: Membership) -> Q:
    """Allow any deputy. The text's visibility was already checked when it was looked up."""
    return ~NOBODY if by.role == Role.DEPUTY and by.deputy_id else NOBODY


def _recorder(by: Membership) -> Q:
    return ~NOBODY if by.role == Role.ORGANISER else NOBODY


def _other_deputies(_text: Text, by: Membership) -> list[Owner]:
    """Those of the recorder's congress, even if the text is shared from above."""
    serving = Deputy.objects.filter(
        congress=by.congress_id, pk__in=Mandate.objects.filter(not_ended()).values("deputy")
    )
    names = serving.exclude(pk__in=deputies_behind(by.user)).order_by("pk").values_list("pk", "name", "mark")
    return [Owner(marked(name, mark), deputy_id=pk) for pk, name, mark in names]


ADD = Transition(
    "library.add_text",
    rows=Congress.objects.all,
    who=staff(Role.ORGANISER, congress="pk"),
    back=Undo("library.remove_text", "library.withdraw_text"),
)
REMOVE = Transition(
    "library.remove_text",
    rows=Text.objects.select_related("congress").all,
    who=staff(Role.ORGANISER),
    back=Correction("library.add_text"),
)
READ = Transition(
    "library.read_text",
    rows=Text.objects.select_related("congress").all,
    who=reader,
    recorded=Recordable(_recorder, lambda _text: [], deputies=_other_deputies),
    back=Undo("library.take_back_reading"),
)


def _reader_or_recorder(by: Membership) -> Q:
    """The deputy, and the office for a reading that it recorded."""
    if by.role != Role.ORGANISER:
        return own(by)
    recorded = Recording.objects.filter(
        congress=by.congress_id,
        action=READ.name,
        target_type="library.text",
        target_id=OuterRef("text"),
        deputy=OuterRef("mandate__deputy"),
        withdrawn_at=None,
    )
    return Q(Exists(recorded)) & ~oneself(by)


WITHDRAW = Transition(
    "library.withdraw_text",
    rows=REMOVE.rows,
    who=REMOVE.who,
    needs=[Condition(Q(Exists(Reading.objects.filter(text=OuterRef("pk")))), NoReaders)],
    back=Correction("library.add_text"),
)
TAKE_BACK_READING = Transition(
    "library.take_back_reading",
    rows=Reading.objects.select_related("text", "mandate__deputy").all,
    who=_reader_or_recorder,
    back=Correction("library.read_text"),
)
