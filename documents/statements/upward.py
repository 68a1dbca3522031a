"""What the report to a presidium, a committee or a higher body tells of a plan."""

from datetime import date
from typing import TYPE_CHECKING

from documents.statements.count import session_fell_short
from documents.statements.notices import counted
from documents.statements.plan import concerned
from documents.statements.proceedings import attendance, met
from documents.statements.result import AS_CORRECTED, announced, the_rule
from documents.vocabulary import MATTER

if TYPE_CHECKING:
    from documents.facts import DeferredRow, PresidiumReport
    from documents.facts.upward import ObjectionRow


def meetings_held(report: "PresidiumReport") -> str:
    """Who held which meetings, who voted there, and the ballots of all of them."""
    shared, words = report.round, report.round.words
    if not report.results:
        return f"{'' if report.title else '本年度'}{words.review}尚无{words.vote}结果。"
    convener = "常委会" if report.to_convener and shared.approver == "常委会" else shared.organiser
    held = ("按照实施方案，" if shared.has_plan else "") + ("各代表小组" if report.by_groups else convener)
    held += f"于{report.held}召开" if report.held else "召开"
    so_many = f"{report.meetings}场" if report.meetings and (shared.by_voters or not report.single) else ""
    held += report.title or shared.meeting_title or shared.meeting_name + so_many
    if shared.at_session:
        held = f"{report.held}{'，' * bool(report.held)}{met(shared)}"
    held += f"，{_business(report)}。"
    if not report.issued:
        return held
    voters = "常委会组成人员" if convener == "常委会" and not shared.voters.own_word else shared.all_voters.name
    several = report.meetings > 1
    came = f"{voters}到会{report.present}{'人次，共' if several else '人，'}"
    if shared.at_session and report.due:
        came = f"{attendance(voters, report.due, report.present)}，"
    return (
        f"{held}{came}发出{words.ballot}{report.issued}张，收回{report.returned}张，其中有效票{report.valid}张。"
        f"{session_fell_short(shared, report.due, report.present)}"
    )


def _business(report: "PresidiumReport") -> str:
    shared, words = report.round, report.round.words
    if shared.subjects == MATTER:
        return f"对{counted(shared, report.rated_count)}进行{words.vote}"
    subjects = counted(shared, report.deputy_count)
    if shared.by_voters and shared.about_deputies:
        return f"{subjects}向选民{words.speak}"
    return f"{'听取' if report.all_spoke else ''}{subjects}{words.speak}"


def course(report: "PresidiumReport") -> str:
    """From the opinions to the results. Each sentence has its rows."""
    shared, words = report.round, report.round.words
    said = f"通过{report.channels_used or shared.channels}征求意见{report.opinions}件。" if report.opinions else ""
    said += _opinions_left_out(report)
    if report.all_reviewed:
        said += f"审核了全部{words.report}。"
    elif report.reviewed:
        said += f"审核通过{words.report}{report.reviewed}份。"
    said += _deliveries(report) + (_results(report) if report.results else "")
    pending = "票决" if shared.decides else "评议"
    return said + (f"尚有{report.waiting}{words.measure}{words.noun}待{pending}。" if report.waiting else "")


def _opinions_left_out(report: "PresidiumReport") -> str:
    counts = {"另行处理": report.opinions_apart, "尚待审阅": report.opinions_waiting}
    if not (total := sum(counts.values())):
        return ""
    parts = "、".join(f"{words}{count}件" for words, count in counts.items() if count)
    return f"另有{total}件未计入，其中{parts}。" if report.opinions else f"收到意见{total}件，其中{parts}。"


def _deliveries(report: "PresidiumReport") -> str:
    shared, words, said = report.round, report.round.words, ""
    speakers = "代表" if shared.about_deputies else words.party
    if report.all_spoke:
        said = f"{'' if shared.about_deputies else '各'}{speakers}均在会上口头{words.oral}。"
    elif report.oral:
        names = f"：{report.oral_names}" if report.oral_names else ""
        said = f"在会上口头{words.oral}的{report.oral}{words.counted}{names}。"
    if report.written:
        unrated = f"，按实施方案不参加{words.vote}" if report.unrated else ""
        said += f"书面{words.oral}的有：{_with_reasons(report.written)}{unrated}。"
    if report.silent:
        said += f"未在会上{words.oral}、参加了{words.vote}的有：{_with_reasons(report.silent)}。"
    return said + (f"会上，{speakers}回答了提问。" if report.answered else "")


