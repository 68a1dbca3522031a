"""The course of a meeting: its agenda, who came, who reported, who did not take part, and what was said."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Literal, assert_never, cast

from documents.statements.count import ballots
from documents.statements.parts import in_a_row
from documents.statements.result import results, was_told
from documents.statements.speeches import ADDRESSES, leaders_turn

if TYPE_CHECKING:
    from documents.facts import MeetingRecord, ResultBulletin, Round, SpokenRow
    from documents.facts.minutes import OfMinutes, ReasonRow
    from documents.facts.words import Words

Subjects = Literal["deputy", "department", "official", "matter", "decision"]
NAMED_UNITS = 3


def subjects_of(shared: Round) -> Subjects:
    return cast("Subjects", shared.vocabulary)


def are_things(shared: Round) -> bool:
    """Whether others speak for the subjects."""
    match kind := subjects_of(shared):
        case "deputy" | "department" | "official":
            return False
        case "matter" | "decision":
            return True
        case _:
            assert_never(kind)


def hall_words(shared: Round) -> Words:
    """At a further rating the reports are about rectification."""
    if not shared.rates_again:
        return shared.words
    return replace(shared.words, speak="报告整改情况", report="整改情况报告", hearing="听取整改情况报告")


def discussing(shared: Round) -> str:
    """Projects that are not begun are considered, not evaluated."""
    return "审议" if shared.decides else "评议"


def agenda_words(words: Words, *, decides: bool = False) -> dict[str, str]:
    """By the parts of a plan's sequence."""
    return {
        "investigation": ADDRESSES["investigation"],
        "report": f"听取{'代表' * (words.noun == '代表')}{words.report}",
        "questions": "提问和审议" if decides else "提问和评议",
        "vote": f"无记名{words.secret_vote}",
        "pledge": ADDRESSES["pledge"],
        "leadership": f"领导{leaders_turn(is_comment=not decides)}",
    }


def agenda_items(shared: Round, sequence: Iterable[str]) -> tuple[str, ...]:
    vote, names = shared.words.vote, agenda_words(hall_words(shared), decides=shared.decides)
    parts = dict.fromkeys((*sequence, *["leadership"] * shared.leader_remarks))
    items = [names[part] for part in parts]
    at = items.index(names["vote"]) + 1 if names["vote"] in items else len(items)
    outcome = f"宣布{vote}结果" if shared.announced else f"说明{vote}结果会后反馈{'、公布' * shared.published_later}"
    return ("清点到会人数，通过监票人、计票人", *items[:at], outcome, *items[at:])


def attendance(called: str, due: int, present: int | str) -> str:
    """As a clause. `called`: who votes."""
    return f"应到{called}{due}人，实到{present}人"


def listed(rows: Iterable[ReasonRow]) -> str:
    return "、".join(in_a_row([row.name]) + f"（{row.reason}）" * bool(row.reason) for row in rows)


def _so_many(shared: Round, count: int) -> str:
    words = shared.words
    return f"{count}{words.measure}{words.subject if shared.decides else words.noun}"


def voting_on(shared: Round, count: int) -> str:
    """As a clause: 对10个候选项目进行票决."""
    return f"对{_so_many(shared, count)}进行{shared.words.secret_vote}"


def of_whom_rated(shared: Round, count: int, unrated: int) -> str:
    """Return the clause that follows the `count` of those who report, if some of them are not on the ballot."""
    words = shared.words
    return f"，其中{count - unrated}{words.measure}接受{words.vote}" if 0 < unrated < count else ""


def hearing_of(shared: Round, count: int, names: Sequence[str] = ()) -> str:
    """As a clause: 听取3名市人大代表述职. A few units are named, if `names` are all of them."""
    words = hall_words(shared)
    if subjects_of(shared) == "department" and 0 < len(names) == count <= NAMED_UNITS:
        return f"听取{in_a_row(names)}的{words.report}"
    if are_things(shared):
        return f"听取{_so_many(shared, count)}的{words.report.removeprefix(words.noun)}"
    return f"听取{count}{words.measure}{shared.deputies}{words.speak}"


def in_writing(shared: Round, names: str) -> str:
    """As a clause."""
    return f"{names}的情况以书面形式汇报" if are_things(shared) else f"{names}以书面形式{hall_words(shared).speak}"


def did_not_report(shared: Round, names: str) -> str:
    return f"{names}的情况未在会上汇报。" if are_things(shared) else f"{names}未在会上{hall_words(shared).speak}。"


def met(shared: Round, title: str = "", place: str = "") -> str:
    """As a clause: who held the meeting, by its own name if that is known. A numbered meeting holds itself."""
    title, there = title or shared.meeting_title or shared.meeting_name, f"在{place}" if place else ""
    if shared.at_session:
        return f"{shared.occasion(title)}{there}举行"
    if re.search("届.*(?:常委会|常务委员会|主席团).*会议$", title):
        return f"{shared.occasion(title)}{there}召开"
    if shared.holding_group and not title.startswith(shared.organiser):
        return f"{shared.holding_group}{there}召开{without_group(shared, title)}"
    return f"{shared.organiser}{there}召开{title.removeprefix(shared.organiser)}"


def without_group(shared: Round, title: str) -> str:
    """A meeting's name, after that of the group which holds it."""
    group = shared.holding_group.removeprefix(shared.organiser.removesuffix("主席团"))
    return title.replace(shared.holding_group, "").replace(group, "") if group != "代表小组" else title


