from django.contrib import messages
from django.db.models import Count, Q, QuerySet
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods

from evaluation.base.core.forms.fields import ReasonForm
from evaluation.base.core.pages.action_page import ActionPage
from evaluation.base.core.views import answer, only_for
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.cycle.opinion.queries import read_by, released
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import plans_seen_by, rules_of
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.steps import has_step
from evaluation.cycle.result.models import Handover
from evaluation.cycle.result.queries import has_letter, measures_due, visible_to, with_readable_words
from evaluation.cycle.result.telling import actions
from evaluation.cycle.result.telling.sheet import TellingSheet

_LONG_LETTER = 10  # opinions, each on a line of its own


@require_http_methods(["GET", "HEAD", "POST"])
@only_for(Role.ORGANISER, Role.GROUP_LEADER)
def telling_sheet(request: MemberRequest, code: str) -> HttpResponse:
    """`code`: the plan's, or that of one of its subjects, which is all that a to-do knows."""
    by = request.membership
    named = Q(code=code) | Q(pk__in=Assessment.objects.filter(code=code).values("plan"))
    plan = get_object_or_404(plans_seen_by(by).filter(named, congress=by.congress_id))
    sheet, letters = TellingSheet(request, plan), reverse("papers_of_kind", args=[plan.code, "feedback_letter"])

    def then(_rows: int) -> HttpResponse:
        if sheet.only_prints:
            others = "".join(f"&day-{about}={day}" for about, day in sheet.other_days.items())
            return redirect(f"{letters}?day={sheet.letters_day or ''}{others}")
        if sheet.saves_only_words:
            messages.success(request, _("The written evaluations are saved. Nobody was ticked as told."))
            return redirect("telling_sheet", plan.code)
        messages.success(request, _("Feedback saved."))
        if names := sheet.with_deadlines:
            words = _("Deadlines that measures already have do not move with the feedback. Check those of: %s.")
            messages.warning(request, words % join_words(names))
        return redirect("year_of", plan.code)

    def facts() -> dict[str, object]:
        rules = rules_of(plan)
        has_own_day = rules.measures_days or rules.measures_by or rules.rectify_within
        plans_due = None if has_own_day else measures_due(plan, None)
        return {
            "letters": letters if _has_letters(plan, by) else "",
            "only_the_rest": any(row.letter or row.is_untold for row in sheet.awaited)
            and Handover.objects.filter(result__assessment__plan=plan).exists(),
            "ungrouped": _with_long_letters(plan, by),
            "has_step": has_step(plan, Stage.FEEDBACK),
            "plans_due": plans_due if plans_due and plans_due >= timezone.localdate() else None,
        }

    return answer(request, sheet.save, sheet, template="result/telling_sheet.html", facts=facts, then=then)


def _with_long_letters(plan: Plan, by: Membership) -> QuerySet[Assessment]:
    single = released().filter(assessment__plan=plan, topic=None, stands_alone=False).order_by().values("assessment")
    many = single.annotate(lines=Count("pk")).filter(lines__gte=_LONG_LETTER).values("assessment")
    return read_by(by).filter(pk__in=many, result__handovers=None).select_related("mandate__deputy")


def _has_letters(plan: Plan, by: Membership) -> bool:
    readable = with_readable_words(by).filter(assessment__plan=plan)
    first = readable.exclude(notified_at=None).first() or readable.first()
    return has_step(plan, Stage.FEEDBACK) and first is not None and has_letter(first)


waive_corrected_result = ActionPage(
    actions.waive_corrected_result,
    ReasonForm,
    row=lambda request, code: get_object_or_404(visible_to(request.membership), assessment__code=code),
    title=gettext_lazy("Waive giving the corrected result"),
    lead=lambda result: result.assessment.subject.name,
    explanation=[gettext_lazy("The correction stands. Only the to-do ends, and your reason stays on record.")],
    button=gettext_lazy("Waive giving it"),
    back=lambda result: reverse("result", args=[result.assessment.code]),
    message=gettext_lazy("Saved."),
)
