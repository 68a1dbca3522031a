"""The data that goes into each paper, called its facts, as frozen dataclasses that do not depend on Django.

`KINDS` lists every kind of paper; `base.py` has what they share. Make one `Round` from the plan and pass it to every
paper. Texts have no markup, and a newline is a line break.
"""

from dataclasses import dataclass

from documents.bundle import Folder
from documents.facts.after import (
    CLOSED,
    DISCONTINUED,
    FeedbackLetter,
    ItemRow,
    LedgerRow,
    ObjectionAnswer,
    RectifyLedger,
    RectifyNotice,
    RectifyPlan,
    RectifyReport,
)
from documents.facts.appraisal import AppraisalBulletin, AppraisalSheet, CommendationNotice
from documents.facts.base import NOT_ISSUED, DeputyRow, Letter, OfDeputy, Office, OfRound, Paper, Round, Slot, slots_of
from documents.facts.collection import ReportCollection
from documents.facts.comment_outline import CommentOutline
from documents.facts.count import (
    PAPER,
    BallotsRow,
    BlankResultSheet,
    GradeCell,
    ResultSheet,
    TallyRow,
    TallySheet,
    Totals,
    ZeroReport,
)
from documents.facts.county import CountyReport
from documents.facts.decisions import DecisionNotice, DecisionRules
from documents.facts.duty import (
    ActivityRow,
    DutyFile,
    FileYearRow,
    PointsRow,
    PointsSheet,
    TermRow,
    TermSheet,
    WorkPlan,
)
from documents.facts.exits import (
    AcceptanceDecision,
    AcceptanceNotice,
    CredentialsReport,
    ResignationAdvice,
    ResignationLetter,
    TalkMinutes,
    TerminationNotice,
)
from documents.facts.forms import Form
from documents.facts.invitations import Invitation, LeaveRequest, ReplySlip
from documents.facts.letters import CoverLetter, DispatchSheet, StepRow
from documents.facts.matters import MatterRow, MattersLetter
from documents.facts.meeting import (
    Agenda,
    AttendeeRow,
    Ballot,
    HalfBallot,
    HostScript,
    NameCards,
    NamePlates,
    OutcomeRow,
    RunOffBallot,
    SignInSheet,
)
from documents.facts.minutes import CommentRow, CommentSummary, MeetingRecord, MeetingSummary, SpokenRow
from documents.facts.news import NewsBrief
from documents.facts.opinions import (
    ChannelRow,
    ForumRecord,
    OpinionForm,
    OpinionSummary,
    SpeechRow,
    TopicRow,
    VisitRecord,
)
from documents.facts.own_steps import StepTable, StepTableRow
from documents.facts.planning import (
    Deferral,
    ImplementationPlan,
    IssuingNotice,
    MeetingNotice,
    MobilisationNotice,
    OpenItem,
    ScheduleRow,
)
from documents.facts.report import DutyReport, Line, lines_of
from documents.facts.review import InvestigationReport, RatingRounds, RoundsRow
from documents.facts.suggestions import (
    AnnualFigures,
    FigureRow,
    HandlingReport,
    HandOverList,
    HandOverNotice,
    HandOverRow,
    LatePromiseRow,
    SignerRow,
    SuggestionFeedback,
    SuggestionReminder,
    SuggestionReply,
    SuggestionSheet,
)
from documents.facts.upward import ArchiveIndex, ArchiveRow, DeferredRow, PresidiumReport, ReportedRow, ResultBulletin
from documents.placeholder import P


@dataclass(frozen=True, slots=True)
class PaperKind:
    """A kind of paper: its Chinese name, the class of its facts, its folder in a bundle and its retention class."""

    name: str
    facts: type[Paper]
    folder: Folder
    retention: str  # a key of documents.bundle.RETAINED
    filed: bool = True  # False for papers that are printed but not archived, such as blank forms
    letter: bool = False  # it is issued with a number under the office's letterhead
    form: Form = Form.DOCUMENT  # the form of that letterhead and number


