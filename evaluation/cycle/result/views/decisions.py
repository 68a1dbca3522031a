"""The page on which the officers' decision about a shortfall is recorded. It shows no result."""

from functools import partial
from typing import Any

from django import forms
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext_lazy as _
from django.views.decorators.http import require_http_methods, require_safe

from documents.forms.answering import posted
from documents.forms.fields import NumberField, ReasonField
from documents.statements.shortfalls import Shortfall
from evaluation.base.core.transitions import allowed
from evaluation.base.core.views import answer, check_form
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.meeting.count.joint import group_counts, signed_count
from evaluation.cycle.meeting.count.shortfalls import decided_at, decisions_of, shortfall_words
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import rules_of
from evaluation.cycle.meeting.recorded import NAMES
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.meeting.views.common import meeting_of
from evaluation.cycle.plan.queries import plans_seen_by, taking_part
from evaluation.cycle.result.tally import decisions
from evaluation.cycle.result.transitions import DECIDE_SHORTFALLS
from voting.count.outcomes import valid_marks

GO_ON, REPEAT = "go_on", "repeat"


def _going_on(shortfall: Shortfall) -> object:
    if shortfall.by_law:
        return _("The law sets this quorum, for all halls together. The vote must be held again.")
    if shortfall.kind == "tie":
        return _("Going on gives the grade chosen below.")
    if shortfall.kind == "turnout":
        return _("Going on accepts this turnout.")
    if shortfall.is_weighted:
        return _("Going on leaves this out, and the other groups share its weight.")
    return _("Going on leaves this out of the result.")


class DecisionForm(forms.Form):
    keys = forms.MultipleChoiceField(label=_("What the decision is about"), widget=forms.CheckboxSelectMultiple)
    repeats = forms.TypedChoiceField(
        label=_("What the officers decided"),
        choices=[(GO_ON, _("Go on with the count")), (REPEAT, _("Hold that vote again"))],
        coerce=REPEAT.__eq__,
        widget=forms.RadioSelect,
    )
    officers = forms.CharField(label=_("Officers who decided"), max_length=decisions.LONGEST_NAMES)
    reason = ReasonField(label=_("Reason for the decision"), help_text=_("The documents state it."))
    unread = NumberField(
        label=_("Ballots that stay unread"),
        help_text=_("Only for a hall or group that returned too few for a secret vote."),
        min_value=0,
        required=False,
    )

    def __init__(self, data: Any, meeting: Meeting) -> None:
        shortfalls, count = decisions.to_decide(meeting), signed_count(meeting)
        last = next(reversed(decisions_of(meeting).values()), None)
        ticked = [each.key for each in shortfalls if each.kind != "group" or len(shortfalls) == 1]
        officers = last.officers if last else NAMES.join(count.signed_by if count else ())
        super().__init__(data, initial={"keys": ticked, "officers": officers})
        keys: Any = self.fields["keys"]
        keys.choices = [(each.key, f"{shortfall_words(each)} {_going_on(each)}") for each in shortfalls]
        self.has_shortfalls = bool(shortfalls)
        if not any(each.kind == "group" for each in shortfalls):
            del self.fields["unread"]
        self.ties = [each for each in shortfalls if each.tied]
        for tie in self.ties:
            self.fields[f"grade_{tie.code}"] = forms.ChoiceField(
                label=_("Grade for %(name)s") % {"name": tie.subject},
                choices=[(grade, grade) for grade in tie.tied],
                widget=forms.RadioSelect,
                required=False,
            )
        self.order_fields(["keys", "repeats", *(f"grade_{tie.code}" for tie in self.ties)])

    def clean(self) -> dict[str, Any]:
        grades = {tie.code: self.cleaned_data.pop(f"grade_{tie.code}", "") for tie in self.ties}
        return self.cleaned_data | {"grades": grades}

    def clean_unread(self) -> int:
        return self.cleaned_data["unread"] or 0


def _marks(meeting: Meeting) -> dict[str, object]:
    """How many valid marks stand behind each score, by subject and group."""
    parts = [(part.group.name, part.count) for part in group_counts(meeting) if part.count and part.is_whole]
    rows: dict[str, tuple[str, list[int]]] = {}
    for _name, count in parts if rules_of(meeting).ballot.has_score else ():
        for subject in count.subjects:
            rows.setdefault(subject.ref, (subject.title, []))[1].append(min(valid_marks(subject.outcome.count)))
    whole = [row for row in rows.values() if len(row[1]) == len(parts)]
    return {"groups": [name for name, _count in parts], "marks": whole}


@require_http_methods(["GET", "POST"])
def decide_shortfalls(request: MemberRequest, code: str) -> HttpResponse:
    meeting = decided_at(meeting_of(request, code, DECIDE_SHORTFALLS))
    check_form(request, DECIDE_SHORTFALLS, meeting)
    return answer(
        request,
        partial(decisions.decide_shortfalls, meeting=meeting),
        DecisionForm(posted(request), meeting),
        template="result/decide_shortfalls.html",
        facts={"meeting": meeting, **_marks(meeting)},
        message=str(_("The decision is recorded.")),
        then=redirect("run_sheet" if meeting.state == MeetingState.UNDER_WAY else "meeting", meeting.code),
        edits=False,
    )


@require_safe
def awaited_decision(request: MemberRequest, code: str) -> HttpResponse:
    """Where a plan's to-do leads: to the first decision that is awaited, else to the plan."""
    by = request.membership
    plan = get_object_or_404(plans_seen_by(by), code=code)
    for meeting in decisions.awaiting_decision(taking_part(plan)):
        if allowed(by, DECIDE_SHORTFALLS, meeting):
            return redirect("decide_shortfalls", meeting.code)
    return redirect("plan", code)
