"""Views for the library."""

from collections.abc import Iterable
from functools import partial
from io import BytesIO
from pathlib import PurePath
from typing import Any

from django.contrib import messages
from django.core.files.uploadedfile import UploadedFile
from django.db import transaction
from django.http import FileResponse, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.extraction import extract_text
from documents.forms.answering import posted
from documents.forms.limits import WHOLE_TEXT
from documents.stored_pictures import as_handed_out
from evaluation.base.core.forms.photos import without_position
from evaluation.base.core.pages.action_page import ActionPage, own_congress
from evaluation.base.core.recording import Owner, happened_on, recording, recordings_of
from evaluation.base.core.tables import render_list
from evaluation.base.core.transitions import allowed
from evaluation.base.core.undoing.reversals import fixed_page
from evaluation.base.core.views import answer, only_for
from evaluation.base.roster.models import Congress, Mandate, Membership
from evaluation.base.roster.queries.people import deputies_behind
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.work.library import actions
from evaluation.work.library.articles import parse
from evaluation.work.library.forms import ReadersForm, TextForm
from evaluation.work.library.models import Text
from evaluation.work.library.queries import readers_of, texts_visible_to
from evaluation.work.library.states import Shelf
from evaluation.work.library.tables import ReadersTable, TextsTable
from evaluation.work.library.transitions import ADD, READ, REMOVE
from evaluation.work.suggestion.queries import visible_to
from evaluation.work.suggestion.states import State

LEADING = (Role.ORGANISER, Role.PRESIDIUM, Role.GROUP_LEADER)


@require_safe
def library(request: MemberRequest) -> HttpResponse:
    """List current texts. `?shelf=law` filters by category, and `?q=` searches titles and articles."""
    by, shelf = request.membership, request.GET.get("shelf", "")
    found = texts_visible_to(by).filter(is_current=True)
    found = found.filter(shelf=shelf) if shelf in Shelf.values else found
    facts = {"shelf": shelf, "shelves": Shelf.choices, "adds": ADD.role_may(by)}
    return render_list(request, TextsTable(found.distinct()), "library/library.html", facts, excel=False)


def text_of(by: Membership, code: str) -> Text:
    return get_object_or_404(texts_visible_to(by), code=code)


@require_safe
def text(request: MemberRequest, code: str) -> HttpResponse:
    by, found = request.membership, text_of(request.membership, code)
    versions = texts_visible_to(by).filter(congress=found.congress_id, title=found.title)
    facts = {
        "text": found,
        "articles": found.articles.all(),
        "versions": versions.exclude(pk=found.pk),
        "reads": READ.role_may(by),
        "read": found.readings.filter(mandate__deputy=by.deputy_id or 0).first(),
        "removes": allowed(by, REMOVE, found) and not found.readings.exists(),
        "leads": by.role in LEADING,
    }
    return render(request, "library/text.html", facts)


def _add(*, congress: Congress, file: UploadedFile[bytes] | None, text: str, shelf: str, **facts: Any) -> Text:
    """Raises the refusals of `documents.extraction` for a file that cannot be read."""
    if file and shelf != Shelf.TEMPLATE:
        text = extract_text(file.read(), str(file.name)).with_short_rows()
        if not facts["title"] and not parse(text[:WHOLE_TEXT]).title:
            facts["title"] = PurePath(str(file.name)).stem[:150]
        file = None
    # a picture is opened before the transaction, which must not wait for it
    picture = without_position(file) if file else None
    return actions.add_text(congress=congress, file=picture, text=text, shelf=shelf, **facts)


def _added(request: MemberRequest, added: Text) -> HttpResponse:
    if Text.objects.filter(congress=added.congress_id, title=added.title, is_current=True).count() > 1:
        messages.warning(request, _("The library already has a document with this title. Both are now listed."))
    return redirect("text", added.code)


add_text = ActionPage(
    _add,
    TextForm,
    row=own_congress,
    transition=ADD,
    title=gettext_lazy("Add document"),
    button=gettext_lazy("Add to library"),
    back=fixed_page("library"),
    trail=gettext_lazy("Library"),
    then=_added,
)


@require_POST
def read_text(request: MemberRequest, code: str) -> HttpResponse:
    found = text_of(request.membership, code)
    READ.permit(request.membership, found)
    actions.read_text(text=found, by=request.membership)
    return redirect("text", code)


@require_POST
def remove_text(request: MemberRequest, code: str) -> HttpResponse:
    found = text_of(request.membership, code)
    REMOVE.permit(request.membership, found)
    actions.remove_text(text=found, by=request.membership)
    return redirect("library")


@require_safe
@only_for(*LEADING)
def text_readers(request: MemberRequest, code: str) -> HttpResponse:
    """Who has read it, and who has not."""
    by, found = request.membership, text_of(request.membership, code)
    people = readers_of(found, by)
    facts = {
        "text": found,
        "read": found.readings.filter(mandate__in=people.values("pk")).count(),
        "of": people.count(),
        "records": by.role == Role.ORGANISER,
    }
    return render_list(request, ReadersTable(people), "library/readers.html", facts)


@require_http_methods(["GET", "POST"])
@only_for(Role.ORGANISER)
def record_readers(request: MemberRequest, code: str) -> HttpResponse:
    by, text = request.membership, text_of(request.membership, code)
    others = readers_of(text, by).exclude(deputy__in=deputies_behind(by.user))
    waiting = others.exclude(deputy__in=text.readings.values("mandate__deputy"))
    recorded = recordings_of(text).filter(congress=by.congress_id).order_by("-pk")
    return answer(
        request,
        partial(_record_readers, text=text),
        ReadersForm(posted(request), among=others if request.method == "POST" else waiting),
        template="library/record_readers.html",
        facts={"text": text, "recordings": recorded},
        message=_("Entry recorded."),
        then=redirect("text_readers", code),
    )


@transaction.atomic
def _record_readers(*, text: Text, mandates: Iterable[Mandate], by: Membership) -> None:
    for mandate in mandates:
        actions.read_text(text=text, by=recording(by, on=happened_on(by), owner=Owner.of_deputy(mandate.deputy)))


@require_safe
def text_file(request: MemberRequest, code: str) -> FileResponse:
    """A template, always as a download."""
    found = get_object_or_404(texts_visible_to(request.membership).exclude(file=""), code=code)
    with found.file.open("rb") as file:
        name, data = as_handed_out(found.file_name, file.read())
    return FileResponse(BytesIO(data), as_attachment=True, filename=name)


@require_safe
def good_suggestions(request: MemberRequest) -> HttpResponse:
    """Show suggestions that their signers confirmed as resolved, with the replies, as examples to learn from."""
    solved = visible_to(request.membership).filter(state=State.SOLVED, is_confidential=False)
    title = _("Resolved suggestions")
    found = solved.prefetch_related("replies").order_by("-pk")[:20]
    return render(request, "library/good_suggestions.html", {"suggestions": found, "title": title})
