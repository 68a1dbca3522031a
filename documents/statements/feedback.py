"""What the letter about a result says to its subject."""

import re
from collections.abc import Collection
from datetime import date
from itertools import zip_longest
from typing import TYPE_CHECKING, assert_never

from documents.statements.count import day_words
from documents.statements.parts import PartRow, enumerated, numbered
from documents.statements.proceedings import are_things, hall_words, met, subjects_of
from documents.statements.result import result, votes_words

if TYPE_CHECKING:
    from documents.facts import CommentSummary, CoverLetter, FeedbackLetter, Round
    from documents.facts.words import Words

REFERRED, SET_ASIDE = "转交有关机关处理", "不予采纳"


def title(letter: FeedbackLetter) -> str:
    match kind := subjects_of(letter.round):
        case "deputy":
            return f"述职评议{'补充' * (letter.number > 1)}反馈意见书"
        case "department" | "official" | "matter":
            return f"{letter.round.organiser}关于{letter.titled}的评议意见"
        case "decision":
            return f"{letter.round.organiser}关于{letter.titled}票决结果的函"
        case _:
            assert_never(kind)


def without_a_vote(shared: Round) -> str:
    """What stands in the place of `occasion` for a deputy who is not rated."""
    words = hall_words(shared)
    return f"{words.you}以书面形式{words.speak}，按照实施方案不参加{words.vote}。现将有关意见反馈如下。"


def occasion(letter: FeedbackLetter) -> str:
    """Which meeting, how the subject reported there, and who voted."""
    shared, words = letter.round, hall_words(letter.round)
    if letter.number > 1:
        return f"{words.vote}结果和有关意见此前已向{words.you}反馈。现将此后整理的意见补充反馈如下。"
    day, voters = f"{day_words(letter.met_on)}，" if letter.met_on else "", shared.counted_voters.called
    held, passed_on = (
        f"{day}{met(shared)}",
        f"现将测评结果{'和评议意见' * has_opinions(letter)}交{words.you}研究处理。",
    )
    match kind := subjects_of(shared):
        case "deputy" if shared.by_voters and not letter.silent:  # a deputies' group may have held the meeting
            there = f"在{(shared.meeting_title or shared.meeting_name).removeprefix(f'{shared.year}年').lstrip('度')}上"
            heard = f"以书面形式向选民述职，{voters}{there}" if letter.written else f"{there}向选民作了述职，{voters}"
            return f"{day}您{heard}对您的履职情况进行了测评。现将有关情况反馈如下。"
        case "deputy":
            return f"{held}，{_how_reported(letter)}，{voters}对您的履职情况进行了测评。现将有关情况反馈如下。"
        case "department" | "official":
            return f"{held}，{_how_reported(letter)}，{voters}对{words.you}的{words.duty}情况进行了测评。{passed_on}"
        case "matter":
            return f"{held}，{voters}对{letter.deputy}进行了测评。{passed_on}"
        case "decision":
            return f"{held}，{voters}对{letter.deputy}进行了票决。现将有关情况函告如下。"
        case _:
            assert_never(kind)


def has_opinions(letter: FeedbackLetter) -> bool:
    """Whether it gives anything in words beside the result."""
    return bool(letter.comments or opinions(letter))


def _how_reported(letter: FeedbackLetter) -> str:
    words = hall_words(letter.round)
    if letter.silent:
        return f"{words.you}未在会上{words.speak}"
    return f"{words.you}以书面形式{words.speak}" if letter.written else f"听取了{words.you}的{words.report}"


def your_result(shared: Round, counts: str, grade: str) -> str:
    lead = f"{shared.words.vote}情况：" if shared.other_ballot else f"{'您的' * shared.about_deputies}得票情况为"
    return lead + result(shared.words, counts, grade)


def your_votes(letter: FeedbackLetter) -> str:
    """Of a vote by grades: the ballots, and only the grades that somebody gave."""
    words, given = letter.round.words, {name: count for name, count in letter.votes if count}
    if not given:
        return letter.result
    marks = {name: count for name, count in given.items() if name in letter.round.grades}
    counts = votes_words(marks, given.get("弃权", 0), given.get("无效", 0))
    return f"收回{words.ballot}{sum(given.values())}张，其中{result(words, counts, letter.grade)}"


