"""Builds the Chinese sentences of the report upward, which goes to a presidium, a committee or a higher body."""

import re
from collections import Counter
from dataclasses import replace
from datetime import date
from fractions import Fraction
from typing import TYPE_CHECKING, NamedTuple

from documents.statements import commendation
from documents.statements.count import day_words, session_fell_short
from documents.statements.feedback import carried_opinions, referred_among, referred_opinions, written_on_ballots
from documents.statements.notices import counted
from documents.statements.own_steps import steps_done
from documents.statements.parts import NUMERALS, PartRow, in_a_row, numbered, paragraphs, whole_sentences
from documents.statements.plan import concerned
from documents.statements.problems import earlier_measures
from documents.statements.proceedings import (
    are_things,
    attendance,
    met,
    of_whom_rated,
    subjects_of,
    voting_on,
    without_group,
)
from documents.statements.raised import part_on_opinions
from documents.statements.result import AS_CORRECTED, announced, the_rule, who_tells
from documents.statements.speeches import paragraphs_of
from documents.statements.substance import duty_done, examples, main_opinions, reported_on
from documents.vocabulary import MATTER

if TYPE_CHECKING:
    from documents.facts import DeferredRow, PresidiumReport
    from documents.facts.upward import JoinedMeeting, ObjectionRow

NAMED_UNITS = 8
SHARES = {Fraction(1, 2): "一半", Fraction(1, 3): "三分之一", Fraction(1, 4): "四分之一", Fraction(1, 5): "五分之一"}


class Published(NamedTuple):
    """A publication of results after the meeting. `way` says how, in the office's own words."""

    day: date
    way: str
    results: int


def parts(report: PresidiumReport, *, with_head_counts: bool = False) -> tuple[PartRow, ...]:
    """Return the report's numbered parts. Results and problem counts are always generated, even beside typed text.

    Set `with_head_counts` to include the numbers of voters and ballots, if the opening does not give them.
    """
    words, came, cast = (
        report.round.words,
        _voters_present(report) * with_head_counts,
        _ballots_cast(report) * with_head_counts,
    )
    account = report.account
    if report.measures:
        account += f"{'已登记的问题见' if report.stated.problems else '详见'}{report.measures_annex}。"
    coverage = _whole_year(report) + _term_coverage(report)
    basics = _who_reported(report) + came + coverage
    results = (f"{words.vote}结果", paragraphs(_results(report, cast), _comments(report), _after_the_results(report)))
    if report.is_of_a_hearing:
        basics = _who_reported(report) + coverage + _prepared(report) + came + _guests(report)
        results = (f"评议和{words.vote}情况", _hearing(report, cast))
        account = "" if report.substance.opinions and not (report.has_list or report.stated.problems) else account
    basics += _deliveries(report) + _pending(report)
    use, steps = use_of_results(report), whole_sentences(report.text_of("next_steps"))
    return numbered(
        (
            ("基本情况", paragraphs(basics, _changes_to_the_list(report), steps_done(report.own_steps, words))),
            ("主要做法", report.text_of("methods")),
            (f"{words.noun}{words.duty}情况", _work_done(report)),
            results,
            ("取得的成效", report.text_of("effects")),
            _part_on_problems(report, account),
            ("往年问题整改情况", earlier_measures(report.earlier)),
            ("和".join(["结果运用"] * bool(use) + ["下一步打算"] * bool(steps)), paragraphs(use, steps)),
        )
    )


def _part_on_problems(report: PresidiumReport, account: str) -> tuple[str, str]:
    """Return the heading and text. Where public matters were raised, the part gives the two kinds apart."""
    if report.kinds_raised.public.count:
        return part_on_opinions(report, paragraphs(report.text_of("problems"), account))
    heading = "主要问题和整改安排" if account and report.has_list else "主要问题"
    return heading, paragraphs(report.text_of("problems"), _referred_or_set_aside(report) + account)


def _guests(report: PresidiumReport) -> str:
    return f"{'、'.join(report.guests)}应邀到会。" if report.guests else ""


def _work_done(report: PresidiumReport) -> str:
    """Return the part on what the deputies did, or "" if only the topics of their reports are known."""
    who = f"{report.deputy_count}名代表"
    done = duty_done(who, report.duty) + examples(report.round, report.substance.cited)
    return done and reported_on(report.items, report.deputy_count) * report.is_of_a_hearing + done


