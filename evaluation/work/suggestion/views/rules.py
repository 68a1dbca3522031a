"""Views for an office's handling rules. Everyone can read them; the organiser sets them."""

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from evaluation.base.core.pages.action_page import ActionPage, own_congress
from evaluation.base.core.undoing.reversals import fixed_page
from evaluation.base.roster.requests import MemberRequest
from evaluation.work.suggestion.actions.office import set_rules
from evaluation.work.suggestion.forms.rules import RulesForm
from evaluation.work.suggestion.queries import RuleBook
from evaluation.work.suggestion.rules import PERIODS, WAITING_DAYS
from evaluation.work.suggestion.schemes import presets
from evaluation.work.suggestion.transitions import SET_RULES
from evaluation.work.suggestion.wording import PERIOD_WORDS


@require_http_methods(["GET", "POST"])
def handling_rules(request: MemberRequest) -> HttpResponse:
    """Show the current rules and their sources. POST adopts a preset."""
    by = request.membership
    if request.method == "POST":
        SET_RULES.permit(by, by.congress)
        if chosen := presets().get(request.POST.get("preset", "")):
            set_rules(congress=by.congress, by=by, rules=chosen)
            messages.success(request, _("These rules apply to suggestions assigned from today."))
        return redirect("handling_rules")
    book = RuleBook(by.congress_id)
    rules = book.on()
    lines = [(PERIOD_WORDS[name], getattr(rules, name), rules.basis.get(name, "")) for name in PERIODS]
    if rules.again_months is None:
        place = PERIODS.index("again_months")
        lines[place] = (lines[place][0], rules.reply_months, _("No rule of its own: the time to reply applies."))
    facts = {"rules": rules, "lines": lines, "versions": book.versions, "sets": SET_RULES.role_may(by)}
    return render(
        request, "suggestion/rules.html", facts | {"presets": presets().values(), "waiting_days": WAITING_DAYS}
    )


change_rules = ActionPage(
    set_rules,
    lambda request, congress: RulesForm(posted(request), rules=RuleBook(congress.pk).on()),
    row=own_congress,
    title=gettext_lazy("Edit handling rules"),
    lead=gettext_lazy(
        "Leave blank anything your rules do not cover. "
        "No deadline will be set, except that further handling gets the time to reply."
    ),
    button=gettext_lazy("Use these rules"),
    back=fixed_page("handling_rules"),
    trail=gettext_lazy("Handling rules"),
    message=gettext_lazy("The rules have been saved."),
)
