"""What a plan and the notice that launches it lay down.

A sentence with a value that people fill in on the page stays in the outline, where `templates.blanks` finds it.
"""

from typing import TYPE_CHECKING

from documents.statements.ballot import on_the_ballot
from documents.statements.result import by_whom

if TYPE_CHECKING:
    from documents.facts import ImplementationPlan, MobilisationNotice, Round


def purpose(shared: Round) -> str:
    if shared.decides:
        return "为发扬民主，使确定的项目符合群众意愿"
    if not shared.about_deputies:
        return "为加强和改进人大监督工作，促进依法履职"
    electors = "原选区选民" if shared.by_voters else "人民群众"  # a county deputy has no 选举单位
    return f"为进一步增强人大代表履职意识和自觉接受监督意识，密切代表同{electors}的联系"


def whom_it_covers(shared: Round) -> str:
    return f"{shared.year}年参加述职的{shared.deputies}" if shared.about_deputies else f"本次{shared.words.subject}"


def who_meets(shared: Round, *, in_constituency: bool = True) -> str:
    """Who votes at the meeting. Only deputies have a constituency in which it is held."""
    vote = shared.words.vote
    if shared.by_voters:
        held = f"召开{shared.meeting_name}，"
        held = f"{'在相应选区' * in_constituency}{held}代表向选民述职，" if shared.about_deputies else held
        return f"{held}{shared.voters_called}当面提出意见建议并进行{vote}。"
    voters = "全体组成人员" if shared.voters_called == "组成人员" else shared.voters.name
    way, part = "采取会议述职的方式，" if shared.about_deputies else "", "" if shared.decides else "评议和"
    return f"{way}由{shared.organiser}召开专题会议，{voters}参加{part}{vote}。"


def how_to_vote(plan: ImplementationPlan) -> str:
    shared, words = plan.round, plan.round.words
    own = f"{shared.voters_called}只对本选区的代表进行{words.vote}。" if plan.own_constituency else ""
    if shared.other_ballot:
        return f"{own}{words.vote}采用无记名方式。{shared.marking}"
    one = f"{words.vote}采用无记名方式，{on_the_ballot(shared)}，对每{words.measure}{words.subject}只能选择一个等次。"
    row = f"对{words.it}的{words.vote}无效"
    blank, spoilt = (
        "视为弃权" if shared.blank_abstains else row,
        f"整张{words.ballot}无效" if shared.void_ballot else row,
    )
    return own + one + (f"未选择等次的，{blank}；选择两个以上等次的，{spoilt}。" if plan.says_what_is_void else "")


def how_results_are_told(plan: ImplementationPlan) -> str:
    shared, vote = plan.round, plan.round.words.vote
    if shared.announced:
        told = f"{vote}结果经监票人签字确认后，由主持人当场宣布。" + ("会后另行公布。" if plan.published_later else "")
        told += f"{shared.words.debate}意见会后向{concerned(shared)}反馈。" if plan.gives_feedback else ""
    else:
        told = f"{vote}结果不在现场公布，会后{by_whom(shared)}向{concerned(shared)}反馈"
        told += "，并予以公布。" if plan.published_later else "。"
    if not (plan.objections or plan.objection_days):
        return told
    who = "代表" if shared.about_deputies else ""
    when = f"在得知结果之日起{plan.objection_days}日内" if plan.objection_days else ""
    return f"{told}{who}对{vote}结果有异议的，可以{when}提出。"


def concerned(shared: Round) -> str:
    """Who is told a result."""
    return "代表本人" if shared.about_deputies else shared.words.party


def how_to_prepare(plan: ImplementationPlan) -> str:
    shared, words = plan.round, plan.round.words
    if shared.decides:
        asked = f"{words.party}应当如实说明项目情况。"
    else:
        period = f"{plan.period}的" if plan.period else ""
        asked = f"{words.party}应当全面总结{period}{words.duty}情况，既总结成绩，又查找不足，明确今后努力方向。"
    return asked + (f"书面{words.report}不少于{plan.word_minimum}字。" if plan.word_minimum else "")


