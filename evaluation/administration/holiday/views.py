"""The page of holidays: everybody reads it, the administrator of the highest office enters them."""

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from documents.forms.answering import answer_form, posted
from evaluation.administration.holiday import entered
from evaluation.administration.holiday.actions import enter_holidays
from evaluation.administration.holiday.forms import NoticeForm
from evaluation.administration.holiday.models import HolidayEntry
from evaluation.administration.holiday.notice import Reading, as_notice, read_notice
from evaluation.administration.holiday.presenters import YearOfHolidays
from evaluation.administration.holiday.queries import open_years, receptions_on_holidays
from evaluation.administration.holiday.transitions import ENTER
from evaluation.base.core.calendar import Arrangement, arrangement_of, is_known, missing_year
from evaluation.base.roster.requests import MemberRequest
from evaluation.work.duty.queries import activities_visible_to


@require_http_methods(["GET", "POST"])
def holidays(request: MemberRequest) -> HttpResponse:
    by, years = request.membership, open_years()
    if request.method == "POST":
        ENTER.permit_role(by)
    entered.reload()  # another process may have saved a moment ago
    today, asked = timezone.localdate(), request.GET.get("year")
    usual = missing_year(today) or max([today.year, *years[:1]])
    year = next((year for year in years if str(year) == asked), usual)
    arrangement = arrangement_of(year)
    entries = list(HolidayEntry.objects.filter(year=year).select_related("entered_by__user").reverse())
    text = entries[0].text if entries else as_notice(arrangement) if arrangement else ""
    form = NoticeForm(posted(request), initial={"text": text})
    facts = {
        "year": year,
        "years": years,
        "is_known": is_known(year),
        "days": YearOfHolidays(arrangement or Arrangement(year)),
        "entries": entries,
        "receptions": receptions_on_holidays(activities_visible_to(by)),
        "may_enter": ENTER.role_may(by),
        "other_role": next((role for role in request.memberships if ENTER.role_may(role)), None),
    }

    def preview_or_save(*, text: str) -> Reading | None:
        if request.POST.get("save") != form.checksum:
            return read_notice(text, year)
        enter_holidays(year=year, text=text, by=by)
        return None

    def answer(reading: Reading | None) -> HttpResponse:
        if reading is None:
            messages.success(request, _("Holidays saved. Open deadlines are being recalculated."))
            return redirect(reverse("holidays", query={"year": year}))
        preview = {"form": form, "preview": YearOfHolidays(reading.arrangement), "unused": reading.unused}
        return render(request, "holiday/holidays.html", facts | preview)

    return answer_form(request, preview_or_save, form, template="holiday/holidays.html", facts=facts, then=answer)
