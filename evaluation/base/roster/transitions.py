"""Who may do what with the roster, accounts and terms, and when: the stage on one page."""

from functools import partial
from typing import Any, cast

from django.db.models import Exists, Model, OuterRef, Q
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.errors import ChangedMeanwhile
from evaluation.base.core.transitions import Condition, Transition
from evaluation.base.core.undoing.way_back import REDO, REPEAT, Correction, Ground, Irreversible, Undo
from evaluation.base.roster.errors import (
    ImportBuiltOn,
    ImportUndoneBefore,
    MandateEnded,
    NotEnded,
    StillInUse,
    StillOpen,
    TermClosed,
    TermNotClosed,
    TermNotLast,
)
from evaluation.base.roster.hooks import NEEDED_TO_RESUME_MANDATE
from evaluation.base.roster.models import (
    Congress,
    Department,
    Deputy,
    DeputyGroup,
    Mandate,
    Membership,
    OtherTerm,
    PersonalLink,
    RosterImport,
    TableImport,
    Term,
    User,
)
from evaluation.base.roster.relations import administrator_of_user, ender, home_of_user, office_or_leader, staff
from evaluation.base.roster.seats.holding import in_open_term, running, with_correctable_end
from evaluation.base.roster.states import HANDED_OVER, OFFICE_ROLES, Role


def imports_open_to(by: Membership) -> Q:
    """An organiser has all imports of the office, an administrator its rosters, and anybody their own."""
    if by.role == Role.ORGANISER:
        return Q(congress=by.congress_id)
    rosters = Q(congress=by.congress_id, kind=RosterImport.KIND) if by.role in OFFICE_ROLES else Q()
    return Q(by=by.pk) | rosters


class OfList(Transition[Congress]):
    """What is done to somebody on one of the lists beside the roster: each list has a table of its own."""

    def row_of(self, subject: Model) -> Congress:
        return subject if isinstance(subject, Congress) else cast("Any", subject).congress

    def lock(self, by: Membership, subject: Model) -> tuple[Congress, Model]:
        congress, _same = super().lock(by, subject)
        return congress, type(subject)._default_manager.get(pk=subject.pk)  # noqa: SLF001 - Django documents it


class OfRunning(Transition[Mandate]):
    """`needs` cannot say that a mandate still runs, as the days move on."""

    def conditions(self, by: Membership) -> list[Condition]:
        return [*super().conditions(by), Condition(running(), MandateEnded)]


class OfEnded(Transition[Mandate]):
    """For a mandate that ended early, as long as its term lasts."""

    def conditions(self, by: Membership) -> list[Condition]:
        return [
            *self.people(by),
            Condition(in_open_term(), TermClosed),
            Condition(~running(), NotEnded),
            *self.preconditions(),
        ]


class OfCorrectableEnd(Transition[Mandate]):
    """For a seat that ends before it begins, or whose term is closed. `needs` cannot say so, as the day moves on."""

    def conditions(self, by: Membership) -> list[Condition]:
        return [*super().conditions(by), Condition(with_correctable_end(), ChangedMeanwhile)]


def mandates() -> Any:
    return Mandate.objects.select_related("deputy__congress", "term", "group")


of_congress = partial(Transition, rows=Congress.objects.all, who=staff(*OFFICE_ROLES, congress="pk"))
of_accounts = partial(Transition, rows=Congress.objects.all, who=staff(Role.ADMINISTRATOR, congress="pk"))
of_user = partial(Transition, rows=User.objects.all, who=administrator_of_user)
of_group = partial(
    Transition, rows=DeputyGroup.objects.select_related("congress").all, who=office_or_leader(group="pk")
)
of_list = partial(OfList, rows=Congress.objects.all, who=staff(*OFFICE_ROLES, congress="pk"))
of_mandate = partial(Transition, rows=mandates, who=staff(*OFFICE_ROLES, congress="deputy__congress"))
of_term = partial(
    Transition,
    rows=Term.objects.select_related("congress").all,
    who=staff(*OFFICE_ROLES),
    needs=[Condition(Q(ended_on=None), TermClosed)],
)
of_running = partial(OfRunning, rows=mandates, who=staff(*OFFICE_ROLES, congress="deputy__congress"))

CREATE_CONGRESS = of_accounts("roster.create_congress", back=Correction("roster.withdraw_congress"))
WITHDRAW_CONGRESS = of_accounts(
    "roster.withdraw_congress",
    who=staff(Role.ADMINISTRATOR, congress="parent"),
    needs=[Condition(Q(withdrawn_at=None, pk__in=Congress.objects.filter(deputies=None, plans=None)), StillInUse)],
    back=Correction("roster.create_congress"),
)
SET_OFFICE = of_congress("roster.set_office", back=REPEAT)
OPEN_TO_PHONES = of_congress("roster.open_to_phones", who=staff(*HANDED_OVER, congress="pk"), back=REPEAT)
SET_HALL_CERTIFICATE = of_congress("roster.set_hall_certificate", back=REPEAT)
OPEN_TERM = of_congress("roster.open_term", back=Correction("roster.take_back_term"))
CORRECT_TERM = of_term("roster.correct_term", needs=(), locks=["congress"], back=REPEAT)
CLOSE_TERM = of_term("roster.close_term", locks=["congress"], back=Undo("roster.reopen_term"))
IS_LAST = Condition(
    ~Q(Exists(Term.objects.filter(congress=OuterRef("congress"), number__gt=OuterRef("number")))), TermNotLast
)
of_last_term = partial(of_term, needs=[IS_LAST], locks=["congress"])
REOPEN_TERM = of_last_term(
    "roster.reopen_term", needs=[IS_LAST, Condition(~Q(ended_on=None), TermNotClosed)], back=Correction(CLOSE_TERM.name)
)
TAKE_BACK_TERM = of_last_term("roster.take_back_term", back=Correction(OPEN_TERM.name))
RECORD_OTHER_TERM = of_congress("roster.record_other_term", back=REPEAT)
CHANGE_OTHER_TERM = of_congress("roster.change_other_term", back=Correction("roster.take_back_other_term"))
_LATER = OtherTerm.objects.filter(congress=OuterRef("congress"), level=OuterRef("level"), number__gt=OuterRef("number"))
TAKE_BACK_OTHER_TERM = Transition(
    "roster.take_back_other_term",
    rows=OtherTerm.objects.select_related("congress").all,
    who=staff(*OFFICE_ROLES),
    needs=[Condition(~Q(Exists(_LATER)), TermNotLast)],
    locks=["congress"],
    back=Correction(RECORD_OTHER_TERM.name),
)