def _results(report: "PresidiumReport") -> str:
    words = report.round.words
    said = "" if report.counted_by_hand else f"{words.vote}以无记名方式进行，计票结果经监票人确认。"
    said += report.way + the_rule(report.round, report.rule)
    said += (f"{words.vote}结果为{report.grade_summary}。" if report.grade_summary else "") + _told(report)
    if report.talks:
        said += f"会后约谈了{report.talks}" + (
            "名代表。" if report.round.about_deputies else f"{words.measure}{words.party}。"
        )
    return f"{said}各{words.noun}{words.vote}情况见附件。"


def _told(report: "PresidiumReport") -> str:
    shared, words = report.round, report.round.words
    if not report.all_told:
        whom = "本人" if report.lists_people else words.party
        how = "公布" if shared.announced else f"告知{whom}"
        return f"其中{report.told}{words.counted}的结果已{how}。" if report.told else ""
    if report.all_told_in_hall:
        return announced(words, corrected=shared.is_corrected)
    how = "公布" if shared.announced else f"告知{concerned(shared)}"
    if shared.is_corrected:
        return f"结果曾{how}，{AS_CORRECTED}。"
    if report.counted_by_hand:
        return f"结果均已{how}。"
    return "结果已在会上宣布。" if shared.announced else f"结果已逐一向{concerned(shared)}反馈。"


def exceptions(report: "PresidiumReport") -> str:
    """A paragraph each for who left the list, for every objection, and for what was done on paper."""
    shared, words = report.round, report.round.words
    deferred = f"未参加本次{words.vote}" if report.title else f"经批准缓期{words.oral}"
    withdrawn = f"因{'代表资格终止' if shared.about_deputies else '情况变化'}不再参加{words.review}"
    replaced = "、".join(
        f"{row.name}（{row.reason}{f'，名额调整给{row.successor}' if row.successor else ''}）"
        for row in report.replaced
    )
    lists = {
        deferred: _with_reasons(report.deferred),
        withdrawn: _with_reasons(report.withdrawn),
        f"调整出{'本年度述职' if shared.about_deputies else ''}名单": replaced,
    }
    paragraphs = [
        report.rated_again,
        *(f"{what}的有：{names}。" for what, names in lists.items() if names),
        *(_objection(report, row) for row in report.objections),
        f"{report.on_paper}环节以纸质方式办理，有关情况以纸质材料为准。" if report.on_paper else "",
        report.correction,
    ]
    return "\n".join(filter(None, paragraphs))


def _objection(report: "PresidiumReport", row: "ObjectionRow") -> str:
    words = report.round.words
    who = row.name + ("的责任单位" if report.subjects == MATTER else words.title)
    raised = f"{who}于{_day(row.raised_on)}对{words.vote}结果提出异议{f'：{row.text}' if row.text else ''}。"
    if row.answered_on is None:
        return f"{raised}该异议尚未答复。"
    return f"{raised}已于{_day(row.answered_on)}答复{f'：{row.answer}' if row.answer else ''}。"


def table_title(report: "PresidiumReport") -> str:
    shared, vote = report.round, report.round.words.vote
    if report.title:
        return f"{report.title}{vote}情况表"
    about = f"{shared.deputies}述职" if shared.about_deputies and not shared.own_name else shared.scope
    return f"{shared.year}年{about.removesuffix(vote)}{vote}情况表"


def _with_reasons(rows: "tuple[DeferredRow, ...]") -> str:
    return "、".join(row.name + (f"（{row.reason}）" if row.reason else "") for row in rows)


def _day(day: date) -> str:
    return f"{day.year}年{day.month}月{day.day}日"