# The kinds are listed in the order of the year. The wording of each is in documents/wording/KEY.txt.
KINDS: dict[str, PaperKind] = {
    "implementation_plan": PaperKind("实施方案", ImplementationPlan, Folder.PLAN, "plan"),
    "issuing_notice": PaperKind("印发通知", IssuingNotice, Folder.PLAN, "plan", letter=True),
    "mobilisation_notice": PaperKind("动员部署通知", MobilisationNotice, Folder.PLAN, "notice", letter=True),
    "meeting_notice": PaperKind("会议通知", MeetingNotice, Folder.PLAN, "notice", letter=True),
    "dispatch_sheet": PaperKind("发文稿纸", DispatchSheet, Folder.PLAN, "notice"),
    "deferral": PaperKind("延期（缓述）审批表", Deferral, Folder.PLAN, "notice"),
    "invitation": PaperKind("邀请函", Invitation, Folder.PLAN, "notice"),
    "reply_slip": PaperKind("参会回执", ReplySlip, Folder.PLAN, "notice", filed=False),
    "leave_request": PaperKind("请假条", LeaveRequest, Folder.PLAN, "notice", filed=False),
    "duty_report": PaperKind("述职报告", DutyReport, Folder.REPORT, "report"),
    "report_collection": PaperKind("述职报告汇编", ReportCollection, Folder.REPORT, "report"),
    "opinion_form": PaperKind("征求意见表", OpinionForm, Folder.OPINION, "opinion", filed=False),
    "opinion_summary": PaperKind("征求意见汇总表", OpinionSummary, Folder.OPINION, "opinion"),
    "visit_record": PaperKind("走访记录", VisitRecord, Folder.OPINION, "opinion"),
    "forum_record": PaperKind("座谈会记录", ForumRecord, Folder.OPINION, "opinion"),
    "agenda": PaperKind("会议议程", Agenda, Folder.MEETING, "notice"),
    "host_script": PaperKind("主持词", HostScript, Folder.MEETING, "notice"),
    "comment_outline": PaperKind("点评提纲", CommentOutline, Folder.MEETING, "result", filed=False),
    "decision_rules": PaperKind("票决办法", DecisionRules, Folder.MEETING, "notice"),
    "sign_in_sheet": PaperKind("签到册", SignInSheet, Folder.MEETING, "notice"),
    "name_cards": PaperKind("座签", NameCards, Folder.MEETING, "notice", filed=False),
    "name_plates": PaperKind("座签（200×100毫米）", NamePlates, Folder.MEETING, "notice", filed=False),
    "meeting_record": PaperKind("会议记录", MeetingRecord, Folder.MEETING, "result"),
    "meeting_summary": PaperKind("会议纪要", MeetingSummary, Folder.MEETING, "result", letter=True, form=Form.MINUTES),
    "news_brief": PaperKind("会议信息", NewsBrief, Folder.MEETING, "notice", letter=True, form=Form.BRIEFING),
    "comment_summary": PaperKind("评议意见汇总", CommentSummary, Folder.MEETING, "result"),
    "ballot": PaperKind("民主测评票", Ballot, Folder.VOTE, "result"),
    "half_ballot": PaperKind("民主测评票（A5）", HalfBallot, Folder.VOTE, "result", filed=False),
    "run_off_ballot": PaperKind("再次投票表决票（空白）", RunOffBallot, Folder.VOTE, "result", filed=False),
    "zero_report": PaperKind("零票证明", ZeroReport, Folder.VOTE, "result"),
    "tally_sheet": PaperKind("计票统计表", TallySheet, Folder.VOTE, "result"),
    "blank_result_sheet": PaperKind("测评结果报告单（空表）", BlankResultSheet, Folder.VOTE, "result", filed=False),
    "result_sheet": PaperKind("测评结果报告单", ResultSheet, Folder.VOTE, "result"),
    "result_bulletin": PaperKind("测评结果通报", ResultBulletin, Folder.VOTE, "result", letter=True),
    "decision_notice": PaperKind(
        "票决结果公告", DecisionNotice, Folder.VOTE, "result", letter=True, form=Form.ANNOUNCEMENT
    ),
    "cover_letter": PaperKind(
        "评议意见交办函", CoverLetter, Folder.FEEDBACK, "feedback", letter=True, form=Form.LETTER
    ),
    "feedback_letter": PaperKind("反馈意见书", FeedbackLetter, Folder.FEEDBACK, "feedback", letter=True),
    "objection_answer": PaperKind("异议核查答复书", ObjectionAnswer, Folder.FEEDBACK, "feedback", letter=True),
    "rectify_notice": PaperKind("整改通知", RectifyNotice, Folder.RECTIFICATION, "rectification", letter=True),
    "rectify_plan": PaperKind("整改方案", RectifyPlan, Folder.RECTIFICATION, "rectification"),
    "rectify_report": PaperKind("整改情况报告", RectifyReport, Folder.RECTIFICATION, "rectification"),
    "rectify_ledger": PaperKind("整改台账", RectifyLedger, Folder.RECTIFICATION, "rectification"),
    "matters_letter": PaperKind(
        "反映事项交办函", MattersLetter, Folder.MATTERS, "rectification", letter=True, form=Form.LETTER
    ),
    "step_table": PaperKind("环节办理情况表", StepTable, Folder.VOTE, "result"),
    "presidium_report": PaperKind("述职评议工作报告", PresidiumReport, Folder.UPWARD, "upward", letter=True),
    "investigation_report": PaperKind("调查报告", InvestigationReport, Folder.OPINION, "report"),
    "rating_rounds": PaperKind("历次测评结果对照表", RatingRounds, Folder.VOTE, "result"),
    "work_plan": PaperKind("年度代表工作计划", WorkPlan, Folder.PLAN, "plan"),
    "points_sheet": PaperKind("履职积分公布表", PointsSheet, Folder.PLAN, "notice"),
    "term_sheet": PaperKind("届内履职一览表", TermSheet, Folder.REPORT, "report"),
    "duty_file": PaperKind("履职档案", DutyFile, Folder.REPORT, "report"),
    "appraisal_sheet": PaperKind("履职考核结果表", AppraisalSheet, Folder.VOTE, "result"),
    "commendation": PaperKind("优秀代表通报表扬", CommendationNotice, Folder.VOTE, "result", letter=True),
    "appraisal_bulletin": PaperKind("履职考核结果通报", AppraisalBulletin, Folder.VOTE, "result", letter=True),
    "talk_minutes": PaperKind("约谈记录", TalkMinutes, Folder.FEEDBACK, "feedback"),
    "resignation_advice": PaperKind("劝辞意见书", ResignationAdvice, Folder.FEEDBACK, "feedback"),
    "resignation_letter": PaperKind("辞职书", ResignationLetter, Folder.FEEDBACK, "feedback", filed=False),
    "acceptance_decision": PaperKind("接受辞职的决定", AcceptanceDecision, Folder.FEEDBACK, "feedback"),
    "acceptance_notice": PaperKind(
        "接受辞职的公告", AcceptanceNotice, Folder.FEEDBACK, "feedback", letter=True, form=Form.ANNOUNCEMENT
    ),
    "credentials_report": PaperKind("代表资格审查报告", CredentialsReport, Folder.FEEDBACK, "feedback"),
    "termination_notice": PaperKind(
        "代表资格公告", TerminationNotice, Folder.FEEDBACK, "feedback", letter=True, form=Form.ANNOUNCEMENT
    ),
    "suggestion_sheet": PaperKind("代表建议表", SuggestionSheet, Folder.PLAN, "notice"),
    "hand_over_list": PaperKind("代表建议交办清单", HandOverList, Folder.PLAN, "notice"),
    "hand_over_notice": PaperKind("代表建议交办通知", HandOverNotice, Folder.PLAN, "notice", letter=True),
    "suggestion_reply": PaperKind("代表建议答复", SuggestionReply, Folder.PLAN, "notice"),
    "suggestion_feedback": PaperKind("代表建议办理情况反馈表", SuggestionFeedback, Folder.PLAN, "notice", filed=False),
    "suggestion_reminder": PaperKind(
        "代表建议催办函", SuggestionReminder, Folder.PLAN, "notice", letter=True, form=Form.LETTER
    ),
    "handling_report": PaperKind("代表建议办理情况报告", HandlingReport, Folder.PLAN, "notice"),
    "annual_figures": PaperKind("年度代表工作统计表", AnnualFigures, Folder.UPWARD, "upward"),
    "county_report": PaperKind("述职评议汇总报告", CountyReport, Folder.UPWARD, "upward"),
    "archive_index": PaperKind("归档文件目录", ArchiveIndex, Folder.INDEX, "index"),
}
PAPERS: dict[str, type[Paper]] = {key: kind.facts for key, kind in KINDS.items()}

