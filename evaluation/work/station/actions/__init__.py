"""Actions on liaison stations and voters' concerns."""

from evaluation.work.station.actions.concerns import (
    Slip,
    answer,
    confirm_solved,
    hear,
    lengthen,
    new_slip,
    pass_on,
    refer,
    reopen,
    restore,
    set_aside,
    take_up,
)
from evaluation.work.station.actions.rota import announce_rota, close_day, plan_rota, record_reception
from evaluation.work.station.actions.stations import add_station, declare_equipment, edit_station, set_rules
from evaluation.work.station.actions.taking_back import (
    delete_station,
    remove_planned_days,
    take_back_announcement,
    take_back_step,
)

__all__ = [
    "Slip",
    "add_station",
    "announce_rota",
    "answer",
    "close_day",
    "confirm_solved",
    "declare_equipment",
    "delete_station",
    "edit_station",
    "hear",
    "lengthen",
    "new_slip",
    "pass_on",
    "plan_rota",
    "record_reception",
    "refer",
    "remove_planned_days",
    "reopen",
    "restore",
    "set_aside",
    "set_rules",
    "take_back_announcement",
    "take_back_step",
    "take_up",
]