def _hearing(report: PresidiumReport, ballots: str) -> str:
    """Return the paragraphs on a committee's hearing: the vote, the opinions given, and what followed."""
    voted = _at_the_meeting(replace(report, voiced=0, on_ballots=0))
    said = main_opinions(report.substance, during="评议中") + _comments(report)
    return paragraphs(voted + _results(report, ballots), said, _followed_up(report), _after_the_results(report))


def _comments(report: PresidiumReport) -> str:
    """Return what leaders said, unless it could give a private result away."""
    return "" if report.unnamed else paragraphs(*dict.fromkeys(paragraphs_of(report.comments, "leadership")))


def use_of_results(report: PresidiumReport) -> str:
    is_stated = report.use_of_result and report.rated_count
    use = f"{report.round.words.vote}结果作为{report.use_of_result}。" if is_stated else ""
    return use + commendation.chosen(report.outstanding)


def _referred_or_set_aside(report: PresidiumReport) -> str:
    """Return the sentence on problems that were referred or set aside, unless the account of problems says it all."""
    if report.problems_referred <= report.referred_problems and not report.problems_set_aside:
        return ""
    ends = referred_among(report.problems_referred, report.problems_set_aside)
    return ends and f"各方面提出的问题和建议共{report.problems_raised}条{ends}。"


def _percent(part: int, whole: int) -> str:
    tenths = (2000 * part + whole) // (2 * whole)
    return f"{tenths // 10}.{tenths % 10}".removesuffix(".0") + "%"


def _who_reported(report: PresidiumReport) -> str:
    """Return who reported: deputies by number, share and level, or a few departments by name."""
    count, coverage = report.deputy_count, report.coverage
    if subjects_of(report.round) == "department" and 0 < len(report.results) == report.rated_count <= NAMED_UNITS:
        return f"接受评议的是{in_a_row(row.name for row in report.results)}。"
    levels = "、".join(f"{level}{number}名" for level, number in report.levels)
    if report.is_of_a_hearing:
        levels = levels or "、".join(f"{category}{number}名" for category, number in report.categories)
    if not count or not (coverage or levels):
        return ""
    seated = share = ""
    if coverage:
        held = "述职时有" if coverage.is_term_over or coverage.has_changed else "现有"
        seated = f"{held}{coverage.deputies}{coverage.seated}名。"
        share = f"，占代表总数的{SHARES.get(Fraction(count, coverage.seated)) or _percent(count, coverage.seated)}"
    when = "本次" if report.joined or report.title else "本年度"
    return f"{seated}{when}述职{count}名{share}{levels and '，其中'}{levels}。"


def _whole_year(report: PresidiumReport) -> str:
    stated = report.stated
    held = _counted((("召开代表述职会议{}场", stated.meetings), ("参加评议的选民{}人次", stated.voters)))
    said = held and f"全年{held}。"
    for congress, seated, reported, in_term in stated.levels:
        share = f"，占{_percent(in_term, seated)}" if in_term and seated and in_term <= seated else ""
        counts = _counted((("共{}名", seated), ("全年述职{}名", reported), ("本届以来累计已有{}名述职", in_term)))
        said += counts and f"{congress}代表{counts}{share}。"
    return said


def problems_stated(raised: int | None, solved: int | None) -> str:
    counts = _counted((("共提出问题{}项", raised), ("已解决{}项" if raised else "已解决问题{}项", solved)))
    return counts and f"全年{counts}。"


def _counted(figures: tuple[tuple[str, int | None], ...]) -> str:
    return "，".join(words.replace("{}", str(count), 1) for words, count in figures if count)


def _term_coverage(report: PresidiumReport) -> str:
    coverage = report.coverage
    if not coverage:
        return ""
    said = f"上年缓期述职的代表已有{coverage.made_up}名完成述职。" * bool(coverage.made_up)
    has_earlier = coverage.heard > report.deputy_count
    if has_earlier and (coverage.knows_the_term or coverage.since):
        since = "本届" if coverage.knows_the_term else f"{coverage.since}年"
        left = f"（不含已离任的{coverage.heard_and_left}名）" * bool(coverage.heard_and_left)
        said += f"{since}以来累计已有{coverage.heard}名代表述职{left}，占{_percent(coverage.heard, coverage.seated)}。"
    is_owed = coverage.is_asked and coverage.knows_the_term and coverage.seated > coverage.heard
    if is_owed and (has_earlier or not coverage.has_years_left):
        said += f"本届未述职的代表有{coverage.seated - coverage.heard}名。"
    return said