def business(minutes: OfMinutes) -> str:
    """The first paragraph of the 纪要."""
    shared, heard = minutes.round, [row.name for row in minutes.reporting]
    done = (
        met(shared, minutes.title, minutes.place),
        hearing_of(shared, len(heard), heard) if heard else "",
        f"进行{discussing(shared)}" if minutes.spoken or minutes.had_discussion else "",
        f"开展{shared.words.secret_vote}" if minutes.issued and not minutes.title.endswith("票决") else "",
    )
    chair = f"会议由{minutes.host}主持。" if minutes.host else ""
    came = attendance(shared.voters.called, minutes.due, minutes.present_count)
    for box in minutes.further_boxes:
        came += f"。{box.name}{attendance('', box.due, box.present)}" if box.due else ""
    return f"{'，'.join(filter(None, done))}。{chair}{came}。"


def who_came(minutes: OfMinutes) -> str:
    away = (("请假", minutes.on_leave), ("未到", minutes.absent))
    named = "".join(f"，{why}{len(names)}人（{'、'.join(names)}）" for why, names in away if names)
    return attendance("", minutes.due, minutes.present_count) + named


def who_reported(minutes: OfMinutes) -> str:
    """A line for those who spoke, wrote, were silent and were left out, and for those of whom it is not recorded."""
    shared, words, spoke = minutes.round, hall_words(minutes.round), in_a_row(row.name for row in minutes.reporting)
    lines = (
        (spoke, f"会议听取了{'关于' * are_things(shared)}{spoke}的{words.report}。"),
        (minutes.written, f"{in_writing(shared, listed(minutes.written))}。"),
        (minutes.silent, did_not_report(shared, listed(minutes.silent))),
        (minutes.left_out, f"{listed(minutes.left_out)}未参加本次{words.vote}。"),
        (minutes.listed, f"列入会议议程的{words.subject}：{in_a_row(minutes.listed)}。"),
    )
    return "\n".join(line for applies, line in lines if applies)


def what_was_said(shared: Round, spoken: Iterable[SpokenRow]) -> str:
    """Numbered questions and comments, each with its answer in a line of its own."""
    lines, of_things = [], are_things(shared)
    for number, row in enumerate(spoken, start=1):
        named = row.name + shared.words.title
        said = f"{'就' if of_things else '向'}{named}提问" if row.question else f"对{named}发表意见"
        lines.append(f"{number}.{row.speaker}{said}：{row.text}")
        lines += [f"{shared.words.party if of_things else row.name}答：{row.answer}"] if row.answer else []
    return "\n".join(lines)


def unminuted_discussion(minutes: OfMinutes) -> str:
    """Return the sentence for questions and comments of which no word was typed, if the run sheet shows them."""
    step = agenda_words(minutes.round.words, decides=minutes.round.decides)["questions"]
    return f"会议进行了{step}。" if minutes.had_discussion else ""


def the_vote(minutes: OfMinutes) -> str:
    """With the results in words, for a template that has no table of them."""
    outcomes = results(minutes.round.words, minutes.outcomes) if minutes.count else ""
    return "\n".join(filter(None, (vote_held(minutes), outcomes)))


def vote_held(minutes: OfMinutes) -> str:
    """The ballots behind the results that follow. A signed sheet does not show that the vote was secret."""
    shared, words, count = minutes.round, minutes.round.words, minutes.count
    if count is None:
        return f"会上没有形成{words.vote}结果。"
    secret = "" if minutes.recorded else f"会议以无记名方式进行{words.vote}。"
    told = minutes.announcement if minutes.recorded else was_told(shared, read_out=bool(minutes.outcomes))
    return f"{secret}{ballots(words, count)}{minutes.way}{minutes.recorded}{told}"


def opening(record: MeetingRecord) -> str:
    agreed = "会议通过了监票人、计票人名单：" if record.officers_agreed else ""
    officers = f"{agreed}{record.officers}。" if record.officers else ""
    return "主持人报告到会人数，宣布开会。" * record.opened + officers


def meetings_held(bulletin: ResultBulletin) -> str:
    """Who met, and who was put to the vote; then who of them did not speak."""
    shared, words, several = bulletin.round, bulletin.round.words, bulletin.meetings > 1
    held = f"各代表小组召开{shared.meeting_name}" if bulletin.by_groups else met(shared, bulletin.title)
    held += f"{bulletin.meetings}场" * several
    if are_things(shared):
        done = voting_on(shared, bulletin.rated_count)
    else:
        done = f"{bulletin.deputy_count}{words.measure}{shared.deputies}{words.speak}"
        done += of_whom_rated(shared, bulletin.deputy_count, bulletin.unrated) if bulletin.unrated else "并接受评议"
    written, silent = (in_a_row(row.name for row in rows) for rows in (bulletin.written, bulletin.silent))
    unrated = f"，按实施方案不参加{words.vote}" if bulletin.unrated else ""
    return "".join(
        (
            f"{bulletin.held}，" if bulletin.held else "",
            f"{held}，{done}。",
            f"书面{words.oral}的有：{written}{unrated}。" if written else "",
            f"未在会上{words.oral}、参加了{words.vote}的有：{silent}。" if silent else "",
            shared.counted_halls,
            f"{shared.counted_voters.called}到会{bulletin.present}{'人次' if several else '人'}，",
            ballots(words, bulletin.count),
        )
    )
