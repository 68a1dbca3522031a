"""Refusals raised by station actions."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class NotNow(Refusal):
    code = "station.not_now"
    what = _("You cannot do this now. The concern's status is “%(state)s”.")
    why = _("Someone else may have already replied or forwarded it.")
    now = _("Reload the page to see its current status.")


class NameTaken(Refusal):
    code = "station.name_taken"
    status = 422
    what = _("The station was not saved.")
    why = _("There is already a station called “%(name)s”.")
    now = _("Enter a different name, or edit that station.")


class NobodyAssigned(Refusal):
    code = "station.nobody_assigned"
    status = 422
    what = _("No reception days were scheduled.")
    why = _("No deputies are assigned to this station.")
    now = _("Choose its deputies first.")


class ReceptionNotRecorded(Refusal):
    code = "station.reception_not_recorded"
    status = 422
    what = _("The reception was not recorded.")
    why = _("This station already has a reception on %(day)s, in its rota or in its deputies' records.")
    now = _("Check the day. To change who came, correct the attendance of that activity.")


class NothingToAnnounce(Refusal):
    code = "station.nothing_to_announce"
    what = _("Nothing was announced.")
    why = _("There are no new reception days, or all have been announced.")
    now = _("Schedule more reception days first.")


class NoReception(Refusal):
    code = "station.no_reception"
    what = _("You have not been checked in.")
    why = _("There is no reception at this station today.")
    now = _("Check the rota or ask the liaison officer.")


class EmptyText(Refusal):
    code = "station.empty_text"
    status = 422
    what = _("Nothing was sent. The message is empty.")
    why = _("The station needs to know what it is about.")
    now = _("Describe it in one or two sentences.")


class SlipReplaced(Refusal):
    code = "station.slip_replaced"
    what = _("The station already has this message.")
    why = _("It has since issued a new receipt, and the first look-up code no longer works.")
    now = _("Use the code on the new receipt, or ask the station for it.")


class TooMany(Refusal):
    code = "station.too_many"
    status = 429
    what = _("Your message was not sent.")
    why = _("Too many messages have come from your network today.")
    now = _("Phone or visit the station. Your text is still here for you to copy.")


class UnknownSlip(Refusal):
    code = "station.unknown_slip"
    status = 404
    what = _("That look-up code was not found.")
    why = _("It may be mistyped, or the station may have given you a new receipt.")
    now = _("Check your receipt and try again, or phone the station and quote your receipt number.")


class StationInUse(Refusal):
    code = "station.in_use"
    what = _("The station was not deleted.")
    why = _("It has received concerns or held a reception day, and these stay on record.")
    now = _("Edit the station instead.")


class NoSuchDays(Refusal):
    code = "station.no_such_days"
    what = _("Nothing was changed.")
    why = _("The station has no such reception days ahead.")
    now = _("Go back and reload the page.")


class AlreadyAnnounced(Refusal):
    code = "station.already_announced"
    what = _("The activity was not deleted.")
    why = _("This reception day has been announced to voters.")
    now = _("Cancel it with a reason instead.")