def who_organises(plan: ImplementationPlan) -> str:
    """An office without staff of its own does not work under itself."""
    shared, words = plan.round, plan.round.words
    has_staff = shared.work_office not in {shared.organiser, shared.congress}
    office = f"在{shared.organiser}领导下，由{shared.work_office}" if has_staff else f"由{shared.organiser}"
    if shared.by_voters and shared.about_deputies:
        held = f"召开{shared.meeting_name}"
        groups = f"统筹协调{f'并{held}' * (not shared.groups_meet)}，各代表小组" if plan.by_groups else ""
        work = f"负责指导撰写、确定{shared.voters_called}" + f"、{held}" * (plan.held_by_groups or not plan.by_groups)
        return f"{office}{groups}{work}，如实记录选民意见，确保{words.review}不走过场。"
    record = "" if shared.decides else "如实记录评议意见，"
    return f"{office}负责会务、票务和材料工作，严格按程序办事，{record}确保{words.vote}客观公正。"


def opinions_beforehand(shared: Round) -> str:
    if shared.about_deputies:
        return f"会前应当通过{shared.channels}等形式，就述职代表的履职情况广泛征求选民意见，汇总后向代表反馈。"
    return (
        f"会前应当通过{shared.channels}等形式，就{shared.words.subject}的有关情况广泛征求各方面意见，"
        f"汇总后交{shared.words.party}研究，在报告中作出回应。"
    )


def who_is_listed(plan: ImplementationPlan) -> str:
    """Follows the words that say whose deputies report."""
    if plan.chosen_by:
        return f"由{plan.chosen_by}确定。"
    among = f"，其中{plan.composition}" if plan.composition else ""
    return f"共{len(plan.reporting)}{plan.round.words.measure}{among}。名单见附件。"


def use_of_results(plan: ImplementationPlan) -> str:
    """Projects that are yet to be chosen have nothing to improve."""
    shared, words = plan.round, plan.round.words
    if shared.decides:
        return "按照票决结果确定项目。"
    work = "代表工作" if shared.about_deputies else "工作"
    heed = f"{words.party}应当虚心听取意见，自觉接受监督，不断改进{work}。"
    if not shared.rectifies:
        return heed
    told = "收到反馈意见之日起" if plan.measures_from_letter else "得知结果之日起"
    since = "会后" if plan.measures_from_meeting else told
    when = f"在{since}{plan.measures_days}日内" if plan.measures_days else ""
    last_day = f"整改方案最迟于{plan.measures_by}前报送。" if plan.measures_by else ""
    follows = f"，整改情况由{shared.notified_by}跟踪了解" if shared.notified_by else ""
    followed = f"，明确责任和时限{follows}，逐项销号" if shared.signs_off else ""
    return f"{words.party}应当{when}对照评议意见和自查问题制定整改措施{followed}。{last_day}\n{heed}"


def how_to_write(shared: Round) -> str:
    return f"{shared.words.report}要实事求是、重点突出{'' if shared.decides else '，既总结成绩又查找不足'}。"


def opinions_ahead(notice: MobilisationNotice) -> str:
    shared, words = notice.round, notice.round.words
    when, who = f"{notice.collecting}，" if notice.collecting else "", shared.voters_called if shared.by_voters else ""
    asked, check = "选民" if shared.about_deputies else "各方面", "" if shared.decides else "，对反映的问题及时自查"
    return (
        f"{when}{who}将通过{shared.channels}等形式，广泛征求{asked}对{words.subject}的意见建议。"
        f"请{each_party(shared)}积极配合{check}。"
    )


def each_party(shared: Round) -> str:
    return f"各{'位' if shared.about_deputies else ''}{shared.words.party}"


def meeting_ahead(notice: MobilisationNotice) -> str:
    shared, words = notice.round, notice.round.words
    when = f"拟于{notice.meeting_when}" if notice.meeting_when else ""
    heard = f"由{shared.audience}听取{words.oral}并进行{words.vote}，具体时间、地点"
    if shared.by_voters and shared.about_deputies and notice.held_by_groups:
        return f"{shared.meeting_name}{when}由各代表小组分别在选区召开，{heard}由代表小组通知。"
    return f"{shared.meeting_name}{when}{'召开，' if when else ''}{heard}另行通知。"
