"""What every paper of a sum says of the results that it leaves out."""

from django.utils.translation import gettext as _

from evaluation.base.core.wording import join_clauses
from evaluation.outcomes.figures.county.account import Account, withheld_since
from evaluation.outcomes.figures.county.adding import results_by_scale, withheld_in


def withheld_note(account: Account, *, with_names: bool = False) -> str:
    """Say what the tables of results leave out, if anything, and why."""
    leaving = account.leaving(with_names=with_names)
    counts = {
        _("These figures and their totals leave out the deputies whose results are withheld: %s."): withheld_in(
            [leaving.contents]
        ),
        _("Deputies whose votes are counted, but not their grades: %s."): leaving.grades_left_out,
    }
    said = "".join(words % count for words, count in counts.items() if count)
    return said + _grounds_note(account, with_names=with_names)


def _grounds_note(account: Account, *, with_names: bool = False) -> str:
    """Say why results are withheld, and of whom the grades are counted.

    Grades that are all alike share their reason with what an office marked: one of their own would tell them.
    """
    now, at_first = (each.leaving(with_names=with_names) for each in (account, account.afresh()))
    withheld, earlier = withheld_in([now.contents]) + now.grades_left_out, withheld_since(at_first, now)
    few = min(at_first.too_few + at_first.grades_left_out, withheld - earlier)
    reasons = {
        _("fewer than three of a kind in one office: %s"): few,
        _("marked so by their office, or not fit to be passed on: %s"): withheld - earlier - few,
        _("an earlier paper would give their results away: %s"): earlier,
    }
    why = join_clauses(words % count for words, count in reasons.items() if count)
    is_of_both = 0 < now.grades_left_out < withheld
    lead = _("Why results or grades are withheld: %s.") if is_of_both else _("Why they are withheld: %s.")
    said = [lead % why] if why else []
    totals = results_by_scale("", [now.contents]).values()
    graded = sum(count for total in totals for _grade, count in total.grades)
    if graded and (withheld or graded < sum(total.deputies or 0 for total in totals)):
        of_ratings, of_deputies = (
            _("Ratings whose grades are counted: %s."),
            _("Deputies whose grades are counted: %s."),
        )
        said.append((of_ratings if account.counts_ratings else of_deputies) % graded)
    if account.counts_ratings:
        said.append(_("A deputy was rated twice, so the results count ratings, not persons."))
    return "".join(said)
