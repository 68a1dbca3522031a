"""Staff pages for paper ballots: two tellers enter them, the chief scrutineer resolves differences and corrects.

A staff member opens the page; the officer who sits at the device proves it with their PIN. The session remembers the
officer for this vote only.
"""

from functools import partial
from typing import TYPE_CHECKING

from django.contrib import messages
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters, sensitive_variables
from django.views.decorators.http import require_http_methods, require_POST

from documents.forms.answering import answer_form, posted
from voting.actions import correct_paper as correcting
from voting.actions import enter_paper as entering
from voting.actions.enrol_officer import choose_first_pins, identify_officer
from voting.forms import OfficerForm
from voting.line_words import marked_titles
from voting.paper.entries import TOTALS, Difference, PaperTotals, differences
from voting.paper.errors import NothingToResolve
from voting.paper.forms import BallotForm, CorrectForm, ResolveForm, TotalsForm
from voting.paper.marks import WHOLE_BALLOT_KEY, agreed_keys, bundle_position, mark_keys, mark_labels, strokes
from voting.queries.figures import turnout
from voting.queries.tellers import has_entered, teller_progress, unresolved_entries
from voting.states import Role, State
from voting.views.common import get_poll_for_staff, parse_number
from voting.workers import end_with

if TYPE_CHECKING:
    from django.http import HttpRequest, HttpResponse

    from voting.access import StaffAccess
    from voting.models import Poll
    from voting.specs import Actor, VoteRules

PAPER_ROLES = (Role.TELLER, Role.CHIEF)


def _session_key(poll: Poll) -> str:
    return f"vote-officer:{poll.code}"


def _officer_at_device(request: HttpRequest, poll: Poll, *roles: Role) -> Actor | None:
    """The officer who signed in on this device; None when it is nobody with one of these roles."""
    officer_id = request.session.get(_session_key(poll), 0)
    officer = poll.officers.filter(pk=officer_id, role__in=roles or PAPER_ROLES).first()
    if officer:  # who types or reads open ballots here
        end_with(poll.code)
    return officer.actor if officer else None


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@sensitive_post_parameters()
@sensitive_variables()
def enter_paper(request: HttpRequest, code: str) -> HttpResponse:
    """Tellers get the next ballot, the chief scrutineer gets the differences, everybody else must sign in by PIN."""
    poll, access = get_poll_for_staff(request, code)
    by = _officer_at_device(request, poll)
    if by is None:
        return _identify(request, poll, access)
    if by.role is Role.CHIEF:
        return _chief_page(request, poll, access, by)
    progress = teller_progress(poll, by.officer_id)
    if progress.by_totals and request.method == "POST":  # a page that was opened before the other teller began
        messages.warning(request, _("This ballot was not entered. These ballots are being counted by tally totals."))
        return redirect("enter_paper", code)
    if poll.state == State.ENDED and progress.awaits_my_totals:
        return redirect("enter_totals", code)
    chosen = parse_number(request.GET.get("number", ""))
    number = chosen or progress.next
    form = BallotForm(posted(request), poll=poll, initial={"number": number})
    is_done = progress.by_totals or (not chosen and not form.is_bound and number > poll.paper_returned)
    open_entries = unresolved_entries(poll) if is_done and poll.state == State.ENDED else None
    facts = {
        "position": bundle_position(number),
        "whole_ballot_key": WHOLE_BALLOT_KEY,
        "is_done": is_done,
        "done_words": _("The tally totals have been entered.")
        if progress.by_totals
        else _("You have entered as many ballots as were counted in the box."),
        "differing": open_entries and open_entries.differing,
        "both_done": open_entries and not open_entries.once,
    }
    return answer_form(
        request,
        lambda number, **_marks: _enter(poll, by, number, form.marks),
        form,
        template="voting/enter_paper.html",
        facts=lambda: _common_facts(poll, access, by) | facts,
        then=redirect("enter_paper", code),
    )


@sensitive_variables()
def _enter(poll: Poll, by: Actor, number: int, marks: str) -> None:
    if has_entered(poll, by.officer_id, number):
        entering.retype_paper(poll=poll, by=by, number=number, content=marks)
    else:
        entering.enter_paper(poll=poll, by=by, number=number, marks=marks)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@sensitive_variables()
def enter_totals(request: HttpRequest, code: str) -> HttpResponse:
    """Totals instead of single ballots."""
    poll, access = get_poll_for_staff(request, code)
    by = _officer_at_device(request, poll, Role.TELLER)
    if by is None or (request.method != "POST" and not _takes_totals(poll, by)):
        return redirect("enter_paper", code)
    form = TotalsForm(posted(request), poll=poll)

    def enter(**_counts: int) -> None:
        if has_entered(poll, by.officer_id, TOTALS):
            entering.retype_paper(poll=poll, by=by, number=TOTALS, content=form.totals)
        else:
            entering.enter_totals(poll=poll, by=by, totals=form.totals)

    return answer_form(
        request,
        enter,
        form,
        template="voting/enter_totals.html",
        facts=partial(_common_facts, poll, access, by),
        message=_("Totals entered."),
        then=redirect("enter_paper", code),
    )


def _takes_totals(poll: Poll, by: Actor) -> bool:
    """Whether this teller can begin with totals, add the second entry, or replace their own."""
    progress = teller_progress(poll, by.officer_id)
    may_begin = poll.vote_rules.takes_totals and not progress.first
    return poll.state == State.ENDED and (may_begin or progress.awaits_my_totals or progress.has_my_totals)