def methods(report: PresidiumReport) -> str:
    """Return the section on methods (主要做法): what is recorded as done before, at and after the meeting."""
    if report.is_of_a_hearing:
        return ""
    shared, words = report.round, report.round.words
    at_meeting = f"会上当面{words.oral}、{words.secret_vote}" if _spoke(report) else f"会上组织{words.secret_vote}"
    steps = (
        (_before_the_meeting(report), _prepared(report)),
        (at_meeting, _at_the_meeting(report)),
        (_after_the_meeting(report), _followed_up(report)),
    )
    done = [(lead, said) for lead, said in steps if said]
    if len(done) == 1 and not shared.has_plan and done[0][0] == at_meeting and not (report.answered or report.voiced):
        return ""  # it would only repeat the opening
    leads = (f"（{numeral}）{lead}。" * (len(done) > 1) for numeral, (lead, _said) in zip(NUMERALS, done, strict=False))
    return paragraphs(*(lead + said for lead, (_lead, said) in zip(leads, done, strict=True)))


def _before_the_meeting(report: PresidiumReport) -> str:
    done = {
        "调查研究": report.investigated,
        "撰写报告": report.handed_in or report.all_reviewed,
        "征求意见": report.opinions,
    }
    return "会前" * (not report.has_late_opinion) + "、".join(step for step, count in done.items() if count)


def _speakers(report: PresidiumReport) -> str:
    return "代表" if report.round.about_deputies else report.round.words.party


def _spoke(report: PresidiumReport) -> bool:
    return not (report.written or report.silent or are_things(report.round))


def _at_the_meeting(report: PresidiumReport) -> str:
    """Return what happened at the meeting. The vote is called secret unless a tally sheet is the only evidence."""
    shared, words = report.round, report.round.words
    if not report.rated_count:
        return ""
    deeds = [f"{'逐一' * (report.deputy_count > 1)}报告{words.duty}情况"] * _spoke(report)
    deeds += ["回答了提问"] * report.answered
    spoke = f"{_speakers(report)}{'并'.join(deeds)}，" if deeds else ""
    scale = "" if shared.other_ballot else f"按{shared.grades_text}{NUMERALS[len(shared.grades) - 1]}个等次"
    secret = "无记名" * (shared.has_plan or not report.counted_by_hand)
    voted = f"{spoke}{shared.counted_voters.called}{scale.replace('二个', '两个')}进行{secret}{words.vote}。"
    spoken = report.voiced - report.on_ballots
    voiced = f"到会人员发表意见{spoken}条{referred_among(report.voiced_referred)}。" * bool(spoken)
    return voted + voiced + written_on_ballots(shared, report.on_ballots, spoken=spoken)


def _is_fed_back(report: PresidiumReport) -> bool:
    shared = report.round
    return report.all_told and not (shared.announced or report.all_told_in_hall)


def _after_the_meeting(report: PresidiumReport) -> str:
    is_told = _is_fed_back(report) or bool(report.letters)
    done = {"反馈结果": is_told, "开展约谈": report.talks and not is_told, "制定措施": report.planned}
    return "会后" + "、".join(words for words, is_done in done.items() if is_done)


def _followed_up(report: PresidiumReport) -> str:
    shared, words, said = report.round, report.round.words, ""
    whom = words.measure + _speakers(report)
    if _is_fed_back(report):
        day = f"{_in_the_year(report, report.told_on)}，" if report.told_on else ""
        said = f"{day}{who_tells(shared)}向{concerned(shared)}反馈了{words.vote}结果。"
    elif report.letters:
        said = f"已向{report.letters}{whom}反馈意见。"
    if report.talks:
        said += f"会后约谈了{report.talks}{whom}。"
    if report.planned:
        day = f"于{_in_the_year(report, report.planned_on)}" if report.planned_on else ""
        said += f"{report.planned}{whom}{'均' * (report.planned == report.rated_count > 1)}已{day}制定整改措施"
        said += f"，另有{report.unplanned}项问题尚待制定措施。" if report.unplanned else "。"
    return said


def _in_the_year(report: PresidiumReport, day: date) -> str:
    return day_words(day).removeprefix(f"{report.round.year}年")


def effects(report: PresidiumReport) -> str:
    """Return the section on effects (取得的成效), which is empty unless all problems were solved."""
    return "评议中提出的问题，已全部整改到位。" * (_all_solved(report) and report.matters.is_finished)


