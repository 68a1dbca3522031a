"""The sentence for each way in which the rules of a ballot cannot be applied."""

from typing import TYPE_CHECKING

from django.utils.translation import gettext_lazy as _

if TYPE_CHECKING:
    from voting.count.scoring import BallotRuleError

MESSAGES = {
    "kind": _("This kind of ballot does not exist: “%(kind)s”."),
    "other_kind": _("The rule “%(rule)s” does not apply to this kind of ballot. Remove it, or choose another kind."),
    "criteria": _("Name 1 to %(most)s criteria, all different and each of at most %(length)s characters."),
    "maximum": _("The maximum for “%(name)s” must be a whole number from 1 to %(most)s."),
    "veto_criterion": _("“%(name)s” is not among the criteria. Enter one of them, or none."),
    "veto_grade": _("A veto overrules a grade. It needs an overall grade with a grading rule, or grades by score."),
    "negative": _("Points, seats and the number of scores to drop cannot be negative."),
    "two_grades": _("This kind of ballot has exactly two answers, and the first is in favour."),
    "no_seats": _("Say how many are to be chosen."),
    "points": _("Give points for each of the %(grades)s grades, and not 0 for all."),
    "subjects": _("This ballot holds 1 to %(most)s subjects, not %(subjects)s. Divide them among several votes."),
    "places": _("The rules name %(places)s places, but there are only %(subjects)s subjects. Name fewer places."),
    "lone_subject": _("With one subject, every ballot gives all the same score and would be void. Remove that rule."),
    "gap": _("The bands leave a gap: a score of %(example)s would get no grade. Begin each where the last one ends."),
    "overlap": _("The bands overlap: a score of %(example)s would get %(grades)s. Begin each where the last one ends."),
    "empty_band": _("The band “%(grade)s” has no name, or no score can fall into it. Correct or remove it."),
    "weight": _("Every group needs a weight above 0."),
    "group": _("The group “%(group)s” has a weight but no ballots, or ballots but no weight. Check its name."),
    "no_score": _("Only scores can be weighted. Use a ballot of scores, or give points for each grade."),
    "small_group": _("The group “%(group)s” has fewer than %(k)s ballots, so its result would not be secret."),
}


def in_words(error: BallotRuleError) -> str:
    return str(MESSAGES[error.code] % error.details)
