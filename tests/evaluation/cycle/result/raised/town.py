"""A town whose meeting was counted by hand and announced, and the clerk's tabs."""

from django.urls import reverse

from documents.papers import render
from evaluation.cycle.opinion.states import Nature
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.papers.results import feedback_letter
from evaluation.cycle.result.raised.gathering import RaisedState, everything_raised
from evaluation.cycle.result.raised.settling import Settlement, settle
from evaluation.cycle.result.tally.actions import record_held_meeting
from tests.evaluation.cycle.result.sheets import days_ago, signed_sheet
from tests.factories import make_assessment, make_plan
from tests.golden.reading_back import lines_of
from tests.tabs import Tab

TANG, OTHER = "唐小溪", "阿依古丽·买买提"
MET = 20  # days ago


class Town:
    def __init__(self, people, signed_in, **rules):
        usual = {"announce": "on_the_spot", "scale": ["称职", "不称职"], "warnings": [], "objections": False}
        self.people, self.signed_in, self.by = people, signed_in, people.insider
        self.plan = make_plan(people.town, **(usual | rules))
        self.tang, self.other = (make_assessment(self.plan, m) for m in (people.deputy_mandate, people.other_mandate))

    def meets(self):
        day = days_ago(MET)
        sheet = signed_sheet([self.tang, self.other], held_on=day, notified_on=day, announced_at_meeting=True)
        record_held_meeting(plan=self.plan, sheet=sheet, by=self.by)
        return self

    def sheet(self, *rows, by=None, source=""):
        """`rows`: about, text, nature, source."""
        address = reverse("opinion_sheet", args=[self.plan.code], query={"source": source} if source else None)
        tab = Tab(self.signed_in(by or self.by), address, "page_token")
        for number, row in enumerate(rows):
            for column, typed in zip(("about", "text", "nature", "channel"), row, strict=False):
                tab.enter(f"new{number}-{column}", typed)
        return tab

    def telling(self):
        return Tab(self.signed_in(self.by), reverse("telling_sheet", args=[self.plan.code]), "day").tick_column("told")

    def raised(self, about=None):
        about = about or self.tang
        return everything_raised([about.pk])[about.pk]

    def states(self, about=None):
        return [(entry.source, entry.nature, entry.state, entry.wording) for entry in self.raised(about)]

    def facts(self, about=None, number=1):
        return feedback_letter(Result.objects.get(assessment=about or self.tang), number=number)

    def letter(self, about=None, number=1):
        return "\n".join(lines_of(render(self.facts(about, number))))


def row_of(comment):
    """Return the prefix of a ballot comment's cells on the sheet."""
    listed = everything_raised([comment.assessment_id])[comment.assessment_id]
    return next(f"row{raised.key}" for raised in listed if raised.origin == comment)


def pass_comment_on(comment, by, nature=Nature.OTHER):
    settlement = Settlement(RaisedState.PASSED_ON, nature)
    settle(assessment=comment.assessment, origin=comment, settlement=settlement, by=by)


def withhold_comment(comment, by):
    settlement = Settlement(RaisedState.SET_ASIDE, reason="不宜转告")
    settle(assessment=comment.assessment, origin=comment, settlement=settlement, by=by)
