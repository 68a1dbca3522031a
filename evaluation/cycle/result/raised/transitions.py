"""Who may do what with all that was raised about a subject."""

from evaluation.base.core.undoing.way_back import REPEAT, Correction
from evaluation.cycle.opinion.transitions import reviewing, reviewing_plan

# it starts from what was passed on, and so shows nobody a raw word
REWORD_RAISED = reviewing("opinion.reword_raised", back=REPEAT)
SETTLE_RAISED = reviewing("opinion.settle_raised", back=REPEAT)
SPLIT_RAISED = reviewing("opinion.split_raised", back=Correction("opinion.settle_raised"))
SPLIT_ABOUT_NOBODY = reviewing_plan("opinion.split_about_nobody", back=SPLIT_RAISED.back)
