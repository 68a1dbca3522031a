"""Kinds of deputy work, as named in points tables and duty files.

They follow the order of Shigu's eight scoring categories (八要). Uncategorised kinds come last.
"""

from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _


class Kind(TextChoices):
    # Knowledge of the congress system
    TRAINING = "training", _("Training")
    STUDY_NOTE = "study_note", _("Study note")
    LECTURE = "lecture", _("Explaining the congress system")
    # Attendance at meetings
    SESSION = "session", _("Congress session")
    COMMITTEE_SESSION = "committee_session", _("Observing a standing committee or presidium meeting")
    SESSION_LEAVE = "session_leave", _("Excused from congress session")  # the only leave that some schemes penalise
    LEAVE = "leave", _("Absent with leave")
    LATE = "late", _("Late or left early")
    ABSENT = "absent", _("Absent without leave")
    # Participation in activities
    RESEARCH = "research", _("Research")
    INSPECTION = "inspection", _("Inspection")
    LAW_CHECK = "law_check", _("Law enforcement inspection")
    GROUP_ACTIVITY = "group_activity", _("Group activity")
    SUGGESTION_FOLLOW_UP = "suggestion_follow_up", _("Suggestion follow-up")
    FORUM = "forum", _("Hearing or forum")
    # Speaking
    SPEECH = "speech", _("Speech during deliberation")
    FORUM_SPEECH = "forum_speech", _("Speech at another activity")
    WRITTEN_SPEECH = "written_speech", _("Written contribution")
    # Motions and suggestions
    MOTION = "motion", _("Motion")
    SUGGESTION = "suggestion", _("Suggestion")
    KEY_SUGGESTION = "key_suggestion", _("Key or outstanding suggestion")
    # Contact with voters
    VISIT_VOTERS = "visit_voters", _("Visit to voters")
    STATION_DUTY = "station_duty", _("Liaison station duty")
    OPINION_COLLECTED = "opinion_collected", _("Collecting public opinions")
    THEMED_ACTIVITY = "themed_activity", _("Themed activity")
    REPORT_TO_VOTERS = "report_to_voters", _("Report to voters")
    # Community service
    VISIT_NEEDY = "visit_needy", _("Visit to people in need")
    HELP_SCHOOLING = "help_schooling", _("Education donation")
    VOLUNTEERING = "volunteering", _("Volunteering")
    DONATION = "donation", _("Donation")
    # Personal conduct
    HONOUR = "honour", _("Honour")
    BREACH = "breach", _("Reprimand for a breach")
    OTHER = "other", _("Other")


class Part(TextChoices):
    """A deputy's role in a motion or suggestion. Points tables award more to the lead signer."""

    LEAD = "lead", _("Lead signer")
    CO_SIGNER = "co_signer", _("Co-signer")


# Kinds that the office or a group can plan as activities.
ACTIVITIES = (
    Kind.SESSION,
    Kind.COMMITTEE_SESSION,
    Kind.TRAINING,
    Kind.INSPECTION,
    Kind.RESEARCH,
    Kind.LAW_CHECK,
    Kind.GROUP_ACTIVITY,
    Kind.SUGGESTION_FOLLOW_UP,
    Kind.FORUM,
    Kind.STATION_DUTY,
    Kind.VISIT_VOTERS,
    Kind.THEMED_ACTIVITY,
    Kind.VOLUNTEERING,
    Kind.VISIT_NEEDY,
    Kind.OTHER,
)
# How an office's files name them. The first that fits holds: a 小组视察 is an inspection.
ACTIVITY_WORDS = {
    Kind.COMMITTEE_SESSION: "常委会(?:第.*次)?会议|列席.*(?:常委会|主席团)|主席团会议",
    Kind.TRAINING: "培训",
    Kind.LAW_CHECK: "执法检查",
    Kind.SUGGESTION_FOLLOW_UP: "督办|建议办理",
    Kind.INSPECTION: "视察",
    Kind.RESEARCH: "调研",
    Kind.FORUM: "座谈|听证",
    Kind.STATION_DUTY: "进站|接待",
    Kind.VISIT_VOTERS: "走访",
    Kind.VISIT_NEEDY: "慰问",
    Kind.VOLUNTEERING: "志愿",
    Kind.THEMED_ACTIVITY: "主题",
    Kind.GROUP_ACTIVITY: "小组活动",
    Kind.SESSION: "人代会|人民代表大会|届(?:人大)?第?.{1,3}次会议",
}
# Kinds that deputies enter themselves, because the office would not know about them.
CLAIMS = (
    Kind.VISIT_VOTERS,
    Kind.OPINION_COLLECTED,
    Kind.STATION_DUTY,
    Kind.THEMED_ACTIVITY,
    Kind.REPORT_TO_VOTERS,
    Kind.VISIT_NEEDY,
    Kind.HELP_SCHOOLING,
    Kind.VOLUNTEERING,
    Kind.DONATION,
    Kind.RESEARCH,
    Kind.GROUP_ACTIVITY,
    Kind.LECTURE,
    Kind.STUDY_NOTE,
    Kind.WRITTEN_SPEECH,
    Kind.FORUM_SPEECH,
    Kind.HONOUR,
    Kind.OTHER,
)
SIGNED = (Kind.MOTION, Kind.SUGGESTION, Kind.KEY_SUGGESTION)  # their records say who led and who co-signed
WITH_OPINIONS = (Kind.VISIT_VOTERS, Kind.OPINION_COLLECTED)  # the office, too, enters a number of opinions with these
REVIEWS = (Kind.SESSION, Kind.COMMITTEE_SESSION)  # speaking at these counts as a deliberation speech (审议发言)
OPENING_ITEM = "opening"  # `Record.item` of an opening balance, which is points and no piece of work