MATCH_COLUMN = of_congress("roster.match_column", back=REPEAT)
IMPORT = of_congress(
    "roster.import_roster", back=Correction("roster.undo_import")
)  # one at a time: two at once would make the same person twice
UNDO_IMPORT = Transition(
    "roster.undo_import",
    rows=RosterImport.objects.select_related("congress").all,
    who=staff(*OFFICE_ROLES),
    needs=[Condition(Q(undone_at=None), ImportUndoneBefore)],
    locks=["congress"],
    back=Correction("roster.import_roster"),
)
UNDO_TABLE_IMPORT = Transition(  # the importer then checks the transition of what was imported
    "roster.undo_table_import",
    rows=TableImport.objects.select_related("congress").all,
    who=imports_open_to,
    needs=[Condition(Q(undone_at=None) & ~Q(undo={}, removed__isnull=True), ImportBuiltOn)],
    back=REDO,
)
ADD_DEPUTY = of_congress("roster.add_deputy", back=Undo("roster.delete_deputy"))
DELETE_DEPUTY = Transition(
    "roster.delete_deputy",
    rows=Deputy.objects.select_related("congress").all,
    who=staff(*OFFICE_ROLES),
    locks=["congress"],
    back=Correction("roster.add_deputy"),
)
EDIT_DEPUTY = Transition(
    "roster.edit_deputy", rows=Deputy.objects.select_related("congress").all, who=staff(*OFFICE_ROLES), back=REPEAT
)
GRANT_LEAVE = of_running("roster.grant_leave", who=office_or_leader(congress="deputy__congress"), back=REPEAT)
MOVE_MANDATE = of_running("roster.move_mandate", back=REPEAT)
CORRECT_FIRST_DAY = of_mandate("roster.correct_first_day", back=REPEAT)
CORRECT_DAYS_IN_OFFICE = OfCorrectableEnd(
    "roster.correct_days_in_office",
    rows=mandates,
    who=staff(*OFFICE_ROLES, congress="deputy__congress"),
    back=REPEAT,
)
END_MANDATE = of_running("roster.end_mandate", back=Undo("roster.resume_mandate"))
RESUME_MANDATE = OfEnded(
    "roster.resume_mandate",
    rows=mandates,
    who=staff(*OFFICE_ROLES, congress="deputy__congress"),
    hooked=NEEDED_TO_RESUME_MANDATE,
    back=Correction(END_MANDATE.name),
)
EDIT_LISTED_PERSON = of_list("roster.edit_listed_person", back=REPEAT)
RESOLVE_SAME_PERSON = of_list("roster.resolve_same_person", back=REPEAT)
CHOOSE_VOTERS = of_group("roster.choose_voters", back=REPEAT)

CREATE_USER = of_accounts("roster.create_user", back=Correction("roster.set_user_active"))
RESET_PASSWORD = of_user("roster.reset_password", back=REPEAT)
SET_USER_ACTIVE = of_user("roster.set_user_active", who=home_of_user, never=lambda by: Q(pk=by.user_id), back=REPEAT)
ERASE_USER = of_user(
    "roster.erase_user",
    who=home_of_user,
    needs=[Condition(Q(is_active=False), StillOpen)],
    back=Irreversible(
        Ground.LAW, _("The law on personal information requires that no copy of what is erased is kept.")
    ),
)
GRANT_ROLE = of_congress("roster.grant_role", back=Correction("roster.end_role"))
END_ROLE = Transition(
    "roster.end_role",
    rows=lambda: Membership.objects.select_related("congress", "user"),
    who=ender,
    back=Correction("roster.grant_role"),
)
ENROL_DEPUTIES = of_congress("roster.enrol_deputies", back=Correction("roster.end_role"))
ADD_DEPARTMENTS = of_congress("roster.add_departments", back=Correction("roster.delete_department"))
DELETE_DEPARTMENT = Transition(
    "roster.delete_department",
    rows=Department.objects.select_related("congress").all,
    who=staff(*OFFICE_ROLES),
    locks=["congress"],
    back=Correction("roster.add_departments"),
)
RENAME_DEPARTMENT = Transition(
    "roster.rename_department",
    rows=Department.objects.select_related("congress").all,
    who=staff(*OFFICE_ROLES),
    locks=["congress"],
    back=REPEAT,
)
RENAME_GROUP = of_group("roster.rename_group", who=staff(*OFFICE_ROLES), locks=["congress"], back=REPEAT)
ENROL_VOTERS = of_group("roster.enrol_voters", back=Correction("roster.end_role"))
MAKE_LINK = of_congress("roster.make_personal_link", back=Correction("roster.revoke_personal_link"))
REVOKE_LINK = Transition(
    "roster.revoke_personal_link",
    rows=lambda: PersonalLink.objects.select_related("user", "congress"),
    who=staff(*OFFICE_ROLES),
    back=Correction("roster.make_personal_link"),
)
