"""The sheet of problems and measures, narrowed to one subject."""

from evaluation.base.core.transitions import allowed
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification.problems.account import account_of
from evaluation.cycle.rectification.sheets.measures import MeasuresSheet, Problem, is_closed_early
from evaluation.cycle.rectification.states import ItemState
from evaluation.cycle.rectification.transitions import DECIDE


class SubjectSheet(MeasuresSheet):
    """It has every undecided problem of the subject: also before the meeting, and where none can become an item.

    The person who is named to sign off decides here too.
    """

    blank_rows = 0
    own_cases = ""

    def __init__(self, request: MemberRequest, about: Assessment) -> None:
        self.about = about
        super().__init__(request, about.plan)

    def find_open_lists(self, by: Membership) -> list[Assessment]:
        return [about for about in super().find_open_lists(by) if about == self.about]

    def find_problems(self, by: Membership) -> list[Problem]:
        about, account = self.about, account_of(self.about)
        rows = [
            Problem(about, item)
            for item in account.items
            if item.awaits_approval or (self.records and item.state == ItemState.OPEN)
        ]
        if not allowed(by, DECIDE, about):
            return rows
        if self.open_lists:
            problems_first = sorted(account.unanswered, key=lambda candidate: not candidate.is_problem)
            return rows + [Problem(about, candidate) for candidate in problems_first]
        if is_closed_early(about, about.plan, by):
            return rows + [Problem(about, each, is_left_over=True, reopens=True) for each in account.undecided]
        return rows + [Problem(about, candidate, can_be_listed=False) for candidate in account.undecided]

    def prepare(self) -> None:
        super().prepare()
        del self.fields["source"]
        if not (self.records and any(problem.can_be_listed for problem in self.problems)):
            del self.fields["day"], self.fields["due_on"], self.columns["day"]
            self.columns.pop("responsible", None)
