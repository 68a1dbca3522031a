"""Kinds of deputy work, as named in points tables and duty files.

They follow the order of Shigu's eight scoring categories (八要). Uncategorised kinds come last.
"""

from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _


class DutyKind(TextChoices):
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
    DutyKind.SESSION,
    DutyKind.COMMITTEE_SESSION,
    DutyKind.TRAINING,
    DutyKind.INSPECTION,
    DutyKind.RESEARCH,
    DutyKind.LAW_CHECK,
    DutyKind.GROUP_ACTIVITY,
    DutyKind.SUGGESTION_FOLLOW_UP,
    DutyKind.FORUM,
    DutyKind.STATION_DUTY,
    DutyKind.VISIT_VOTERS,
    DutyKind.THEMED_ACTIVITY,
    DutyKind.VOLUNTEERING,
    DutyKind.VISIT_NEEDY,
    DutyKind.OTHER,
)
# How an office's files name them. The first that fits holds: a 小组视察 is an inspection.
ACTIVITY_WORDS = {
    DutyKind.COMMITTEE_SESSION: "常委会(?:第.*次)?会议|列席.*(?:常委会|主席团)|主席团会议",
    DutyKind.TRAINING: "培训",
    DutyKind.LAW_CHECK: "执法检查",
    DutyKind.SUGGESTION_FOLLOW_UP: "督办|建议办理",
    DutyKind.INSPECTION: "视察",
    DutyKind.RESEARCH: "调研",
    DutyKind.FORUM: "座谈|听证",
    DutyKind.STATION_DUTY: "进站|接待",
    DutyKind.VISIT_VOTERS: "走访",
    DutyKind.VISIT_NEEDY: "慰问",
    DutyKind.VOLUNTEERING: "志愿",
    DutyKind.THEMED_ACTIVITY: "主题",
    DutyKind.GROUP_ACTIVITY: "小组活动",
    DutyKind.SESSION: "人代会|人民代表大会|届(?:人大)?第?.{1,3}次会议",
}
# Kinds that deputies enter themselves, because the office would not know about them.
CLAIMS = (
    DutyKind.VISIT_VOTERS,
    DutyKind.OPINION_COLLECTED,
    DutyKind.STATION_DUTY,
    DutyKind.THEMED_ACTIVITY,
    DutyKind.REPORT_TO_VOTERS,
    DutyKind.VISIT_NEEDY,
    DutyKind.HELP_SCHOOLING,
    DutyKind.VOLUNTEERING,
    DutyKind.DONATION,
    DutyKind.RESEARCH,
    DutyKind.GROUP_ACTIVITY,
    DutyKind.LECTURE,
    DutyKind.STUDY_NOTE,
    DutyKind.WRITTEN_SPEECH,
    DutyKind.FORUM_SPEECH,
    DutyKind.HONOUR,
    DutyKind.OTHER,
)
SIGNED = (DutyKind.MOTION, DutyKind.SUGGESTION, DutyKind.KEY_SUGGESTION)  # their records say who led and who co-signed
WITH_OPINIONS = (
    DutyKind.VISIT_VOTERS,
    DutyKind.OPINION_COLLECTED,
)  # the office, too, enters a number of opinions with these
REVIEWS = (DutyKind.SESSION, DutyKind.COMMITTEE_SESSION)  # speaking at these counts as a deliberation speech (审议发言)
OPENING_ITEM = "opening"  # `Record.item` of an opening balance, which is points and no piece of work
