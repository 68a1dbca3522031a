"""Staff pages for printing slips, the trial vote, and destroying unused slips."""

from typing import TYPE_CHECKING, Any

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase, StreamingHttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.downloads import WORD, download
from documents.finals import media_type
from documents.forms.answering import answer_form, posted
from documents.preview import preview_of
from documents.vocabulary import reword
from voting.actions.begin_trial import begin_trial as begin
from voting.actions.begin_trial import end_trial as end
from voting.actions.end_casting import destroy_surplus as destroy
from voting.actions.end_casting import explain_missing_slips
from voting.actions.enrol_officer import choose_first_pins
from voting.actions.print_slips import confirm_batch as confirm
from voting.actions.print_slips import is_reprint
from voting.actions.print_slips import print_more_slips as make_more
from voting.actions.print_slips import print_slips as make
from voting.actions.print_slips import void_batch as void
from voting.forms import PrintForm, SurplusForm
from voting.hooks import FINAL_BALLOT, PAPER_BALLOT, VOCABULARY
from voting.line_words import count_headings, line_titles
from voting.presenters.slips import address_errors, entitled_groups, qr, slip_wording
from voting.queries.figures import new_pins, printings, turnout
from voting.slips.sheet import stream
from voting.specs import SecondOfficer
from voting.states import Role, State
from voting.views.common import get_poll_for_organiser, get_poll_for_staff, parse_number
from voting.views.figures import spare_facts

if TYPE_CHECKING:
    from collections.abc import Iterator

    from django.http import QueryDict

    from voting.access import StaffAccess
    from voting.models import Poll
    from voting.slips.sheet import Wording
    from voting.specs import Actor, PrintedSlips

PRINTING = (State.PREPARED, State.PRINTED)
SCRUTINEERS = (Role.CHIEF, Role.SCRUTINEER)
WAYS = {"paper": gettext_lazy("On paper"), "phone": gettext_lazy("By phone"), "both": gettext_lazy("Paper and phones")}


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def print_slips(request: HttpRequest, code: str) -> HttpResponseBase:
    """A POST returns the file itself: the paper ballot, or the PDF of the slips, which is not stored anywhere."""
    poll, access, by = get_poll_for_organiser(request, code)

    if request.GET.get("by") in WAYS:
        request.session[_way_key(poll)] = request.GET["by"]
    asked = [name for name in ("count", "paper") if name in request.POST]
    form = _print_form(poll, asked[0] if len(asked) == 1 else "", posted(request))

    def print_batch(**typed: Any) -> HttpResponseBase:
        if access.print_refusal:
            raise access.print_refusal
        if len(asked) == 1:
            _check_enough_slips(poll, typed, both=_way(request, poll, access) == "both")
        # made first: paper ballots are on record only with their file
        ballot = _ballot_file(poll) if asked == ["paper"] else None
        printed = _print(poll, by, typed)
        if printed.count:
            return _pdf(poll, by, printed, slip_wording(poll), "slips")
        if ballot:
            return ballot
        messages.success(request, _("Paper ballots recorded: %(count)s.") % {"count": typed["paper"]})
        return redirect("print_slips", code)

    return answer_form(
        request,
        print_batch,
        form,
        template="voting/print_slips.html",
        facts=lambda: _page(request, poll, access, form),
        then=lambda sent: sent,
    )


def _way_key(poll: Poll) -> str:
    return f"voting-by:{poll.code}"


def _way(request: HttpRequest, poll: Poll, access: StaffAccess) -> str:
    return str(request.session.get(_way_key(poll)) or access.voting_by)


def _check_enough_slips(poll: Poll, typed: dict[str, Any], *, both: bool) -> None:
    """If either channel stays too small, paper ballots are cast with unused slips, and none can be printed then."""
    figures = turnout(poll)
    slips = figures.printed_slips + typed.get("count", 0)
    if 0 < slips < figures.due and (both or figures.printed_paper or typed.get("paper")):
        text = _(
            "With paper and phones together, print a slip for every voter (%(due)s). If few people use either way, "
            "the paper ballots are cast with spare slips to keep the vote secret."
        )
        raise ValidationError(text % {"due": figures.due})


