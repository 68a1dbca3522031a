"""The one page of the house style, and a sample of each form."""

from dataclasses import replace
from functools import partial
from itertools import chain

from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from documents.conversion.pdf_support import chinese_fonts
from documents.facts import Form, Letter
from documents.facts.forms import NAMES, WITH_A_CODE
from documents.forms.answering import posted
from documents.papers import render
from documents.samples import sample
from evaluation.base.core.lists.name_order import NameOrder, without_strokes
from evaluation.base.core.papers import send_word
from evaluation.base.core.views import answer, only_who_may
from evaluation.base.core.wording import join_words
from evaluation.base.roster.actions.congress import set_office
from evaluation.base.roster.models import Congress, Deputy, StandingMember, VoterRep
from evaluation.base.roster.office import signature_of, staff_office_of
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.transitions import SET_OFFICE
from evaluation.cycle.archive.forms.house_style import HouseStyleForm
from evaluation.cycle.archive.letters.issuing import proposed_number
from evaluation.cycle.archive.models import LetterNumber
from evaluation.cycle.archive.style.house_style import masthead_of, missing_fonts, style_of

SAMPLES = {
    Form.DOCUMENT: "meeting_notice",
    Form.LETTER: "suggestion_reminder",
    Form.MINUTES: "meeting_summary",
    Form.ANNOUNCEMENT: "termination_notice",
    Form.BRIEFING: "news_brief",
}


@require_http_methods(["GET", "POST"])
@only_who_may(SET_OFFICE)
def house_style(request: MemberRequest) -> HttpResponse:
    """`?sample=`: a Word file of that form, with a fictitious text."""
    congress = request.membership.congress
    if request.method == "GET" and "sample" in request.GET:
        return _sample(congress, request.GET["sample"])
    return answer(
        request,
        partial(set_office, congress=congress),
        HouseStyleForm(posted(request), congress=congress),
        template="archive/house_style.html",
        facts=partial(_context, congress),
        message=_("Saved. Documents that were issued or kept stay as they are."),
        then=redirect("house_style"),
    )


def _context(congress: Congress) -> dict[str, object]:
    lists = (Deputy, StandingMember, VoterRep) if congress.name_order == NameOrder.STROKES else ()
    names = (
        model.objects.filter(congress=congress).exclude(strokes="").values_list("name", flat=True) for model in lists
    )
    return {
        "missing": join_words(missing_fonts(style_of(congress))),
        "installed": sorted(chinese_fonts()),
        "unplaced": join_words(without_strokes(chain.from_iterable(names))),
        "samples": NAMES.items(),
    }


def _sample(congress: Congress, asked: str) -> HttpResponse:
    if asked not in NAMES:
        raise Http404
    form, today = Form(asked), timezone.localdate()
    code, number = proposed_number(congress, today.year, form)
    code = code or ("××" if form in WITH_A_CODE else "")
    frame = Letter(
        number=LetterNumber(
            code=code, year=today.year, number=number, series=LetterNumber.series_of(form, code)
        ).printed,
        masthead=masthead_of(congress, form, signature_of(congress)),
        mark="样张",
        copied_to=congress.copied_to,
        printed_by=staff_office_of(congress),
        printed_on=today,
        form=form,
    )
    word = render(replace(sample(SAMPLES[form]), letter=frame), style=style_of(congress))
    return send_word(word, f"样张（{NAMES[form]}）.docx")
