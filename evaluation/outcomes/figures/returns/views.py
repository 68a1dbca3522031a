"""The pages by which returns come in, and the page of one return."""

from collections import Counter
from dataclasses import replace
from functools import partial
from typing import Any

from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from documents.downloads import download
from documents.forms.answering import posted
from documents.forms.fields import LONGEST_REASON
from evaluation.base.core.views import answer, only_who_may
from evaluation.base.roster.requests import MemberRequest, safe_path
from evaluation.outcomes.figures.returns import actions
from evaluation.outcomes.figures.returns.dropping import FileQuestion, Preview, forget_files, keep_files
from evaluation.outcomes.figures.returns.forms import REASON_HELP, DropForm, MatchesForm, ReceivedForm, TypedForm
from evaluation.outcomes.figures.returns.models import ReturnFile
from evaluation.outcomes.figures.returns.own_deputies import (
    check_not_named,
    matches_in,
    offices_in_doubt,
    read_as_confirmed,
    rows_about,
)
from evaluation.outcomes.figures.returns.presenters import shown_parts
from evaluation.outcomes.figures.returns.queries import current_returns, lower_offices, scale_of_year, visible_to
from evaluation.outcomes.figures.returns.transitions import CONFIRM_DEPUTIES, STORE_RETURN
from evaluation.outcomes.figures.returns.years import years_of

_SUM = "subordinates"


def _year(request: MemberRequest) -> int:
    """Return `?year=`, else the year that the sum shows."""
    return years_of(request, request.membership.congress)[0]


def _address(name: str, year: int) -> str:
    return f"{reverse(name)}?year={year}"


@require_http_methods(["GET", "POST"])
@only_who_may(STORE_RETURN)
def returns_in(request: MemberRequest) -> HttpResponse:
    """Drop the files for `?year=`."""
    congress, year = request.membership.congress, _year(request)

    def keep(*, returns: list[Any], **more: Any) -> None:
        keep_files(uploads=[(file.name, file.read()) for file in returns], year=year, **more)

    def facts() -> dict[str, object]:
        return {
            "year": year,
            "has_offices": lower_offices(congress).exists(),
            "is_waiting": ReturnFile.objects.filter(waits_for=request.membership).exists(),
            "has_matches": bool(matches_in(congress, year)),
        }

    form = DropForm(posted(request), request.FILES or None)
    then = redirect("returns_preview")
    return answer(request, keep, form, template="figures/returns/drop.html", facts=facts, then=then, edits=False)


@never_cache
@require_http_methods(["GET", "POST"])
@only_who_may(STORE_RETURN)
def returns_preview(request: MemberRequest) -> HttpResponse:
    """`save` and `discard` name the last of the files that the page showed."""
    by = request.membership
    waiting = ReturnFile.objects.filter(waits_for=by)
    if not (files := list(waiting)):
        return redirect("returns_in")
    shown, year = str(files[-1].pk), files[0].year
    if request.POST.get("discard") == shown:
        forget_files(waiting)
        return redirect(_after_saving(request, year))
    preview = Preview(files, by)
    if request.method == "POST" and shown not in {request.POST.get("save"), request.POST.get("columns")}:
        messages.warning(request, _("Nothing was saved: other files were uploaded in the meantime. Check these."))
        return redirect("returns_preview")
    if is_read_again := _keep_columns(request, preview):
        preview = Preview(files, by)
    read = [row for file in preview.by_file for row in file.rows if row.contents.office]
    changing = [row.contents.office for row in read if row.replaces and not row.is_stored]
    if first := _names_first(request, year, changing):
        return first
    count = Counter(row.contents.office for row in read)
    days = ReceivedForm(posted(request), rows=[row for row in read if row.is_good or count[row.contents.office] == 1])
    if not days.is_valid() or is_read_again:
        facts = {"page": preview, "shown": shown, "rows": days.rows, **_preview_fields(request, preview, days)}
        return render(request, "figures/returns/preview.html", facts, status=422 if days.errors else 200)
    if preview.keep_answers(request.POST.dict()):
        preview = Preview(files, by)
    if saved := preview.save(days.cleaned_data):
        messages.success(request, _("Returns saved: %s") % saved)
    if preview.to_keep:
        messages.success(request, _("Files kept with the returns: %s") % len(preview.to_keep))
    return redirect("returns_preview" if waiting.all().exists() else _after_saving(request, year))


def _keep_columns(request: MemberRequest, preview: Preview) -> bool:
    """Keep the meanings of columns, and return whether the preview must be seen again before anything is saved."""
    if not preview.keep_columns(request.POST) and "columns" not in request.POST:
        return False
    preview.keep_answers(request.POST.dict())
    if "save" in request.POST:
        messages.warning(request, _("Nothing was imported yet. Your changes are in the preview: check it again."))
    return True