def _print_form(poll: Poll, only: str, data: QueryDict | None = None, *, for_everybody: bool = True) -> PrintForm:
    """The form for slips ("count"), for paper ballots ("paper"), or for both figures at once ("")."""
    again = is_reprint(poll, only != "paper", only != "count")
    return PrintForm(
        data,
        entitled=poll.roll.filter(may_vote=True).count() if for_everybody else 0,
        has_no_address=not poll.hall_address,
        witnesses=poll.officers.filter(role__in=SCRUTINEERS) if again else None,
        only=only,
        auto_id="paper_%s" if only == "paper" else "id_%s",
    )


def _print(poll: Poll, by: Actor, typed: dict[str, Any]) -> PrintedSlips:
    """Batches after the first need a scrutineer and a reason."""
    count, paper = typed.get("count", 0), typed.get("paper", 0)
    if not is_reprint(poll, count, paper):
        return make(poll=poll, by=by, count=count, paper=paper)
    second = SecondOfficer(typed.get("witness") or 0, pin=typed.get("pin", ""))
    choose_first_pins(poll, by, {second.officer_id: second.pin})
    return make_more(poll=poll, by=by, second=second, count=count, paper=paper, reason=typed.get("reason", ""))


def _ballot_file(poll: Poll) -> HttpResponse:
    """The ballot that the office uploaded, or else the drafted one. Raises Http404 if no meeting holds this round."""
    if final := FINAL_BALLOT.answer(poll):
        name, data = final
        return download(data, name, media_type(name))
    if word := PAPER_BALLOT.answer(poll):
        return download(word, reword("民主测评票.docx", VOCABULARY.answer(poll.code)), WORD)
    raise Http404


@never_cache
@require_safe
def paper_ballot(request: HttpRequest, code: str) -> HttpResponse:
    """The paper ballot as its Word file has it; with `?as=word` that file."""
    poll, access = get_poll_for_staff(request, code)
    if request.GET.get("as") == "word":
        return _ballot_file(poll)
    if final := FINAL_BALLOT.answer(poll):  # an upload is handed out as it is, and never opened here
        return render(request, "voting/paper_ballot.html", {"poll": poll, "access": access, "final": final[0]})
    word = PAPER_BALLOT.answer(poll)
    blocks = preview_of(word) if word else []
    return render(request, "voting/paper_ballot.html", {"poll": poll, "access": access, "blocks": blocks})


@require_POST
def confirm_batch(request: HttpRequest, code: str) -> HttpResponse:
    poll, _access, by = get_poll_for_organiser(request, code)
    confirm(poll=poll, by=by, batch_id=_number(request))
    messages.success(request, _("Batch confirmed. These slips can be used once voting opens."))
    return redirect("print_slips", code)


@require_POST
def void_batch(request: HttpRequest, code: str) -> HttpResponse:
    poll, _access, by = get_poll_for_organiser(request, code)
    void(poll=poll, by=by, batch_id=_number(request))
    messages.success(request, _("Batch voided. Its slips will never count. Print a new batch."))
    return redirect("print_slips", code)


@require_POST
def destroy_surplus(request: HttpRequest, code: str) -> HttpResponse:
    poll, access, by = get_poll_for_organiser(request, code)

    def record(*, count: int | None, reason: str) -> None:
        with transaction.atomic():  # or a form that came back for its reason would be counted twice
            if count:
                destroy(poll=poll, by=by, count=count)
            if reason:
                explain_missing_slips(poll=poll, by=by, reason=reason)
        if count:
            messages.success(request, _("Spares recorded as destroyed."))
        if reason:
            messages.success(request, _("Reason recorded."))

    def facts() -> dict[str, object]:
        poll.refresh_from_db()
        return _page(request, poll, access)

    return answer_form(
        request,
        record,
        SurplusForm(request.POST),
        template="voting/print_slips.html",
        facts=facts,
        name="surplus_form",
        then=redirect("print_slips", code),
    )