@require_POST
def leave_desk(request: HttpRequest, code: str) -> HttpResponse:
    """Sign out the officer, so that another one can use this device."""
    poll, _access = get_poll_for_staff(request, code)
    request.session.pop(_session_key(poll), None)
    return redirect("enter_paper", code)


@require_POST
@sensitive_variables()
def resolve_paper(request: HttpRequest, code: str) -> HttpResponse:
    """The chief scrutineer takes the first entry, the second, or what the ballot itself shows."""
    poll, access = get_poll_for_staff(request, code)
    by = _officer_at_device(request, poll, Role.CHIEF)
    if by is None:
        return redirect("enter_paper", code)
    form = ResolveForm(request.POST, poll=poll)
    return answer_form(
        request,
        partial(_resolve, poll, by),
        form,
        template="voting/resolve_paper.html",
        facts=partial(_differences_facts, poll, access, by, form),
        message=_("Difference resolved and recorded."),
        then=redirect("enter_paper", code),
    )


@sensitive_variables()
def _resolve(poll: Poll, by: Actor, *, number: int, take: str, marks: str, reason: str) -> None:
    difference = next((one for one in differences(poll) if one.number == number), None)
    if difference is None:
        raise NothingToResolve
    entries = {"first": difference.first, "second": difference.second}
    content: str | PaperTotals = entries.get(take, marks)
    if number == TOTALS and take in entries:
        content = PaperTotals.from_text(entries[take])
    entering.resolve_paper_difference(poll=poll, by=by, number=number, content=content, reason=reason)


@require_POST
@sensitive_variables()
def correct_paper(request: HttpRequest, code: str) -> HttpResponse:
    """Correct an entry between closing and certification."""
    poll, access = get_poll_for_staff(request, code)
    by = _officer_at_device(request, poll, Role.CHIEF)
    if by is None:
        return redirect("enter_paper", code)
    return answer_form(
        request,
        partial(correcting.correct_paper, poll=poll, by=by),
        CorrectForm(request.POST, poll=poll),
        template="voting/resolve_paper.html",
        facts=partial(_common_facts, poll, access, by),
        name="correct_form",
        message=_("Entry corrected and recorded. Count again on the run sheet."),
        then=redirect("enter_paper", code),
    )


def _identify(request: HttpRequest, poll: Poll, access: StaffAccess) -> HttpResponse:
    officers = list(poll.officers.filter(role__in=PAPER_ROLES))

    def sign_in(*, officer: int, pin: str) -> None:
        choose_first_pins(poll, access.organiser, {officer: pin})
        request.session[_session_key(poll)] = identify_officer(poll=poll, officer_id=officer, pin=pin).officer_id

    return answer_form(
        request,
        sign_in,
        OfficerForm(posted(request), officers=officers),
        template="voting/who_types.html",
        facts={"poll": poll, "access": access, "officers": officers},
        then=redirect("enter_paper", poll.code),
    )


def _chief_page(request: HttpRequest, poll: Poll, access: StaffAccess, by: Actor) -> HttpResponse:
    is_ended = poll.state == State.ENDED
    facts = _differences_facts(poll, access, by) if is_ended else _common_facts(poll, access, by)
    if poll.state in (State.CLOSED, State.COUNTED):
        facts["correct_form"] = CorrectForm(poll=poll)
    return render(request, "voting/resolve_paper.html", facts)


def _common_facts(poll: Poll, access: StaffAccess, by: Actor) -> dict[str, object]:
    return {
        "poll": poll,
        "access": access,
        "by": by,
        "progress": teller_progress(poll, by.officer_id),
        "figures": turnout(poll),
        "keys": mark_keys(poll.vote_rules.grades, poll.vote_rules.ballot),
        "may_type": poll.state == State.ENDED,
        "totals_allowed": poll.vote_rules.takes_totals,
    }


@sensitive_variables()
def _differences_facts(
    poll: Poll, access: StaffAccess, by: Actor, invalid_form: ResolveForm | None = None
) -> dict[str, object]:
    """`invalid_form` is shown again at the difference that it is about."""
    titles, rules = marked_titles(poll), poll.vote_rules
    items = []
    for difference in differences(poll):
        number = difference.number
        form = ResolveForm(poll=poll, initial={"number": number}, auto_id=f"d{number}-%s")
        if rules.ballot.criteria and number != TOTALS and difference.first and difference.second:
            form.initial["marks"] = agreed_keys(difference.first, difference.second, rules.grades, rules.ballot)
        if invalid_form and invalid_form.data.get("number") == str(number):
            form = invalid_form
        items.append(
            {
                "difference": difference,
                "position": bundle_position(number) if number != TOTALS else None,
                "lines": _compare(difference, titles, rules),
                "form": form,
            }
        )
    return {**_common_facts(poll, access, by), "items": items}


@sensitive_variables()
def _compare(difference: Difference, titles: list[str], rules: VoteRules) -> list[tuple[str, str, str]]:
    """(title, first entry, second entry) of each row; with criteria, of those that differ. Empty without both."""
    entries = (difference.first, difference.second)
    if not all(entries):
        return []
    if difference.number == TOTALS:
        totals = [PaperTotals.from_text(text).rows for text in entries]
        texts = [[" · ".join(strokes(count) or "0" for count in row) for row in rows] for rows in totals]
    else:
        texts = [mark_labels(marks, rules.grades, rules.ballot) for marks in entries]
    rows = list(zip(titles, *texts, strict=True))
    return [row for row in rows if row[1] != row[2] or not rules.ballot.criteria] or rows
