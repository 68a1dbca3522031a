"""Permissions and state transitions for annual appraisals."""

from functools import partial

from evaluation.appraisal.errors import AlreadyFinal
from evaluation.appraisal.models import Appraisal
from evaluation.appraisal.states import AppraisalState
from evaluation.core.transitions import Transition
from evaluation.roster.models import Congress
from evaluation.roster.relations import staff
from evaluation.roster.states import Role

of_congress = partial(Transition, rows=Congress.objects.all, who=staff(Role.ORGANISER, congress="pk"))
of_appraisal = partial(
    Transition,
    rows=Appraisal.objects.select_related("congress").all,
    who=staff(Role.ORGANISER),
    within={AppraisalState.OPEN},
    not_now=AlreadyFinal,
)

BEGIN = of_congress("appraisal.begin")
TAKE_EARLIER = of_congress("appraisal.take_earlier_years")
END_ACCOUNTS = of_congress("appraisal.end_old_accounts")
MAKE_FILES = of_congress("appraisal.make_duty_files")
TAKE_RATINGS = of_appraisal("appraisal.take_ratings")
WORK_OUT = of_appraisal("appraisal.work_out")
FINALISE = of_appraisal("appraisal.finalise", to=AppraisalState.FINAL)