def _all_solved(report: PresidiumReport) -> bool:
    if report.stated.problems:
        raised, solved = report.stated.problems
        return bool(raised) and solved == raised
    return report.closed == report.problems > report.brought


def main_problems(report: PresidiumReport) -> str:
    """Return the opinions that the office ticked, or else the commonest topics with their counts."""
    if report.substance.opinions:
        return "" if report.is_of_a_hearing else main_opinions(report.substance, during="评议中")
    if report.kinds_raised.public.count:  # the part that tells the two kinds apart names the topics
        return ""
    return f"反映的问题主要是{'、'.join(report.main_problems)}。" if report.main_problems else ""


def next_steps(report: PresidiumReport) -> str:
    """Return the section on next steps (下一步打算).

    The general sentence on using the results follows any private results, good or poor, so that it reveals none.
    """
    words, coverage = report.round.words, report.coverage
    steps = [*report.next_steps]
    measured, is_open = report.measured, report.in_hand > report.measured
    if problems := report.stated.problems:
        measured, is_open = 0, bool(problems[0]) and not _all_solved(report)
    steps += [f"跟踪{measured}项整改措施的落实"] * bool(measured)
    has_earlier = bool(report.earlier and report.earlier.counts.still_open)
    steps += ["继续督办尚未办结的整改事项"] * (is_open or has_earlier)
    steps += ["跟踪公共事项的办理"] * (not report.matters.is_finished)
    if not steps and (report.poor.named or report.unnamed) and not report.round.decides:
        steps.append(f"用好{words.vote}结果，督促{words.party}改进{words.duty}")
    can_schedule = coverage and coverage.is_asked and coverage.knows_the_term and coverage.has_years_left
    if coverage and can_schedule and report.rated_count and coverage.seated > coverage.heard:
        steps.append(f"安排其余{coverage.seated - coverage.heard}名代表述职")
    return "".join(
        f"{f'{numeral}是' * (len(steps) > 1)}{step}。" for numeral, step in zip(NUMERALS, steps, strict=False)
    )


def meetings_held(report: PresidiumReport) -> str:
    """Return the sentences on who held which meetings, who voted, and how many ballots were cast."""
    return occasion(report) + _voters_present(report) + _ballots_cast(report)


def occasion(report: PresidiumReport) -> str:
    """Return the opening sentence: who held which meetings, and for what purpose."""
    shared, words = report.round, report.round.words
    if not report.rated_count and report.stated.reported:
        return f"本年度组织开展了代表{words.review}工作。"
    if not report.rated_count and report.joined:
        return f"本年度共{_joined_count(report)}名代表述职并接受{words.vote}。"
    if not report.rated_count:
        return f"{'' if report.title else '本年度'}{words.review}尚无{words.vote}结果。"
    day = f"{report.held}，" if report.held else ""
    if shared.at_session:
        return f"{day}{met(shared)}，{_business(report)}。"
    holder = _groups(report) if report.by_groups else shared.holding_group or _convener(report)
    name = without_group(shared, report.title or shared.meeting_title)
    name = name or shared.meeting_name + f"{report.meetings}场" * (report.meetings > 1 and not report.by_groups)
    basis = f"按照{report.scheme or '实施方案'}，" * shared.has_plan
    where = f"在{'、'.join(report.constituencies)}" * (1 < len(report.constituencies) <= NAMED_UNITS)
    return f"{basis}{day}{holder}{where}召开{name}，{_business(report)}。"


def _groups(report: PresidiumReport) -> str:
    """Return the phrase for the groups that held meetings, with their number if each held exactly one."""
    groups = {row.group for row in report.results}
    is_known = all(groups) and not report.unnamed and len(groups) == report.meetings > 1
    return f"{f'{len(groups)}个' if is_known else '各'}代表小组分别"


def _convener(report: PresidiumReport) -> str:
    return "常委会" if report.to_convener and report.round.approver == "常委会" else report.round.organiser


def _voters_present(report: PresidiumReport) -> str:
    shared = report.round
    if not (report.rated_count and report.issued):
        return ""
    is_own = _convener(report) == "常委会" and not shared.voters.own_word
    voters = "常委会组成人员" if is_own else shared.counted_voters.name
    came = f"{voters}到会{report.present}{'人次' if report.meetings > 1 else '人'}"
    if shared.at_session and report.due:
        came = attendance(voters, report.due, report.present)
    scope = "上述已登记的会议中，" if report.stated.voters not in {None, 0, report.present} else ""
    return f"{shared.counted_halls or scope}{came}。{session_fell_short(shared, report.due, report.present)}"


