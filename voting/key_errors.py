"""Refusals about the key of the ballot box."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class KeyMissing(Refusal):
    code = "voting.key_missing"
    what = _("The box cannot be opened.")
    why = _("The key for this vote is not on this computer.")
    now = _("Open the box on the computer used to open voting. If you cannot, void the vote and hold it again.")


class NoKeyCards(Refusal):
    code = "voting.no_key_cards"
    what = _("The vote was not opened.")
    why = _("This vote needs key cards to open the box, and none have been created.")
    now = _("Create and hand out the key cards, then open voting.")


class KeyCardsNotNeeded(Refusal):
    code = "voting.key_cards_not_needed"
    what = _("Nothing was changed.")
    why = _("This vote does not need key cards to open the box.")
    now = _("You do not need to do anything.")


class WrongKeyCards(Refusal):
    code = "voting.wrong_key_cards"
    what = _("The box was not opened. All ballots are still sealed.")
    why = _("These codes are not from two different key cards for this vote.")
    now = _("Check them against the cards. If one is lost, open the envelope containing the third card.")


class KeyNotStored(Refusal):
    code = "voting.key_not_stored"
    status = 503
    what = _("The vote was not opened.")
    why = _(
        "The ballot box key could not be stored safely. A disk is full, or fewer than two key holders are responding."
    )
    now = _("Contact whoever manages the server, then open voting again. The printed slips are still valid.")


class KeysUnreachable(Refusal):
    code = "voting.keys_unreachable"
    status = 503
    what = _("The box was not opened. All ballots are still sealed.")
    why = _("None of the machines holding the key is responding.")
    now = _("Tell whoever manages the servers not to turn them off, and try again in a minute.")


class VoteAltered(Refusal):
    code = "voting.vote_altered"
    what = _("You cannot vote now.")
    why = _("Someone has changed the questions or the ballot box key in the database.")
    now = _("Tell the chair that this vote must be voided and held again.")


class BoxWithoutKey(VoteAltered):
    code = "voting.box_without_key"
    why = KeyMissing.why
