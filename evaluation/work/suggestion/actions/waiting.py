"""Joint suggestions go on without the ratings that did not come in time."""

from contextlib import suppress

from django.db.models import Count, F, Min, Q, QuerySet
from django.utils import timezone

from documents.errors import Refusal
from evaluation.base.roster.models import Congress
from evaluation.base.roster.queries import system_membership
from evaluation.work.suggestion.actions.office import close_rating
from evaluation.work.suggestion.deadlines import ratings_awaited_until
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.queries import RuleBook
from evaluation.work.suggestion.states import State


def partly_rated() -> QuerySet[Suggestion]:
    return Suggestion.objects.filter(state=State.ANSWERED, signers__ratings__turn=F("turn"))


def close_overdue_ratings(congress: Congress) -> None:
    book, today = RuleBook(congress.pk), timezone.localdate()
    waiting = partly_rated().filter(congress=congress).defer("situation", "proposal")
    rated = {"first": Min("signers__ratings__made_at"), "by_lead": Count("signers", Q(signers__leads=True))}
    for suggestion in waiting.annotate(**rated):
        rules = book.on(suggestion.clock_from)
        until = ratings_awaited_until(suggestion, rules, timezone.localdate(vars(suggestion)["first"]))
        if (until and until < today) or (rules.lead_decides and vars(suggestion)["by_lead"]):
            with suppress(Refusal):  # it has moved on meanwhile
                close_rating(suggestion=suggestion, by=system_membership(congress))