def opinions(letter: FeedbackLetter) -> tuple[PartRow, ...]:
    """What voters said. It follows the result and, if there is one, the evaluation in words."""
    who, public = "选民" * letter.round.by_voters, _listed(public_matters(letter))
    parts = (
        (f"{who}肯定的方面", _listed(letter.praise)),
        (_heading_of_problems(letter), _listed(letter.problems)),
        (f"{who}向{letter.round.words.you}反映的公共事项", public and f"{public}\n以上公共事项，请予关注。"),
        (f"{who}提出的其他意见", _listed(_other_opinions(letter))),
    )
    return numbered(parts, after=(letter.number == 1 and not letter.unrated) + bool(letter.comments), are_quoted=True)


def _heading_of_problems(letter: FeedbackLetter) -> str:
    """Return the heading of the subject's own problems. Beside public matters it says that they are their own."""
    who, words = "选民" * letter.round.by_voters, letter.round.words
    return f"{who}对{words.you}{words.duty}的意见" if letter.public else f"{who}提出的问题和建议"


def _other_opinions(letter: FeedbackLetter) -> tuple[str, ...]:
    written = (said for said in letter.remarks if said not in {*letter.praise, *letter.public})
    return tuple(dict.fromkeys((*letter.general, *written)))


def public_matters(letter: FeedbackLetter) -> tuple[str, ...]:
    """Return each public matter that was raised with the subject, with its unit once it is handed over."""
    return tuple(
        f"{said.rstrip('。；;')}（已交{unit}办理）" if unit else said
        for said, unit in zip_longest(letter.public, letter.handed_to, fillvalue="")
    )


def _to_act_on(letter: FeedbackLetter) -> str:
    """Return the words that point at what the subject is to act on, or "". A public matter is never among it."""
    if not letter.public:
        return "上述意见" * letter.heard
    if letter.problems:
        headings = (heading for part in opinions(letter) for heading in part.heading)
        own = next(heading for heading in headings if heading.endswith(_heading_of_problems(letter)))
        return f"第{own.partition('、')[0]}项意见"
    return "上述公共事项以外的意见" if letter.comments or _other_opinions(letter) else ""


def with_wordings(title: str, wordings: Collection[str]) -> str:
    """A group's title alone does not tell what to mend."""
    said = "；".join(text.rstrip("。；;") for text in wordings if text.rstrip("。") != title.rstrip("。"))
    return f"{title.rstrip('。')}（{said}）" if said else title


def _listed(said: tuple[str, ...]) -> str:
    lines = enumerated(" ".join(text.split()).rstrip("。；;") for text in said)
    return re.sub(r"(?<=[！？!?…])[。；]$", "", lines, flags=re.MULTILINE)


def after_poor_words(words: Words, *, of_deputy: bool, months: int) -> dict[str, str]:
    """By the keys of a plan's rule. `months`: within which a second report is due."""
    again = "于次年再次述职" if of_deputy else "整改后再次接受测评"
    return {
        "talk": f"应对{words.you}进行约谈",
        "second_report": f"请{words.you}于会后{months}个月内重新述职",
        "report_again": f"请{words.you}{again}",
    }


def consequences(shared: Round, provided: Collection[str], months: int) -> str:
    """What the plan provides for after a poor result."""
    known = after_poor_words(shared.words, of_deputy=shared.about_deputies, months=months)
    follows = "，".join(clause for key, clause in known.items() if key in provided)
    return f"按照实施方案，{follows}。" if follows else ""


def _not_given(withheld: int, unread: int) -> str:
    return "，".join(
        f"{count}条意见{state}" for count, state in ((withheld, "未予转告"), (unread, "尚待审阅")) if count
    )


def carried_opinions(count: int) -> str:
    """Return the sentence that follows a number of opinions, of which `count` came from an earlier year."""
    return f"其中{count}条为往年征集后转入。" if count else ""


def referred_opinions(count: int) -> str:
    """Return the sentence that follows a number of opinions, of which `count` were referred."""
    return f"上述意见中，有{count}条{REFERRED}。" if count else ""


def referred_among(count: int, set_aside: int = 0) -> str:
    """Return the same as a part of the sentence that gives their number."""
    ends = "，".join(f"{number}条{end}" for number, end in ((count, REFERRED), (set_aside, SET_ASIDE)) if number)
    return ends and f"（其中{ends}）"


def written_on_ballots(shared: Round, count: int, *, spoken: int) -> str:
    """Return the sentence that counts comments on ballots apart from the `spoken` ones; empty without any."""
    return f"{shared.words.ballot}上{'另' * bool(spoken)}写有意见{count}条。" if count else ""


def comments_listed(summary: CommentSummary) -> str:
    """Above the table. A reader must know where the words are not the voter's own."""
    raised = f"{day_words(summary.on)}会上提出和{summary.round.words.ballot}上写明的意见建议"
    return f"{raised}汇总如下。" + f"表中{summary.reworded}条意见的文字经过整理。" * bool(summary.reworded)