def _ballots_cast(report: PresidiumReport) -> str:
    if not (report.rated_count and report.issued):
        return ""
    ballots = f"发出{report.round.words.ballot}{report.issued}张，收回{report.returned}张"
    return f"{'共' * (report.meetings > 1)}{ballots}，其中有效票{report.valid}张。"


def _business(report: PresidiumReport) -> str:
    shared, words = report.round, report.round.words
    if shared.subjects == MATTER:
        return voting_on(shared, report.rated_count)
    subjects = counted(shared, report.deputy_count)
    to_whom = "向选民" * (shared.by_voters and shared.about_deputies)
    rated = of_whom_rated(shared, report.deputy_count, report.unrated) if report.unrated else "并接受评议"
    return f"{subjects}{to_whom}{words.speak}{rated}"


def course(report: PresidiumReport) -> str:
    """Return one paragraph from the opinions to the results, for a template without the numbered parts."""
    done = report.text_of("methods").replace("\n", "")
    if report.is_of_a_hearing and not done:
        done = _prepared(report) + _at_the_meeting(report) + _followed_up(report)
    return done + _deliveries(report) + _results(report) + _pending(report)


def _prepared(report: PresidiumReport) -> str:
    shared, words = report.round, report.round.words
    said = f"组织调查，形成调查报告{report.investigated}份。" if report.investigated else ""
    if report.all_reviewed:
        said += f"审核了全部{words.report}。"
    elif report.handed_in:
        everybody = "均" * (report.handed_in == report.deputy_count > 1) + "按期" * report.on_time
        said += f"{report.handed_in}{words.measure}{_speakers(report)}{everybody}提交了书面{words.report}。"
    if report.opinions:
        kinds = {"肯定性意见": report.praise, "问题和建议": report.complaints}
        if sorted_out := sum(kinds.values()):
            kinds["其他意见"] = report.opinions - sorted_out
        is_told_later = bool(report.kinds_raised.public.count)  # a part of its own gives the kinds and the referrals
        among = "、".join(f"{kind}{count}条" for kind, count in kinds.items() if count and not is_told_later)
        collected = f"收集{'选民' * (shared.by_voters and shared.about_deputies)}意见{report.opinions}条"
        said += f"通过{report.channels_used or shared.channels}{collected}{among and '，其中'}{among}。"
        said += carried_opinions(report.carried_opinions) + referred_opinions(report.referred) * (not is_told_later)
        said += _about_whom(report)
    return said


def _about_whom(report: PresidiumReport) -> str:
    """Return how many opinions are about subjects who left the list. The papers of a meeting do not count those."""
    words, others = report.round.words, report.opinions - report.about_absent
    if not report.about_absent:
        return ""
    if report.about_nobody:
        return f"上述意见中，{report.about_absent}条涉及未参加本次{words.review}的{words.noun}。"
    whom = f"参加本次{words.review}的{words.noun}"
    if not others:
        return f"上述意见涉及未{whom}。"
    return f"上述意见中，{others}条涉及{whom}，{report.about_absent}条涉及未参加的{words.noun}。"


def _pending(report: PresidiumReport) -> str:
    words, pending = report.round.words, "票决" if report.round.decides else "评议"
    is_known = report.waiting and report.stated.reported < report.deputy_count + report.waiting
    return f"尚有{report.waiting}{words.measure}{words.noun}待{pending}。" if is_known else ""


def _deliveries(report: PresidiumReport) -> str:
    words, said = report.round.words, ""
    # it is known how everybody reported
    if report.oral and report.oral + len(report.written) >= report.deputy_count and not report.all_spoke:
        names = f"：{report.oral_names}" if report.oral_names else ""
        said = f"在会上口头{words.oral}的{report.oral}{words.counted}{names}。"
    if report.written:
        unrated = f"，按实施方案不参加{words.vote}" if report.unrated else ""
        said += f"书面{words.oral}的有{_names_or_count(report, report.written)}{unrated}。"
    if report.silent:
        said += f"未在会上{words.oral}、参加了{words.vote}的有{_names_or_count(report, report.silent)}。"
    return said


