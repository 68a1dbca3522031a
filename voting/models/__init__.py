"""The models of the vote. Start with `poll.py`.

The models of the ballot box (`voting.models.ballot`) are not re-exported, because few modules may use them.
"""

from voting.models import ballot as _box  # noqa: F401 - registers the models
from voting.models.paper import ChannelCount, PaperEntry
from voting.models.poll import Officer, Poll, PollEvent, Question
from voting.models.roll import RollEntry
from voting.models.slip import Credential, SlipBatch

__all__ = [
    "ChannelCount",
    "Credential",
    "Officer",
    "PaperEntry",
    "Poll",
    "PollEvent",
    "Question",
    "RollEntry",
    "SlipBatch",
]
