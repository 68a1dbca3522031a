"""What the one page shows before anything is typed: the usual answers, a meeting's own, or those of the last."""

import re
from datetime import time
from typing import Any

from django.utils import timezone

from evaluation.base.core.lists.name_order import NameOrder
from evaluation.base.roster.models import Congress
from evaluation.cycle.meeting.models import DETAIL_NAMES
from evaluation.cycle.meeting.states import VotingBy
from evaluation.cycle.plan.ballots.known_rules import OWN, VOTES_ONLY
from evaluation.cycle.plan.forms.ballot import USUAL_SCALE
from evaluation.cycle.plan.forms.parameter_fields import shown_share
from evaluation.cycle.plan.forms.people import as_typed
from evaluation.cycle.plan.from_above import plans_to_hand_down
from evaluation.cycle.plan.parameters import PARAMETERS
from evaluation.cycle.plan.schemes.shipped import usual_preset
from evaluation.cycle.plan.states import IN_FORCE, PlanState
from evaluation.cycle.single.forms import OWN_SCALE, OWN_SHARE, USUAL_SCALES, are_people, usual_title
from evaluation.cycle.single.outline import AS_IN_THE_PLAN, Outline, outline_under
from voting.count.rules import Threshold

USUAL_HOUR = time(9)
_BY_PLAN = ("evaluators", "scale", "own_scale", "rule", "share", "share_op", "share_base", "announce")


def usual_answers(congress: Congress) -> dict[str, Any]:
    """The initial values for an office's first meeting."""
    usual = usual_preset(congress.level).parameters
    return {
        **{name: PARAMETERS[name].default for name in ("blank_is", "void_scope", "ballot_remarks")},
        "title": usual_title(),
        "hour": USUAL_HOUR,
        "ballot_kind": "grade",
        "scale": "、".join(usual["scale"]["value"]),
        "rule": VOTES_ONLY,
        "voting_by": VotingBy.PAPER,
        "announce": "on_the_spot",
        "from_roster": True,
        "by_strokes": congress.name_order == NameOrder.STROKES,
    }


def answers_by_plan(congress: Congress) -> dict[str, Any]:
    """Who evaluates, how, and whether it is announced, as this year's plan has it. Empty without a plan."""
    now = timezone.localtime()
    plans = plans_to_hand_down().filter(congress=congress, year=now.year, state__in=(*IN_FORCE, PlanState.SENT_DOWN))
    if (plan := plans.order_by("pk").last()) is None:
        return {}
    answers = answers_like(outline_under(plan, title="", starts_at=now, place="", reporting=()))
    return {name: answers[name] for name in _BY_PLAN if name in answers}


def answers_of(outline: Outline) -> dict[str, Any]:
    """The initial values that show this meeting."""
    scale = "、".join(USUAL_SCALE if outline.ballot.has_own_grades else outline.scale)
    written = (outline.written or ()) if are_people(outline.subjects) else ()
    return {
        **outline.ballot.typed,
        **{name: getattr(outline, name) for name in ("title", "place", *DETAIL_NAMES, "voting_by", "rule")},
        **{name: getattr(outline, name) for name in AS_IN_THE_PLAN},
        "minutes_limit": outline.minutes_limit or None,
        "day": outline.starts_at.date(),
        "hour": outline.starts_at.time(),
        "subjects": outline.subjects,
        "reporting": as_typed(outline.reporting, written),
        "voters": as_typed(outline.voters) or str(outline.voter_count),
        "scale": scale if scale in USUAL_SCALES else OWN_SCALE,
        "own_scale": "" if scale in USUAL_SCALES else scale,
        "from_roster": True,
    } | _threshold_answers(outline.threshold)


def _threshold_answers(threshold: Threshold | None) -> dict[str, str]:
    if threshold is None:
        return {}
    share = shown_share(str(threshold.share))
    return {"rule": OWN_SHARE, "share": share, "share_op": threshold.op, "share_base": threshold.base}


def answers_like(last: Outline) -> dict[str, Any]:
    """照上次办: all but the day. A year in the name moves on as far as the calendar has."""
    years = max(timezone.localdate().year - last.starts_at.year, 0)
    title = re.sub(r"20\d\d(?=年)", lambda year: str(int(year[0]) + years), last.title)
    hour = last.starts_at.time()  # midnight: the last meeting was recorded without its hour
    rule = OWN_SHARE if last.threshold else VOTES_ONLY if last.rule == OWN else last.rule
    return answers_of(last) | {
        "rule": rule,
        "title": title,
        "day": None,
        "hour": USUAL_HOUR if hour == time.min else hour,
    }