def _names_or_count(report: PresidiumReport, rows: tuple[DeferredRow, ...]) -> str:
    """Return the names and reasons, or only their number if a name could reveal a private result."""
    return f"{len(rows)}{report.round.words.counted}" if report.unnamed else f"：{_with_reasons(rows)}"


def _results(report: PresidiumReport, ballots: str = "") -> str:
    """Return the paragraph on results: first the outcome, then the votes and the rule behind it."""
    if not report.rated_count:
        return ""
    words, annex = report.round.words, report.results_annex
    said = ""
    if (stated := report.stated.reported) > report.deputy_count + _joined_count(report):
        said = f"全年述职的{stated}名代表中，以下统计的是其中{report.rated_count}名的{words.vote}结果。"
    said += f"{words.vote}结果为{report.grade_summary}。" if report.grade_summary else ""
    said += f"确定的项目是：{'；'.join(report.chosen)}。" if report.chosen else ""
    said += (
        _why_unlisted(report)
        + report.poor_results
        + ballots
        + _votes_in_all(report)
        + _unanimous(report)
        + the_rule(report.round, report.rule)
        + _told(report)
        + _published(report)
    )
    if not report.unnamed:
        return f"{said}{f'各{words.noun}' * (report.rated_count > 1)}{words.vote}情况见{annex}。"
    return said + f"{'具名报送' if report.has_private_names else '已公布'}的结果见{annex}。" * bool(report.results)


def _why_unlisted(report: PresidiumReport) -> str:
    """Return the sentence on why a report to an outside body has neither results nor a count of grades."""
    shared, vote = report.round, report.round.words.vote
    if report.results or report.grade_summary or report.poor_results:
        return ""
    if report.all_told_in_hall:
        return f"{vote}结果不在本报告中列出。"
    why = f"已向{concerned(shared)}反馈" if _is_fed_back(report) and not shared.is_corrected else "未公开"
    return f"{vote}结果{why}，不在本报告中列出。"


def _votes_in_all(report: PresidiumReport) -> str:
    """Return the total votes for each grade, and the share of those that count to pass, or else of the better half.

    Return "" if any result is private, because the totals could reveal it.
    """
    shared = report.round
    if shared.other_ballot or not shared.about_deputies or report.unnamed or report.rated_count == 1:
        return ""
    votes = Counter({"弃权": sum(row.abstained for row in report.results)})
    for row in report.results:
        votes.update({cell.grade: cell.count for cell in row.cells})
    half = report.poor.passing_grades or len(shared.grades) // 2
    better, others = (
        [name for name in names if votes[name]] for names in (shared.grades[:half], (*shared.grades[half:], "弃权"))
    )
    if not votes.total():
        return ""
    of, base = report.rate_base
    of = of or votes.total()
    top, rest = ([f"{name}{votes[name]}票次" for name in names] for names in (better, others))
    if of < votes.total():  # the base leaves the abstentions out
        rest = [f"{name}{votes[name]}票次" for name in others if name != "弃权"]
    elif of > votes.total():
        rest.append(f"无效或未投{of - votes.total()}票次")
    rate = _percent(sum(votes[name] for name in better), of)
    share = f"，{'合计' * (len(better) > 1)}占{rate}" if top and rest else ""
    if base:
        whole = f"按{base}计，共{of}票次"
    else:
        whole = f"总计{of}票次" + "（不含无效票）" * any(row.invalid_rows for row in report.results)
    return f"{whole}：{'；'.join(filter(None, ('、'.join(top) + share, '、'.join(rest))))}。"


def _unanimous(report: PresidiumReport) -> str:
    """Return how many deputies got the top grade from all voters, in a hearing's report that has no overall grades."""
    if not (report.is_of_a_hearing and _votes_in_all(report)) or report.grade_summary:
        return ""
    best, count = report.round.grades[0], 0
    for row in report.results:
        votes = Counter({cell.grade: cell.count for cell in row.cells})
        count += votes[best] == votes.total() + row.abstained + row.invalid_rows
    return f"{count}名代表获全票{best}。" * bool(count)


