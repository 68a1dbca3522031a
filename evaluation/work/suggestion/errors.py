"""Refusals raised by suggestion actions."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class NotNow(Refusal):
    code = "suggestion.not_now"
    what = _("You cannot do this while “%(name)s” has the status “%(state)s”.")
    why = _("A suggestion is checked, assigned and replied to. The deputies who raised it then rate the reply.")
    now = _("Reload the page to see its current status.")


class NumberTaken(Refusal):
    code = "suggestion.number_taken"
    status = 422
    what = _("The suggestion has not been accepted yet.")
    why = _("Number %(number)s is already in use for this session.")
    now = _("Use the next available number.")


class TooFewSigned(Refusal):
    code = "suggestion.too_few_signed"
    what = _("The motion was not submitted.")
    why = _("By law, at least %(count)s deputies must sign a motion.")
    now = _("Ask more deputies to co-sign, or edit it and submit it as a suggestion.")


class NotTogether(Refusal):
    code = "suggestion.not_together"
    status = 422
    what = _("The suggestions were not merged.")
    why = _("No other suggestion numbered %(number)s is awaiting a reply in this session.")
    now = _("Check the number in the suggestions list.")


class OthersSigned(Refusal):
    code = "suggestion.others_signed"
    what = _("The suggestion was not withdrawn.")
    why = _("It has co-signers, who must all agree to withdraw it.")
    now = _("Everyone who signed must write to the office, which will then withdraw it.")


class TooLateToReturn(Refusal):
    code = "suggestion.too_late_to_return"
    what = _("The suggestion was not returned.")
    why = _("The deadline for returning it was %(day)s.")
    now = _("Reply to it, or phone the congress office.")


class DayNeeded(Refusal):
    code = "suggestion.day_needed"
    status = 422
    what = _("The reply was not sent.")
    why = _("A reply in this category must say what will be done and by when.")
    now = _("Enter both. Deputies will be notified on that date whether it has been done.")


class DayPast(Refusal):
    code = "suggestion.day_past"
    status = 422
    what = _("Nothing was saved.")
    why = _("This date has passed.")
    now = _("Choose a date after today.")


class LongerThanAllowed(Refusal):
    code = "suggestion.longer_than_allowed"
    status = 422
    what = _("The handling deadline was not extended.")
    why = _("It can be extended once, to %(day)s at the latest.")
    now = _("Choose an earlier date.")


class NoMoreTime(Refusal):
    code = "suggestion.no_more_time"
    what = _("The handling deadline was not extended.")
    why = _("It has already been extended, or there is no deadline.")
    now = _("Reply with the progress so far.")


class NobodyRated(Refusal):
    code = "suggestion.nobody_rated"
    what = _("The suggestion's status has not changed.")
    why = _("No one who signed has rated the reply yet. It is only resolved when they say so.")
    now = _("Phone them, or wait for the first rating.")


class MergingWouldDisclose(Refusal):
    code = "suggestion.merging_would_disclose"
    status = 422
    what = _("The suggestions were not merged.")
    why = _("This suggestion or number %(number)s is confidential. Merging would let more people read it.")
    now = _("Assign both to the same unit, which can send the same reply to each.")


class NotLater(Refusal):
    code = "suggestion.not_later"
    status = 422
    what = _("The deadline was not changed.")
    why = _("It is %(day)s already, so this date would give no more time.")
    now = _("Choose a later date.")


class NoOpenPromise(Refusal):
    code = "suggestion.no_open_promise"
    what = _("Nothing was saved.")
    why = _("“%(name)s” has no promise that awaits this step.")
    now = _("Reload the page to see its current status.")


class PromiseNotDue(Refusal):
    code = "suggestion.promise_not_due"
    what = _("The suggestion's status has not changed.")
    why = _("The unit still has time to keep its promise.")
    now = _("You can do this once the promised day has passed or been postponed.")


class ReplyIsPublic(Refusal):
    code = "suggestion.reply_is_public"
    what = _("The step was not taken back.")
    why = _("The reply is on the public pages.")
    now = _("Take the suggestion off the public pages first.")


class StillReferredTo(Refusal):
    code = "suggestion.still_referred_to"
    what = _("The suggestion was not deleted.")
    why = _("A voter's concern or a rectification item was settled through it.")
    now = _("Withdraw it instead.")
