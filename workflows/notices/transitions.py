"""Declares who may act on calls, stuck jobs and group chat bots, and which action reverses each one (`back`).

A call is a notification that somebody passes on by phone or SMS, because its recipient has no working e-mail. A stuck
job is a background job that failed or whose outcome is uncertain. The office either retries it (`SEND_AGAIN`) or marks
it as done (`RESOLVE_JOB`). The actions themselves are in `actions.py`.
"""

from functools import partial

from django.db.models import Q
from django.utils import timezone

from evaluation.base.core.models import Call, GroupChat, Job
from evaluation.base.core.transitions import NOBODY, Condition, Transition
from evaluation.base.core.undoing.way_back import NO_CHANGE, Correction, Undo
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.relations import staff
from evaluation.base.roster.states import OFFICE_ROLES, Role
from workflows.notices.errors import NotStuck

STUCK = (Job.State.FAILED, Job.State.UNCERTAIN)
RESOLVED_FROM = "resolved_from"  # the key in `Job.facts` for the state before the job was resolved

office = staff(*OFFICE_ROLES)
of_stuck_job = partial(Transition, rows=Job.objects.all, who=office, needs=[Condition(Q(state__in=STUCK), NotStuck)])

MAKE_CALL = Transition(
    "notices.make_call",
    rows=Call.objects.select_related("notice").all,
    who=staff(*OFFICE_ROLES, Role.GROUP_LEADER, congress="notice__congress"),
    back=Undo("notices.take_back_call"),
)
SEND_AGAIN = of_stuck_job("notices.send_again", back=NO_CHANGE)
RESOLVE_JOB = of_stuck_job("notices.resolve_job", back=Correction("notices.reopen_job"))
ADD_CHAT = Transition(
    "notices.add_group_chat",
    rows=Congress.objects.all,
    who=staff(*OFFICE_ROLES, congress="pk"),
    back=Correction("notices.end_group_chat"),
)
END_CHAT = Transition(
    "notices.end_group_chat", rows=GroupChat.objects.all, who=office, back=Correction("notices.add_group_chat")
)


def _called_today(by: Membership) -> Q:
    """Select the calls that this member marked as made today. A member may take back only those."""
    return Q(made_by=by.pk, made_at__date=timezone.localdate()) if MAKE_CALL.role_may(by) else NOBODY


TAKE_BACK_CALL = Transition(
    "notices.take_back_call",
    rows=Call.objects.select_related("notice__user").all,
    who=_called_today,
    back=Correction("notices.make_call"),
)
REOPEN_JOB = of_stuck_job(
    "notices.reopen_job",
    needs=[Condition(Q(state=Job.State.DONE, facts__has_key=RESOLVED_FROM), NotStuck)],
    back=Correction("notices.resolve_job"),
)