_KINDS = {facts: kind for kind, facts in PAPERS.items()}


def kind_of(paper: Paper) -> str:
    """Return the paper's kind, which is its key in `KINDS` and `PAPERS`."""
    return _KINDS[type(paper)]


__all__ = [
    "CLOSED",
    "DISCONTINUED",
    "KINDS",
    "NOT_ISSUED",
    "PAPER",
    "PAPERS",
    "ActivityRow",
    "Agenda",
    "AnnualFigures",
    "ArchiveIndex",
    "ArchiveRow",
    "AttendeeRow",
    "Ballot",
    "BallotsRow",
    "BlankResultSheet",
    "ChannelRow",
    "CommentOutline",
    "CommentRow",
    "CommentSummary",
    "CountyReport",
    "CoverLetter",
    "DecisionNotice",
    "DecisionRules",
    "Deferral",
    "DeferredRow",
    "DeputyRow",
    "DispatchSheet",
    "DutyFile",
    "DutyReport",
    "FeedbackLetter",
    "FigureRow",
    "FileYearRow",
    "Form",
    "ForumRecord",
    "GradeCell",
    "HalfBallot",
    "HandOverList",
    "HandOverNotice",
    "HandOverRow",
    "HandlingReport",
    "HostScript",
    "ImplementationPlan",
    "InvestigationReport",
    "Invitation",
    "IssuingNotice",
    "ItemRow",
    "LatePromiseRow",
    "LeaveRequest",
    "LedgerRow",
    "Letter",
    "Line",
    "MatterRow",
    "MattersLetter",
    "MeetingNotice",
    "MeetingRecord",
    "MeetingSummary",
    "MobilisationNotice",
    "NameCards",
    "NamePlates",
    "NewsBrief",
    "ObjectionAnswer",
    "OfDeputy",
    "OfRound",
    "Office",
    "OpenItem",
    "OpinionForm",
    "OpinionSummary",
    "OutcomeRow",
    "P",
    "Paper",
    "PointsRow",
    "PointsSheet",
    "PresidiumReport",
    "RatingRounds",
    "RectifyLedger",
    "RectifyNotice",
    "RectifyPlan",
    "RectifyReport",
    "ReplySlip",
    "ReportCollection",
    "ReportedRow",
    "ResultBulletin",
    "ResultSheet",
    "Round",
    "RoundsRow",
    "RunOffBallot",
    "ScheduleRow",
    "SignInSheet",
    "SignerRow",
    "Slot",
    "SpeechRow",
    "SpokenRow",
    "StepRow",
    "StepTable",
    "StepTableRow",
    "SuggestionFeedback",
    "SuggestionReminder",
    "SuggestionReply",
    "SuggestionSheet",
    "TallyRow",
    "TallySheet",
    "TermRow",
    "TermSheet",
    "TopicRow",
    "Totals",
    "VisitRecord",
    "WorkPlan",
    "ZeroReport",
    "kind_of",
    "lines_of",
    "slots_of",
]
