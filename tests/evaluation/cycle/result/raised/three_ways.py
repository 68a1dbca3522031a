"""A meeting about whose first deputy something came in by each way."""

from datetime import date

from evaluation.cycle.meeting.actions.run_sheet import add_remark
from evaluation.cycle.opinion.actions.collecting import add_opinion
from evaluation.cycle.opinion.actions.settling import release_opinions
from evaluation.cycle.result.raised.gathering import everything_raised
from tests.evaluation.cycle.result.test_remarks import told


def opinion(here, text, nature="problem", about=None, *, released=True):
    about = about or here.assessments[0]
    added = add_opinion(
        assessment=about, channel="visit", heard_on=date(2026, 11, 8), text=text, nature=nature, by=here.by
    )
    if released:
        release_opinions(assessment=about, opinions=[added], by=here.by)
    added.refresh_from_db()
    return added


def three_ways(hall, *comments, **rules):
    here = hall("county", **{"ballot_remarks": True, "stages": ["opinions", "feedback"], **rules})
    here.opinion = opinion(here, "路灯不亮")
    here.result = told(here, *comments)
    here.remark = add_remark(agenda_item=here.place(), kind="comment", text="建议多关注校车安全", by=here.by)
    return here


def raised(here, order=0):
    about = here.assessments[order]
    return everything_raised([about.pk])[about.pk]
