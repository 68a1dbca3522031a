"""Refusals about exit cases, by-elections and the change of term."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class NoGround(Refusal):
    code = "succession.no_ground"
    what = _("No ground was chosen.")
    why = _("A case rests on a ground from the list.")
    now = _("Tick at least one, or add your own to the list first.")


class CaseUnderWay(Refusal):
    code = "succession.case_under_way"
    what = _("This deputy has another case.")
    why = _("It is still under way, or the mandate ended in it.")
    now = _("Open that case from the list.")


class OutOfOrder(Refusal):
    code = "succession.out_of_order"
    what = _("This step cannot be recorded now.")
    why = _("The case stands at “%(state)s”.")
    now = _("Open the case again to see what can come next.")


class EndsByLaw(Refusal):
    code = "succession.ends_by_law"
    what = _("The deputy cannot choose to resign or to stay.")
    why = _("On a ground of this case the law ends the mandate (Deputies Law, article 62).")
    now = _("Record the end of the mandate. If the ground has proved untrue, close the case and say so.")


class NoGroundInLaw(Refusal):
    code = "succession.no_ground_in_law"
    what = _("The mandate does not end by law in this case.")
    why = _("None of its grounds is one that the law names.")
    now = _("Record a resignation, or close the case and open one on such a ground.")


class WordsMissing(Refusal):
    code = "succession.words_missing"
    what = _("The step is incomplete.")
    why = _("Its papers must say who took part and what was said.")
    now = _("Fill in the required fields.")


class DayOutOfOrder(Refusal):
    code = "succession.day_out_of_order"
    what = _("%(day)s does not fit this case.")
    why = _("The steps keep their order, so it must lie between %(first)s and %(last)s.")
    now = _("Check the day, or correct the other step first.")


class NotTheLastStep(Refusal):
    code = "succession.not_the_last_step"
    what = _("This cannot be taken back yet.")
    why = _("A later step rests on it.")
    now = _("Take back the later steps first, starting with the last.")


class ResignationStands(Refusal):
    code = "succession.resignation_stands"
    what = _("The mandate cannot be changed here.")
    why = _("It ended with an accepted resignation, or by law.")
    now = _("Take that step back under “Talks and resignations”.")


class SeatFilled(Refusal):
    code = "succession.seat_filled"
    what = _("This seat has a successor.")
    why = _("A by-election has been recorded for it.")
    now = _("If that was a mistake, take it back under “By-elections” first.")


class SeatNotVacant(Refusal):
    code = "succession.seat_not_vacant"
    what = _("This seat is not vacant.")
    why = _("A by-election follows a mandate that ended before its term.")
    now = _("Record the resignation, or end the mandate on the deputy's page.")


class HoldsASeat(Refusal):
    code = "succession.holds_a_seat"
    what = _("%(name)s cannot be entered as the successor.")
    why = _("They have held another seat at this level in this term.")
    now = _("Check the name. For a namesake, choose “Different person with the same name”.")
