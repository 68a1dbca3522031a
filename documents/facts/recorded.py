"""Facts that every paper about a recorded tally shares: a vote counted by hand and entered from its signed sheet."""

from typing import Annotated

from documents.placeholder import P

Recorded = Annotated[str, P("录入说明", "that the votes were counted by hand, and any correction; otherwise empty")]
Announcement = Annotated[str, P("宣布情况", "whether and when a count by hand was announced; otherwise empty")]
Way = Annotated[str, P("投票计票方式", "how people voted and how it was counted, as a sentence; may be empty")]
