"""The refusals about paper ballots."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class TooFewPaperBallots(Refusal):
    code = "voting.too_few_paper_ballots"
    what = _("Nothing was printed.")
    why = _("With fewer than %(k)s paper ballots, voters could be identified.")
    now = _("Do not print any. Anyone without a phone takes a slip as usual and votes on the office tablet.")


class PaperMiscounted(Refusal):
    code = "voting.paper_miscounted"
    what = _("Nothing was changed.")
    why = _(
        "The paper ballot figures do not match: %(issued)s issued, %(returned)s in the box, %(moved)s cast with "
        "slips, %(printed)s printed. People who collected a ballot: %(drawn)s."
    )
    now = _(
        "Recount the paper ballots without reading them, and record who collected one. If the figures still do not "
        "match, void this round."
    )


class TooFewInChannel(Refusal):
    """`move` paper ballots must be cast with unused slips, until `used` slips are used (never more than were drawn)."""

    code = "voting.too_few_in_channel"
    what = _("Nothing was changed.")
    why = _(
        "Ballots cast: %(cast)s by phone and %(paper)s on paper. If either number is below %(k)s, voters could be "
        "identified."
    )
    now = _("Two scrutineers must cast %(move)s of the paper ballots with unused slips before voting ends.")

    def __init__(self, *, cast: int, paper: int, k: int, move: int, drawn: int) -> None:
        self.move, self.used = move, min(cast + move, drawn)
        super().__init__(cast=cast, paper=paper, k=k, move=move)


class NotAllMoved(Refusal):
    code = "voting.not_all_moved"
    what = _("Voting has not ended.")
    why = _("Paper ballots still to be cast with slips: %(lacking)s.")
    now = _("Cast each one with an unused slip and wait until the page says it is counted.")


class TooFewToEnter(Refusal):
    code = "voting.too_few_to_enter"
    what = _("The ballot was not entered.")
    why = _("There are fewer than %(k)s ballots in total, so no one may read them.")
    now = _("Leave the paper ballots folded. Opening the box voids the round and destroys the ballots unread.")


class MoreThanCounted(Refusal):
    code = "voting.more_than_counted"
    what = _("The ballot was not entered.")
    why = _("Paper ballots counted in the box when voting ended: %(counted)s.")
    now = _("Recount them. If there are more, correct the number on the run sheet.")


class MoreAlreadyEntered(Refusal):
    code = "voting.more_already_entered"
    what = _("Nothing was changed.")
    why = _("More than %(counted)s paper ballots have already been entered.")
    now = _("Recount the paper ballots.")


class SameTeller(Refusal):
    code = "voting.same_teller"
    what = _("The ballot was not entered.")
    why = _("A different person must make the second entry for a paper ballot.")
    now = _("Ask the other teller to enter this ballot.")


class AlreadyEntered(Refusal):
    code = "voting.already_entered"
    what = _("The ballot was not entered.")
    why = _("Ballot %(number)s has already been entered twice.")
    now = _("Enter the next ballot, or ask the chief scrutineer to resolve any difference.")


class TotalsNotAllowed(Refusal):
    code = "voting.totals_not_allowed"
    what = _("The totals were not entered.")
    why = _("In this vote, one wrong mark spoils the whole ballot. Totals cannot show this.")
    now = _("Enter the ballots one by one.")


class ScoresNeedBallots(TotalsNotAllowed):
    code = "voting.scores_need_ballots"
    why = _("The ballot book lists every score. Totals cannot show them.")


class TooManyInFavour(Refusal):
    code = "voting.too_many_in_favour"
    what = _("The totals were not entered.")
    why = _("There are %(votes)s votes in favour, but the valid ballots can hold only %(most)s.")
    now = _("Look for ballots with too many choices, count them as wholly invalid, and recount.")


class MixedEntryMethods(Refusal):
    code = "voting.mixed_entry_methods"
    what = _("Nothing was entered.")
    why = _("Paper ballots can be entered one by one or as totals, but not both in the same vote.")
    now = _("Continue with the method used so far.")


class BadTotals(Refusal):
    code = "voting.bad_totals"
    what = _("The totals were not entered.")
    why = _("Question %(number)s: the marks add up to %(marks)s, but %(returned)s ballots were returned.")
    now = _("Recount the tally marks. A wholly invalid ballot counts as invalid in every row.")


class BadInvalid(Refusal):
    code = "voting.bad_invalid"
    what = _("The totals were not entered.")
    why = _("There cannot be more invalid ballots than invalid rows for any question.")
    now = _("Recount the invalid ballots.")


class PaperEntriesDiffer(Refusal):
    code = "voting.paper_entries_differ"
    what = _("The box was not opened. All ballots are still sealed.")
    why = _("The two entries differ, or one is missing, for these paper ballots: %(numbers)s.")
    now = _("Complete the entries. The chief scrutineer resolves any differences.")


class NothingToResolve(Refusal):
    code = "voting.nothing_to_resolve"
    what = _("Nothing was changed.")
    why = _("The two entries for this ballot match.")
    now = _("Only resolve ballots listed as having differences.")


class CorrectionImpossible(Refusal):
    code = "voting.correction_impossible"
    what = _("Nothing was corrected.")
    why = _("No paper ballot has the marks you want to correct.")
    now = _("Check the paper ballot again. Ballots cast by phone cannot be corrected.")