def _told(report: PresidiumReport) -> str:
    """Return how the results were told, or "" if all were told in private, which the section on methods says."""
    shared, words = report.round, report.round.words
    if _is_fed_back(report) and not shared.is_corrected:
        return ""
    if not report.all_told:
        whom = "本人" if report.lists_people else words.party
        how = "宣布" if shared.announced else f"告知{whom}"
        return f"{report.told}{words.counted}的结果已{how}。" if report.told else ""
    if report.all_told_in_hall:
        return announced(words, corrected=shared.is_corrected)
    if shared.is_corrected:
        return f"结果曾{'公布' if shared.announced else f'告知{concerned(shared)}'}，{AS_CORRECTED}。"
    return "结果均已宣布。" if report.counted_by_hand else announced(words, corrected=False)


def _published(report: PresidiumReport) -> str:
    words, said = report.round.words, ""
    for day, way, count in report.publications:
        whose = f"{count}{words.measure}{words.noun}的" * (count < report.rated_count)
        how = way if re.fullmatch("(在|通过).+(公布|公示|公开)", way) else f"公布（{way}）"
        said += f"{whose}{words.vote}结果已于{day_words(day)}{how}。"
    return said


def _after_the_results(report: PresidiumReport) -> str:
    objections = (_objection(report, row) for row in report.objections)
    return paragraphs(report.rated_again, *objections, report.correction)


def exceptions(report: PresidiumReport) -> str:
    """Return the paragraphs on changes to the list of deputies, and on each objection."""
    return paragraphs(_changes_to_the_list(report), _after_the_results(report))


def _changes_to_the_list(report: PresidiumReport) -> str:
    shared, words = report.round, report.round.words
    deferred = f"未参加本次{words.vote}" if report.title else f"缓期{words.oral}"
    withdrawn = f"因{'代表资格终止' if shared.about_deputies else '情况变化'}不再参加{words.review}"
    notes = (
        "，".join(filter(None, (row.reason, row.successor and f"名额调整给{row.successor}"))) for row in report.replaced
    )
    replaced = "、".join(
        row.name + (f"（{note}）" if note else "") for row, note in zip(report.replaced, notes, strict=True)
    )
    unheard = f"列入{'本次' if report.title else '本年度'}述职名单、至任期届满时未参加{words.review}"
    lists = {
        deferred: _with_reasons(report.deferred),
        withdrawn: _with_reasons(tuple(row for row in report.withdrawn if not row.with_term)),
        unheard: "、".join(row.name for row in report.withdrawn if row.with_term),
        f"调整出{'本年度述职' if shared.about_deputies else ''}名单": replaced,
    }
    left = (f"{what}的有：{names}。" for what, names in lists.items() if names)
    return paragraphs(report.joined_note, *left)


def joined_said(meetings: tuple[JoinedMeeting, ...], others: int) -> str:
    """Return the sentences on single meetings that count in the year.

    `others` is the number of deputies who reported at the yearly plan's own meetings.
    """
    said = ""
    for meeting in meetings:
        day = f"于{day_words(meeting.held_on)}" if meeting.held_on else ""
        results = "；".join(
            f"{row.name}，{row.votes}{f'，等次为“{row.grade}”' * bool(row.grade)}" for row in meeting.rows if row.name
        )
        said += f"另{day}召开{meeting.title}，{len(meeting.rows)}名代表述职，按该次会议的办法测评"
        said += f"：{results}。" if results else "。"
    return said and f"{said}全年共{others + sum(len(meeting.rows) for meeting in meetings)}名代表述职。"


def _joined_count(report: PresidiumReport) -> int:
    return sum(len(meeting.rows) for meeting in report.joined)


def _objection(report: PresidiumReport, row: ObjectionRow) -> str:
    words = report.round.words
    named = row.name + ("的责任单位" if report.subjects == MATTER else words.title)
    who = named if row.name else f"一{words.measure}{words.party}"
    raised = f"{who}于{day_words(row.raised_on)}对{words.vote}结果提出异议。"
    if row.answered_on is None:
        return f"{raised}该异议尚未答复。"
    return f"{raised}已于{day_words(row.answered_on)}答复{f'：{row.answer}' if row.answer else ''}。"


def table_title(report: PresidiumReport) -> str:
    shared, vote = report.round, report.round.words.vote
    if report.title:
        return f"{report.title.removesuffix(vote)}{vote}情况表"
    about = f"{shared.deputies}述职" if shared.about_deputies and not shared.own_name else shared.scope
    return f"{shared.year}年{about.removesuffix(vote)}{vote}情况表"


def _with_reasons(rows: tuple[DeferredRow, ...]) -> str:
    return "、".join(in_a_row([row.name]) + f"（{row.reason}）" * bool(row.reason) for row in rows)