def other_comments(letter: FeedbackLetter) -> str:
    """Those on ballots that the letter does not give. One that nobody has read yet is not withheld."""
    words = letter.round.words
    if others := _not_given(letter.withheld, letter.unread):
        return f"{'另有' if letter.remarks else f'{words.ballot}上有'}{others}。"
    if letter.heard or letter.unrated:
        return ""
    return f"除{words.vote}结果外，没有其他意见向{words.you}反馈。"


def request(letter: FeedbackLetter) -> str:
    """What the subject is to do. A project that is not begun has nothing to improve."""
    shared, you = letter.round, letter.round.words.you
    said = _to_act_on(letter)
    if shared.decides:
        return said and f"请{you}认真研究{said}。"
    lead = said and f"对照{said}，"
    if letter.plan_due:
        due = f"收到本意见书之日起{letter.plan_days}日内" if letter.plan_days else f"{day_words(letter.plan_due)}前"
        finish = f"，{_finish_asked(letter, letter.finish_by)}" if letter.finish_by and letter.has_own_end else ""
        return f"请{you}{lead}认真查找不足，制定整改方案，于{due}送{shared.received_by}{finish}。"
    if letter.finish_by:
        return f"请{you}{lead}认真查找不足，{_plan_asked(letter)}{_finish_asked(letter, letter.finish_by)}。"
    if letter.is_poor:
        return f"请{you}{lead}认真查找不足，切实整改。"
    improve = f"，在今后的{shared.words.duty}中加以改进" if letter.problems else ""
    return said and f"请{you}认真研究{said}{improve}。"


def _finish_asked(letter: FeedbackLetter, day: date) -> str:
    if letter.finish_within:
        return f"于收到本意见书之日起{letter.finish_within}完成整改"
    return f"于{day_words(day)}前完成整改"


def _plan_asked(letter: FeedbackLetter | CoverLetter) -> str:
    """Where the plan has no day of its own, rather than one that has passed."""
    is_open = letter.measures_due and letter.finish_by and letter.finish_by <= letter.measures_due
    return f"制定整改方案送{letter.round.received_by}，" if is_open else ""


def objection_period(letter: FeedbackLetter) -> str:
    return f"{'收到本意见书' if letter.objection_later == 'letter' else '得知结果'}之日起{letter.objection_days}日"


def right_to_object(letter: FeedbackLetter) -> str:
    """The plan counts from the telling. A later entry or a correction gives more time."""
    lead, answer = f"对{letter.round.words.vote}结果有异议的，可以", "我们将在核查后答复。"
    by_rule = f"{lead}在{objection_period(letter)}内书面提出"
    due, since = letter.objection_due, letter.objection_from
    if not isinstance(due, date):
        return f"{by_rule}，{answer}" if letter.objection_days else ""
    if since is None or not letter.objection_later:
        return f"{lead}于{day_words(due)}前书面提出，{answer}"
    why = f"因计票记录于{day_words(since)}更正，受理期限从该日起算，" * (letter.objection_later == "corrected")
    return f"{by_rule}。{why}于{day_words(due)}前书面提出的均予受理，{answer}"


def closing(shared: Round, *, is_poor: bool = False) -> str:
    if is_poor and not shared.decides:
        return "特此反馈。"
    if shared.about_deputies:
        return "感谢您为履行代表职务付出的努力，感谢您对述职评议工作的支持。"
    return f"感谢{shared.words.you}对人大工作的支持。"


def handed_over(letter: CoverLetter) -> str:
    """Who adopted the opinion is said only if the office has typed it."""
    shared, body = letter.round, letter.text_of("adopted").removeprefix("经").rstrip("。").removesuffix("通过")
    day, adopted = f"{day_words(letter.met_on)}，" if letter.met_on else "", f"经{body}通过的" if body else ""
    rated = letter.titled if are_things(shared) else shared.words.you
    held = f"{day}{met(shared)}，{shared.counted_voters.called}对{rated}进行了{shared.words.vote}。"
    return f"{held}现将{adopted}《{letter.enclosure}》交{shared.words.you}研究处理。"


def reply_asked(letter: CoverLetter) -> str:
    shared = letter.round
    if letter.plan_due:
        basis = "评议意见" if letter.has_opinions else f"{shared.words.vote}结果"
        return f"请对照{basis}制定整改方案，于{day_words(letter.plan_due)}前送{shared.received_by}。"
    finish = f"{_plan_asked(letter)}于{day_words(letter.finish_by)}前完成整改，并" if letter.finish_by else ""
    return f"请{finish}将研究处理情况书面告知{shared.received_by}。"
