"""Every action of a meeting, by its one name."""

from evaluation.cycle.meeting.actions.add_vote import add_vote
from evaluation.cycle.meeting.actions.attendees import (
    admit_voter,
    change_namesakes,
    drop_attendee,
    fill_attendees,
    invite_attendees,
    resolve_namesakes,
    set_entitled,
)
from evaluation.cycle.meeting.actions.change import (
    change_meeting,
    set_delivery,
    settle_changes,
    split_meeting,
    withdraw_vote,
)
from evaluation.cycle.meeting.actions.clock import pause_clock, start_clock, stop_clock
from evaluation.cycle.meeting.actions.desk import SheetRow, record_leave, sign_in, take_back_sign_in, type_in_sheet
from evaluation.cycle.meeting.actions.minutes import add_remark, change_remark
from evaluation.cycle.meeting.actions.names import correct_name
from evaluation.cycle.meeting.actions.practice import end_practice, start_practice
from evaluation.cycle.meeting.actions.prepare import (
    cancel_meeting,
    create_meeting,
    make_ready,
    reopen_meeting,
    set_agenda,
    set_hall_address,
)
from evaluation.cycle.meeting.actions.roll import hand_out_slips, take_back_slip
from evaluation.cycle.meeting.actions.run_sheet import close_meeting, do_step, turn_wall, undo_step
from evaluation.cycle.meeting.actions.speeches import add_speech, change_speech, remove_speech
from evaluation.cycle.meeting.actions.vote import AgreedOfficer, agree_scrutineers, call_vote
from evaluation.cycle.meeting.actions.vote_steps import (
    OfficerPin,
    PaperCount,
    certify_vote,
    count_released_vote,
    count_vote,
    end_and_count,
    end_trial_vote,
    end_vote,
    open_trial,
    open_vote,
    recount_paper,
)
from evaluation.cycle.meeting.actions.ways_back import dismiss_officer, join_sittings, remove_remark, reset_clock
from evaluation.cycle.meeting.actions.word_host import word_host
from evaluation.cycle.meeting.attendees.invitees import Invitee

__all__ = [
    "AgreedOfficer",
    "Invitee",
    "OfficerPin",
    "PaperCount",
    "SheetRow",
    "add_remark",
    "add_speech",
    "add_vote",
    "admit_voter",
    "agree_scrutineers",
    "call_vote",
    "cancel_meeting",
    "certify_vote",
    "change_meeting",
    "change_namesakes",
    "change_remark",
    "change_speech",
    "close_meeting",
    "correct_name",
    "count_released_vote",
    "count_vote",
    "create_meeting",
    "dismiss_officer",
    "do_step",
    "drop_attendee",
    "end_and_count",
    "end_practice",
    "end_trial_vote",
    "end_vote",
    "fill_attendees",
    "hand_out_slips",
    "invite_attendees",
    "join_sittings",
    "make_ready",
    "open_trial",
    "open_vote",
    "pause_clock",
    "record_leave",
    "recount_paper",
    "remove_remark",
    "remove_speech",
    "reopen_meeting",
    "reset_clock",
    "resolve_namesakes",
    "set_agenda",
    "set_delivery",
    "set_entitled",
    "set_hall_address",
    "settle_changes",
    "sign_in",
    "split_meeting",
    "start_clock",
    "start_practice",
    "stop_clock",
    "take_back_sign_in",
    "take_back_slip",
    "turn_wall",
    "type_in_sheet",
    "undo_step",
    "withdraw_vote",
    "word_host",
]