@require_POST
def begin_trial(request: HttpRequest, code: str) -> HttpResponseBase:
    """Returns the PDF with the trial slips."""
    poll, _access, by = get_poll_for_organiser(request, code)
    printed = begin(poll=poll, by=by)
    return _pdf(poll, by, printed, slip_wording(poll, trial=True), "trial-slips")


@require_POST
def end_trial(request: HttpRequest, code: str) -> HttpResponse:
    poll, access, by = get_poll_for_organiser(request, code)
    report = end(poll=poll, by=by)
    labels = [*count_headings(poll.vote_rules), _("abstained"), _("invalid")]
    rows = list(zip(line_titles(poll), report.trial_counts, strict=False))
    facts = {"poll": poll, "access": access, "report": report, "labels": labels, "rows": rows}
    return render(request, "voting/zero_report.html", {**facts, "renewals": new_pins(poll)})


def _number(request: HttpRequest) -> int:
    return parse_number(request.POST.get("batch", ""))


def _page(request: HttpRequest, poll: Poll, access: StaffAccess, sent: PrintForm | None = None) -> dict[str, object]:
    hall = poll.hall_address.rstrip("/")
    figures = turnout(poll)
    way = _way(request, poll, access)
    forms = {}
    if figures.printed_slips or way in {"phone", "both"}:
        forms["count"] = _print_form(poll, "count")
    if figures.printed_paper or way in {"paper", "both"}:
        forms["paper"] = _print_form(poll, "paper", for_everybody="count" not in forms)
    if sent is not None and sent.is_bound:
        forms["count" if "count" in sent.fields else "paper"] = sent
    handed_over = {"count": figures.printed_slips, "paper": figures.printed_paper}
    return {
        "poll": poll,
        "access": access,
        "ways": WAYS,
        "way": "both" if len(forms) > 1 else "phone" if "count" in forms else "paper" if forms else "",
        "slips_form": forms.get("count"),
        "paper_form": forms.get("paper"),
        "is_complete": bool(forms) and all(handed_over[kind] and not form.is_bound for kind, form in forms.items()),
        "address_errors": address_errors(hall),
        "trial_address": hall and hall + reverse("phone_reached"),
        "trial_code": qr(hall + reverse("phone_reached")) if hall else "",
        "vote_address": hall and hall + reverse("vote", args=[poll.code]),
        "may_print": poll.state in PRINTING,
        "waiting": poll.batches.filter(confirmed=False, voided=False),
        "printings": printings(poll),
        "entitled": entitled_groups(poll),
        "refusal": access.print_refusal,
        "facts": [
            (_("Slips printed"), figures.printed_slips),
            (_("Paper ballots printed"), figures.printed_paper),
            (_("Issued"), figures.issued),
            *spare_facts(poll),
        ],
        "surplus_form": SurplusForm() if poll.state in (State.OPEN, State.ENDED) else None,
    }


def _pdf(poll: Poll, by: Actor, printed: PrintedSlips, wording: Wording, name: str) -> StreamingHttpResponse:
    parts = _stream_or_void(poll, by, printed, wording)
    response = StreamingHttpResponse(parts, content_type="application/pdf")
    response.headers["Content-Disposition"] = f'attachment; filename="{name}-{poll.code}-{printed.batch_id}.pdf"'
    response.headers["Cache-Control"] = "no-store"
    return response


def _stream_or_void(poll: Poll, by: Actor, printed: PrintedSlips, wording: Wording) -> Iterator[bytes]:
    """The PDF. When the download is interrupted, the batch is voided."""
    is_complete = False
    try:
        yield from stream(wording, printed.secrets)
        is_complete = True
    finally:
        if not is_complete and poll.batches.filter(pk=printed.batch_id, trial=False).exists():
            void(poll=poll, by=by, batch_id=printed.batch_id)
