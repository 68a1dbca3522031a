"""The pages for a plan's stages: their dates, the optional steps, and those done on paper."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from datetime import date, timedelta
from functools import partial

from django.forms.boundfield import BoundField
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.formats import date_format
from django.utils.functional import cached_property
from django.utils.translation import get_language, ngettext
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST

from documents.forms.answering import posted
from evaluation.base.core.calendar import holiday_on, is_known, is_working_day, working_days_between
from evaluation.base.core.views import answer
from evaluation.base.core.wording import join_words
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan.actions import editing
from evaluation.cycle.plan.forms.drawing_up import ScheduleForm
from evaluation.cycle.plan.forms.paper_stages import PaperStagesForm
from evaluation.cycle.plan.presenters.later_steps import page_of_step
from evaluation.cycle.plan.stages import stage_title
from evaluation.cycle.plan.transitions import RECORD_PAPER_STAGES
from evaluation.cycle.plan.views.common import page_for, plans_for

# -- The stages on a timeline, each with its date fields and calendar notes.


ONE_DAY = timedelta(days=1)
WIDE = 7  # label every month if the timeline has at most this many


@dataclass(frozen=True, slots=True)
class StageLine:
    """One stage; `x` and `width` are per cent of the line of time."""

    stage: str
    fields: tuple[BoundField, BoundField]
    words: str
    warning: str
    moved: bool
    x: float = 0
    width: float = 0

    @property
    def title(self) -> str:
        return stage_title(self.stage)


class ScheduleTable:
    """`moved`: the stages whose days are a proposal, because those on record are over."""

    def __init__(self, form: ScheduleForm, moved: Collection[str] = ()) -> None:
        self.form, self.moved = form, moved
        self.days = {stage: days for stage in form.stages if (days := form.days_of(stage))}

    @cached_property
    def span(self) -> tuple[date, date]:
        """From the first of the first month to the first after the last one."""
        first, last = min(days[0] for days in self.days.values()), max(days[1] for days in self.days.values())
        return first.replace(day=1), (last.replace(day=28) + 4 * ONE_DAY).replace(day=1)

    @property
    def lines(self) -> Iterator[StageLine]:
        for stage, *fields in self.form.rows():
            pair = (fields[0], fields[1])
            if (days := self.days.get(stage)) is None:
                yield StageLine(stage, pair, _("no separate dates"), "", moved=False)
                continue
            x = self._offset(days[0])
            width = self._offset(days[1] + ONE_DAY) - x
            yield StageLine(stage, pair, _days_words(*days), _closed(days[1]), stage in self.moved, x, width)

    @property
    def months(self) -> list[tuple[float, str]]:
        """Where each month begins; of many, every second is named."""
        if not self.days:
            return []
        found, month = [], self.span[0]
        while month < self.span[1]:
            found.append((self._offset(month), date_format(month, "M")))
            month = (month + 31 * ONE_DAY).replace(day=1)
        return [(x, name if len(found) <= WIDE or not number % 2 else "") for number, (x, name) in enumerate(found)]

    @property
    def unknown_years(self) -> str:
        """The years whose public holidays are not announced yet."""
        years = {day.year for days in self.days.values() for day in days}
        return join_words(year for year in sorted(years) if not is_known(year))

    def _offset(self, day: date) -> float:
        begins, ends = self.span
        return 100 * (day - begins).days / (ends - begins).days


def _days_words(first: date, last: date) -> str:
    """How many days offices work, and which holidays lie between."""
    count = working_days_between(first - ONE_DAY, last)
    words = ngettext("%(count)s working day", "%(count)s working days", count) % {"count": count}
    found = (holiday_on(first + number * ONE_DAY) for number in range((last - first).days + 1))
    chinese = (get_language() or "").startswith("zh")
    holidays = dict.fromkeys((day.chinese if chinese else day.english) for day in found if day)
    return words + _(", including %(holidays)s") % {"holidays": join_words(holidays)} if holidays else words


def _closed(last: date) -> str:
    """A warning if the last day is not a working day."""
    if is_working_day(last):
        return ""
    return _("The end date falls on a non-working %(day)s.") % {"day": date_format(last, "l")}


@require_POST
def add_step(request: MemberRequest, code: str) -> HttpResponse:
    """Take an optional step and go to where it is done."""
    plan = get_object_or_404(plans_for(request), code=code)
    step = editing.add_step(plan=plan, name=request.POST.get("step", ""), by=request.membership)
    return redirect(page_of_step(plan, step.name))


@require_POST
def drop_step(request: MemberRequest, code: str) -> HttpResponse:
    plan = get_object_or_404(plans_for(request), code=code)
    editing.drop_step(plan=plan, name=request.POST.get("step", ""), by=request.membership)
    return redirect(f"{reverse('plan', args=[plan.code])}#later-steps")


# -- Recording the stages of a running plan that were done on paper.


@require_http_methods(["GET", "POST"])
def record_paper_stages(request: MemberRequest, code: str) -> HttpResponse:
    page = page_for(request, code, RECORD_PAPER_STAGES)
    return answer(
        request,
        partial(editing.record_paper_stages, plan=page.plan),
        PaperStagesForm(posted(request), plan=page.plan),
        template="plan/record_paper_stages.html",
        facts={"page": page},
        message=_("Stages done on paper saved. To-dos have been updated."),
        then=redirect("year_of", code),
    )
