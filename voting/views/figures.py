"""Staff pages with figures: zero report, reconciliation, voiding, the ballot book."""

import json
from typing import TYPE_CHECKING

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.utils.translation import pgettext
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters, sensitive_variables
from django.views.decorators.http import require_http_methods, require_safe

from documents.downloads import download
from documents.forms.answering import answer_form, posted
from documents.tables import MEDIA_TYPE, Sheet, to_xlsx
from voting.actions.enrol_officer import choose_first_pins, identify_officer
from voting.actions.void_poll import void_poll as void
from voting.box.contents import make_zero_report
from voting.count.counting import UNACCOUNTED, ChannelFigures, total_of
from voting.discrepancies import describe
from voting.forms import BookForm, VoidForm
from voting.hooks import COUNT_VOIDED
from voting.queries import results
from voting.queries.figures import early_discrepancies, new_pins, printings, spares_used, turnout
from voting.states import SIGNED, Channel, State
from voting.verify import is_of_first_release
from voting.views.common import get_access, get_poll_for_staff

if TYPE_CHECKING:
    from voting.models import Poll
    from voting.specs import Turnout


@never_cache
@require_safe
def reconciliation(request: HttpRequest, code: str) -> HttpResponse:
    """应到、实到、发出、收回、有效、废: before closing for the whole vote, afterwards by channel."""
    poll, access = get_poll_for_staff(request, code)
    if request.GET.get("format") == "xlsx":
        return _excel_of(poll)
    spares = max(poll.printed_figures.unaccounted(turnout(poll).issued), 0) if poll.state == State.ENDED else 0
    amiss = [each for each in early_discrepancies(poll) if not (spares and each.rule == UNACCOUNTED)]
    facts: dict[str, object] = {
        "spares": spares,
        "poll": poll,
        "access": access,
        "live": _people_and_paper(turnout(poll)) + spare_facts(poll),
        "early_discrepancies": describe(amiss, early=True),
        "renewals": new_pins(poll),
        "printings": printings(poll),
    }
    if poll.state == State.VOID:
        facts["voided"] = poll.events.get(action="void_poll")
    if poll.channels.exists():  # the box was opened
        counted = results.tally(poll)
        facts |= {
            "channels": counted.channels,
            "total": total_of(counted.channels),
            "discrepancies": describe(counted.discrepancies),
            "signed": poll.state in SIGNED,
            "signed_without_printed": poll.state in SIGNED and is_of_first_release(json.loads(poll.totals)),
        }
        if poll.state == State.COUNTED and access.may_read_book:
            facts["to_confirm"] = results.lines_to_confirm(poll)
    return render(request, "voting/reconciliation.html", facts)


def _excel_of(poll: Poll) -> HttpResponse:
    """The same figures as an Excel file: the ballots by channel, and beside them the people and the paper."""
    channels = results.tally(poll).channels if poll.channels.exists() else []
    rows = [(str(Channel(row.name).label), *_columns(row)) for row in channels]
    if channels:
        rows.append((_("Total"), *_columns(total_of(channels))))
    heading = [
        pgettext("vote", "Channel"),
        _("Issued"),
        pgettext("vote", "Returned"),
        _("Valid"),
        _("Invalid"),
    ]
    workbook = to_xlsx(
        [
            Sheet(_("Ballots by channel"), heading, rows),
            Sheet(
                _("Vote reconciliation"),
                [pgettext("vote", "Item"), pgettext("vote", "Count")],
                _people_and_paper(turnout(poll)) + spare_facts(poll),
            ),
        ]
    )
    return download(workbook, f"{_('Vote reconciliation')}.xlsx", MEDIA_TYPE)


def _columns(row: ChannelFigures) -> tuple[int, int, int, int]:
    return row.issued, row.returned, row.valid, row.invalid


def _people_and_paper(figures: Turnout) -> list[tuple[str, int]]:
    return [
        (pgettext("vote", "Expected"), figures.due),
        (pgettext("vote", "Present"), figures.present),
        (_("Slips printed"), figures.printed_slips),
        (_("Paper ballots printed"), figures.printed_paper),
        (_("Issued"), figures.issued),
        (_("Cast by phone"), figures.cast),
        (_("Paper ballots in the box"), figures.paper_returned),
    ]


def spare_facts(poll: Poll) -> list[tuple[str, int]]:
    """What became of the slips and paper ballots that nobody drew."""
    used = spares_used(poll)
    destroyed = (_("Destroyed in public"), poll.destroyed - used)
    return [(_("Slips used to cast paper ballots"), used), destroyed] if used else [destroyed]


@never_cache
@require_safe
def zero_report(request: HttpRequest, code: str) -> HttpResponse:
    """How many rows the vote has in the database. It is printed right after opening."""
    poll, access = get_poll_for_staff(request, code)
    facts = {
        "poll": poll,
        "access": access,
        "report": make_zero_report(poll),
        "renewals": new_pins(poll),
        "printings": printings(poll),
    }
    return render(request, "voting/zero_report.html", facts)


@never_cache
@sensitive_post_parameters()
@sensitive_variables()
@require_http_methods(["GET", "HEAD", "POST"])
def void_poll(request: HttpRequest, code: str) -> HttpResponse:
    """Two officers void the round with their PINs."""
    poll, access = get_poll_for_staff(request, code)
    if access.void_refusal:
        raise access.void_refusal
    form = VoidForm(posted(request), officers=poll.officers.all())

    is_signed = poll.state in SIGNED

    def confirm(*, first: int, first_pin: str, reason: str, **_second: object) -> str:
        choose_first_pins(
            poll, access.organiser, {first: first_pin, form.second_person.officer_id: form.second_person.pin}
        )
        by = identify_officer(poll=poll, officer_id=first, pin=first_pin)
        void(poll=poll, by=by, second=form.second_person, reason=reason)
        return COUNT_VOIDED.answer(request, poll) if is_signed else ""

    return answer_form(
        request,
        confirm,
        form,
        template="voting/void_poll.html",
        facts={"poll": poll, "access": access, "is_signed": is_signed},
        message=_("The count is void and stays on record.")
        if is_signed
        else _("This round is void and stays on record. Prepare a new round on the run sheet."),
        then=lambda page: redirect(page) if page else redirect("reconciliation", code),
    )


@never_cache
@sensitive_post_parameters()
@sensitive_variables()
@require_http_methods(["GET", "HEAD", "POST"])
def book_for_staff(request: HttpRequest, code: str) -> HttpResponse:
    """The ballot book of a certified result, also before the announcement. One with a thin line needs a PIN."""
    poll, access = get_access(request, code)
    if not access.may_read_book or poll.state not in SIGNED:
        raise Http404
    files = {"book": (results.book_bytes, results.book_name), "totals": (results.totals_bytes, results.totals_name)}

    def send(file: str) -> HttpResponse:
        content, name = files[file]
        return download(content(poll), name(poll), "application/json")

    def identify(*, officer: int, pin: str, file: str) -> str:
        identify_officer(poll=poll, officer_id=officer, pin=pin)
        return file

    if not results.has_thin_line(poll):
        return send("book")
    form, facts = BookForm(posted(request), officers=poll.officers.all()), {"poll": poll, "access": access}
    return answer_form(request, identify, form, template="voting/book_for_scrutineers.html", facts=facts, then=send)
