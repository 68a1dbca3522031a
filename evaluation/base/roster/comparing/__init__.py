"""Computes the changes an import would make, so they can be previewed and then saved as shown."""

from evaluation.base.roster.comparing.persons import Question
from evaluation.base.roster.comparing.preview import Preview, preview_of
from evaluation.base.roster.comparing.steps import Answers, Change, Step

__all__ = ["Answers", "Change", "Preview", "Question", "Step", "preview_of"]
