from evaluation.base.roster.actions.accounts import (
    create_member,
    create_user,
    erase_user,
    reset_password,
    set_user_active,
)
from evaluation.base.roster.actions.change_password import change_password
from evaluation.base.roster.actions.congress import (
    close_term,
    correct_term,
    create_congress,
    open_term,
    open_to_phones,
    reopen_term,
    set_office,
    take_back_term,
)
from evaluation.base.roster.actions.enrol import Contact, add_departments, enrol_deputies, enrol_voters
from evaluation.base.roster.actions.import_roster import import_roster
from evaluation.base.roster.actions.links import enter_by_link, make_personal_link, revoke_personal_link
from evaluation.base.roster.actions.listed import edit_listed_person
from evaluation.base.roster.actions.mandates import (
    add_deputy,
    correct_first_day,
    edit_deputy,
    end_mandate,
    grant_leave,
    move_mandate,
    resume_mandate,
)
from evaluation.base.roster.actions.mistakes import delete_department, delete_deputy, withdraw_congress
from evaluation.base.roster.actions.roles import end_role, grant_role
from evaluation.base.roster.actions.same_person import resolve_same_person
from evaluation.base.roster.actions.tables import answer_table, discard_table, match_column, store_table
from evaluation.base.roster.actions.undo_import import undo_import
from evaluation.base.roster.actions.voters import choose_voters

__all__ = [
    "Contact",
    "add_departments",
    "add_deputy",
    "answer_table",
    "change_password",
    "choose_voters",
    "close_term",
    "correct_first_day",
    "correct_term",
    "create_congress",
    "create_member",
    "create_user",
    "delete_department",
    "delete_deputy",
    "discard_table",
    "edit_deputy",
    "edit_listed_person",
    "end_mandate",
    "end_role",
    "enrol_deputies",
    "enrol_voters",
    "enter_by_link",
    "erase_user",
    "grant_leave",
    "grant_role",
    "import_roster",
    "make_personal_link",
    "match_column",
    "move_mandate",
    "open_term",
    "open_to_phones",
    "reopen_term",
    "reset_password",
    "resolve_same_person",
    "resume_mandate",
    "revoke_personal_link",
    "set_office",
    "set_user_active",
    "store_table",
    "take_back_term",
    "undo_import",
    "withdraw_congress",
]
