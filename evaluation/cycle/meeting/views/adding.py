"""The page of a meeting's further votes: the other halls or groups, and run-offs."""

from functools import partial
from typing import Any

from django import forms
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext_lazy as _
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from documents.forms.fields import NumberField
from evaluation.base.core.views import answer, check_form
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.meeting.actions import add_vote as add_vote_actions
from evaluation.cycle.meeting.presenters.further_votes import FurtherVotes
from evaluation.cycle.meeting.states import MeetingState, VotingBy
from evaluation.cycle.meeting.transitions import ADD_VOTE
from evaluation.cycle.meeting.views.common import meeting_of

MOST_VOTERS = 1000


class GroupForm(forms.Form):
    group = forms.ChoiceField(label=_("Hall or group"))
    voting_by = forms.ChoiceField(label=_("Way of voting"), choices=VotingBy.choices, initial=VotingBy.PAPER)

    def __init__(self, data: Any, votes: FurtherVotes, group: str) -> None:
        super().__init__(data, initial={"group": group})
        groups: Any = self.fields["group"]
        groups.choices = [(name, name) for name in votes.lacking]
        self.fields["voters"] = NumberField(
            label=_("People expected"), min_value=votes.rules.smallest_group, max_value=MOST_VOTERS
        )


@require_http_methods(["GET", "POST"])
def add_vote(request: MemberRequest, code: str) -> HttpResponse:
    """A group is asked for its voters; the run-off is a button without fields."""
    meeting = meeting_of(request, code, ADD_VOTE)
    check_form(request, ADD_VOTE, meeting)
    votes, is_run_off = FurtherVotes(meeting), "run_off" in request.POST
    return answer(
        request,
        partial(add_vote_actions.add_vote, meeting=meeting, within=True),
        forms.Form({}) if is_run_off else GroupForm(posted(request), votes, request.GET.get("group", "")),
        template="meeting/add_vote.html",
        facts={"meeting": meeting, "votes": votes},
        then=lambda added: redirect("run_sheet" if added.state == MeetingState.UNDER_WAY else "meeting", added.code),
    )
