"""What lacks the reader's own result says so."""

import pytest
from django.urls import reverse

from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.result.actions import feed_back
from evaluation.cycle.result.tally.actions import record_held_meeting
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.factories import make_assessment, make_plan
from tests.people import join, sign_in
from voting.count.totals import SheetTotals, TotalsRow

NOTE = "数据不完整"


@pytest.mark.slow
def test_pictures_and_the_printed_sheet_say_that_one_result_is_left_out(people):
    plan = make_plan(people.town)
    rated = [make_assessment(plan, mandate) for mandate in (people.deputy_mandate, people.leader_mandate)]
    row = TotalsRow((30, *[0] * (len(rules_of(plan).scale) - 1)), 0, 0)
    totals = SheetTotals(due=30, present=30, issued=30, returned=30, invalid=0, rows=(row, row))
    record_held_meeting(plan=plan, sheet=signed_sheet(rated, totals=totals), by=people.insider)
    own, colleague = sign_in(join(people.deputy.user, people.town, Role.ORGANISER)), sign_in(people.insider)
    sheet, picture = (
        reverse("results", args=[Meeting.objects.get().code]),
        reverse("year_page", args=[plan.code, "svg"]),
    )
    addresses = [sheet, picture, reverse("year_charts", args=[plan.code])]
    assert [(NOTE in own.get(each).text, NOTE in colleague.get(each).text) for each in addresses] == [(True, False)] * 3
    assert "2名代表" in own.get(picture).text
    assert (
        own.get(sheet, {"format": "xlsx"})["Content-Disposition"]
        != (colleague.get(sheet, {"format": "xlsx"})["Content-Disposition"])
    )
    rated[0].refresh_from_db()
    feed_back(result=rated[0].result, text="已当面反馈", by=people.insider)
    assert not any(NOTE in own.get(each).text for each in addresses)