def _preview_fields(request: MemberRequest, preview: Preview, days: ReceivedForm) -> dict[str, object]:
    """The questions with what was answered before a day was refused, and each return with the field for its day."""

    def answered(questions: list[FileQuestion]) -> list[FileQuestion]:
        return [
            replace(each, answer=request.POST.get(each.key, each.answer or "-" * bool(each.choices)))
            for each in questions
        ]

    day_of = {id(row): field for row, field in days.rows}
    files = [
        (file, answered(file.questions), [(row, day_of.get(id(row))) for row in file.rows]) for file in preview.by_file
    ]
    choices = answered(preview.choices_between_returns)
    return {"files": files, "choices": choices, "reason_help": REASON_HELP, "longest_reason": LONGEST_REASON}


def _names_first(request: MemberRequest, year: int, offices: list[str]) -> HttpResponse | None:
    """Lead through the names that wait, and back: figures that are added to a list need its true levels."""
    if (
        request.method != "GET"
        or not offices
        or offices_in_doubt(request.membership.congress, year).isdisjoint(offices)
    ):
        return None
    messages.info(request, _("First answer for each name in the office's earlier list. Its new figures come next."))
    return redirect(reverse("returned_deputies", query={"year": year, "next": request.get_full_path()}))


def _after_saving(request: MemberRequest, year: int) -> str:
    is_open = any(match.is_open for match in matches_in(request.membership.congress, year))
    return _address("returned_deputies" if is_open else _SUM, year)


@require_http_methods(["GET", "POST"])
@only_who_may(STORE_RETURN)
def return_typed(request: MemberRequest) -> HttpResponse:
    """Type the totals for `?year=`. `?office=` chooses the office by its code, with the return that counts now."""
    congress, year, office = request.membership.congress, _year(request), request.GET.get("office", "")
    offices = lower_offices(congress)
    if request.method == "GET" and not offices.filter(code=office).exists():
        return render(request, "figures/returns/typed.html", {"year": year, "offices": offices})
    typed = current_returns(congress, year).filter(sender__code=office).first()
    if typed:
        check_not_named(request.membership, typed)
        if first := _names_first(request, year, [typed.sender.name]):
            return first
        read_as_confirmed(typed)
    scale, sender = scale_of_year(congress, year), offices.filter(code=office).first()
    form = TypedForm(posted(request), congress=congress, year=year, scale=scale, typed=typed, sender=sender)
    return answer(
        request,
        actions.store_return,
        form,
        template="figures/returns/typed.html",
        facts={"year": year},
        message=_("Returns saved: %s") % 1,
        then=lambda _stored: redirect(_after_saving(request, year)),
        edits=typed is not None,
    )


@require_http_methods(["GET", "POST"])
@only_who_may(CONFIRM_DEPUTIES)
def returned_deputies(request: MemberRequest) -> HttpResponse:
    """Say who the named rows of `?year=` are."""
    congress, year = request.membership.congress, _year(request)
    return answer(
        request,
        partial(actions.confirm_deputies, congress=congress),
        MatchesForm(posted(request), matches=matches_in(congress, year)),
        template="figures/returns/deputies.html",
        facts={"year": year},
        message=_("Saved. The confirmed reports count for coverage and are in the duty files, but earn no points."),
        then=redirect(safe_path(request, request.GET.get("next", _address(_SUM, year)))),
    )


@never_cache
@require_safe
def office_return(request: MemberRequest, code: str) -> HttpResponse:
    """One return as it was read. `?as=file` gives the file as it came, and `?enclosure=1` the first kept with it."""
    by = request.membership
    stored = get_object_or_404(visible_to(by), code=code)
    others = list(visible_to(by).filter(sender=stored.sender_id, year=stored.year).exclude(pk=stored.pk))
    same_file = [stored, *visible_to(by).filter(file=stored.file_id or 0)]
    own, named_in = rows_about(by, [stored])[stored.pk], rows_about(by, [*same_file, *others], bare_too=True)
    has_file = stored.file_id and not any(named_in[each.pk] for each in same_file)
    kept = ReturnFile.objects.filter(congress=by.congress_id, kept_for=stored.sender_id, year=stored.year)
    enclosures = [] if any(named_in.values()) else list(kept.defer("data"))  # a summary may tell the reader's result
    if request.GET.get("as") == "file":
        return _as_it_came(stored.file if has_file else None)
    if "enclosure" in request.GET:
        numbered = {str(number): file for number, file in enumerate(enclosures, 1)}
        return _as_it_came(numbered.get(request.GET["enclosure"]))
    if stored.congress_id == by.congress_id:
        read_as_confirmed(stored)
    named = tuple(result for position, result in enumerate(stored.contents.named) if position not in own)
    facts = {
        "stored": stored,
        "parts": shown_parts(replace(stored.contents, named=named)),
        "lacks_own": bool(own),
        "has_file": has_file,
        "enclosures": enclosures,
        "others": others,
    }
    may_retype = stored.congress_id == by.congress_id and not (stored.replaced_at or own) and STORE_RETURN.role_may(by)
    return render(request, "figures/returns/return.html", facts | {"may_retype": may_retype})


def _as_it_came(file: ReturnFile | None) -> HttpResponse:
    if file is None:
        raise Http404
    return download(bytes(file.data), file.name.rpartition("/")[2], "application/octet-stream")
