"""The page on which the office records a year's outstanding deputies."""

from collections.abc import Collection
from datetime import date

from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_safe

from documents.forms.answering import posted
from evaluation.base.core.views import answer, only_who_may
from evaluation.base.roster.models import Membership, Term
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.seats.terms import terms_in
from evaluation.cycle.plan.models import Plan
from evaluation.outcomes.appraisal.commending import actions
from evaluation.outcomes.appraisal.commending.candidates import Candidates
from evaluation.outcomes.appraisal.commending.forms import CommendationForm
from evaluation.outcomes.appraisal.commending.papers import choice_in, plan_with_notice
from evaluation.outcomes.appraisal.commending.queries import (
    PAPER_KEY,
    commendation_address,
    issued_letters,
    key_without_plan,
    plan_of_year,
    usual_meeting,
)
from evaluation.outcomes.appraisal.models import Commendation
from evaluation.outcomes.appraisal.transitions import COMMEND


def _term_asked(request: MemberRequest, year: int) -> Term | None:
    """`?term=` names one of the year's terms, or 0 for none. Without it, the one that had most of the year."""
    if not date.min.year < year < date.max.year:
        raise Http404
    terms, asked = terms_in(request.membership.congress_id, year), request.GET.get("term")
    if asked == "0":
        return None
    return next((term for term in terms if str(term.number) == asked), next(iter(terms), None))


def _paper_of(commendation: Commendation | None) -> dict[str, object]:
    """Return the saved choice, with the plan and the key under which its paper is found."""
    choice = choice_in(commendation) if commendation else None
    if commendation is None or choice is None:
        return {"choice": None}
    plan = plan_with_notice(commendation)
    return {"choice": choice, "of_plan": plan, "paper_key": PAPER_KEY if plan else key_without_plan(commendation)}


@require_http_methods(["GET", "POST"])
@only_who_may(COMMEND)
def commend(request: MemberRequest, year: int) -> HttpResponse:
    congress, term = request.membership.congress, _term_asked(request, year)
    page = Candidates(request.membership, year, term)
    stored = page.commendation
    # A callable is a proposal: it does not count as stored when two pages of this form are merged.
    initial: dict[str, object] = {
        "mandate": page.ticked if stored else lambda: page.ticked,
        "decided_by": lambda: usual_meeting(congress),
    }
    if stored and stored.decided_by:
        initial |= {"decided_by": stored.decided_by, "decided_on": stored.decided_on}
    form = CommendationForm(posted(request), candidates=page, initial=initial)

    def save(*, mandate: Collection[str], decided_by: str, decided_on: date, by: Membership) -> Commendation:
        chosen = [row.mandate for row in page.all if str(row.mandate.pk) in mandate]
        return actions.commend(
            congress=congress,
            year=year,
            term=term,
            mandates=chosen,
            decided_by=decided_by,
            decided_on=decided_on,
            by=by,
        )

    plan = plan_of_year(congress.pk, year, term.pk if term else None)
    return answer(
        request,
        save,
        form,
        template="appraisal/commend.html",
        facts=lambda: {
            "page": page,
            "ticked": {int(key) for key in form["mandate"].value() or () if str(key).isdecimal()},
            "plan": plan,
            **_paper_of(stored),
            "issued": issued_letters(stored).last() if stored else None,
            "outdated": stored.corrected_letters.filter(withdrawn_because="").select_related("plan") if stored else (),
        },
        message=_("The choice is saved."),
        then=redirect(commendation_address(year, term)),
    )


@require_safe
@only_who_may(COMMEND)
def commend_in_plan(request: MemberRequest, code: str) -> HttpResponse:
    """Where the step of a plan leads."""
    plan = get_object_or_404(Plan, congress=request.membership.congress_id, code=code)
    return redirect(commendation_address(plan.year, plan.term))
