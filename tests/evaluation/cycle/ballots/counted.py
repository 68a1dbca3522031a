"""Meetings with other ballots, held and counted through their pages."""

from django.urls import reverse

from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.ballots.known_ballots import KNOWN_BALLOTS
from evaluation.cycle.result.queries import results_of
from tests.evaluation.cycle.single.typed import confirming, day, hold, sheet


def names(count):
    return [f"样例{first}{second}" for first in "甲乙丙丁" for second in "东南西北中金木水火土"][:count]


def hold_with(clerk, known, subjects, voters=30, **changed):
    typed = {**(KNOWN_BALLOTS[known].typed if known else {}), **changed}
    return hold(clerk, reporting="\n".join(names(subjects)), voters=str(voters), day=day(0), **typed)


def codes(meeting):
    return list(meeting.deputies.values_list("assessment__code", flat=True))


def totals(meeting, cast, *rows, **changed):
    return sheet(meeting, *rows, **dict.fromkeys(("due", "present", "issued", "returned"), cast) | changed)


def record(clerk, meeting, cast, *rows, **changed):
    confirming(clerk, reverse("record_tally", args=[meeting.code]), totals(meeting, cast, *rows, **changed))
    meeting.refresh_from_db()
    return standings(meeting)


def refused(clerk, meeting, cast, *rows, **changed):
    page = clerk.post(reverse("record_tally", args=[meeting.code]), totals(meeting, cast, *rows, **changed))
    assert page.status_code == 422
    return {name: " ".join(errors) for name, errors in page.context["form"].errors.items()}


def standings(meeting):
    return [result.standing for result in results_of(meeting)]


def add_vote(clerk, meeting, **typed):
    assert clerk.post(reverse("add_vote", args=[meeting.code]), {"voting_by": "paper"} | typed).status_code == 302
    return Meeting.objects.latest("pk")


def page_text(clerk, name, *args, **query):
    page = clerk.get(reverse(name, args=args), query, follow=True)
    assert page.status_code == 200
    return page.text
