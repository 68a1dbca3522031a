"""The sheet of a deputy whose year is sealed, or who has left its list. Nothing is passed on any more.

A voter can still be answered: an opinion is referred or set aside, and either can be taken back.
"""

from typing import Any

from django.db.models import Q
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from documents.forms.fields import ReasonField
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.opinion.actions.settling import put_back_opinion, refer_opinion, set_aside_opinion
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import TO_CARRY, handler, put_off_in_archive
from evaluation.cycle.opinion.states import OpinionState
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.sheets.cells import ChoiceCell, KnownCell
from evaluation.cycle.plan.sheets.forms import Sheet, SheetRow
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.result.raised.gathering import RaisedState
from evaluation.cycle.result.raised.rows import PUT_AWAY, PUT_AWAY_WORDS
from evaluation.cycle.result.raised.settling import Settlement


class LateRow(SheetRow):
    item: Opinion
    text = KnownCell(label=_("Opinion"))
    outcome = ChoiceCell(
        label=pgettext_lazy("outcome", "Handling"), choices=PUT_AWAY, synonyms=PUT_AWAY_WORDS, required=False
    )
    reason = ReasonField(label=_("Reason, or receiving body"), required=False)

    def prepare(self) -> None:
        self.show(text=self.item.text)
        if self.item.outcome in {OpinionState.REFERRED, OpinionState.SET_ASIDE}:
            self.initial.update(outcome=RaisedState(self.item.outcome), reason=self.item.state_reason)

    def clean(self) -> dict[str, Any]:
        if self.cleaned_data.get("outcome") == "" and "outcome" not in self.initial:
            self.add_error("outcome", self.fields["outcome"].error_messages["required"])
        return self.cleaned_data

    def save(self, by: Membership) -> None:
        outcome = self.cleaned_data["outcome"]
        reason = Settlement(outcome or RaisedState.WAITING, reason=self.cleaned_data["reason"]).checked_reason()
        if outcome == RaisedState.REFERRED:
            refer_opinion(opinion=self.item, body=reason, by=by)
        elif outcome == RaisedState.SET_ASIDE:
            set_aside_opinion(opinion=self.item, reason=reason, by=by)
        else:
            put_back_opinion(opinion=self.item, by=by)


class LateSheet(Sheet):
    """It lists what was not passed on, and what would follow the deputy into a later year."""

    row_class = LateRow

    def __init__(self, request: MemberRequest, plan: Plan, about: Assessment | None) -> None:
        """Without `about`, it lists the opinions about nobody."""
        self.about = about
        follows = TO_CARRY if plan.state == PlanState.RUNNING else put_off_in_archive()
        opinions = about.opinions if about else plan.opinions_about_nobody
        answerable = opinions.filter(handler(request.membership), ~Q(state=OpinionState.KEPT) | follows)
        super().__init__(request, plan, answerable)

    def prepare(self) -> None:
        del self.fields["day"]
