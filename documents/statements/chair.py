"""The chair's words, step by step: the same on the run sheet and in the printed script. A newline parts paragraphs."""

from typing import TYPE_CHECKING, Literal, assert_never

from documents.statements.ballot import how_marked, left_blank, on_the_ballot
from documents.statements.count import BLANK
from documents.statements.own_lines import fill
from documents.statements.parts import in_a_row
from documents.statements.proceedings import (
    are_things,
    attendance,
    did_not_report,
    discussing,
    hall_words,
    hearing_of,
    in_writing,
    of_whom_rated,
    subjects_of,
    voting_on,
)
from documents.statements.result import will_be_told
from documents.statements.run_offs import run_off_name
from documents.statements.speeches import ADDRESSES

if TYPE_CHECKING:
    from documents.facts import DeputyRow, HostScript, Round
    from documents.facts.words import Words

StepKind = Literal[
    "sign_in",
    "quorum",
    "scrutineers",
    "box",
    "report",
    "questions",
    "slips",
    "open_vote",
    "close_vote",
    "count",
    "certify",
    "announce",
    "private",
    "leadership",
    "close",
    "investigation",
    "pledge",
]
Voting = Literal["paper", "phone", "both", "undecided"]
# an office words these about deputies
ABOUT_SUBJECTS = frozenset({"report", "questions", "slips", "announce", "private", "close"})


def words_at(step: StepKind, script: HostScript, speaker: DeputyRow | None = None) -> str:
    """The office's own line where it fits, else the usual one. A blank stands for what is not known yet."""
    if script.continues and step in (within := _within_meeting(script)):
        return within[step]
    said = _own_line(step, script, speaker) or _usual(step, script, speaker)
    if step != "slips":
        return said
    dropped = f"票上{in_a_row(script.dropped)}一栏不形成{script.round.words.vote}结果。" if script.dropped else ""
    return said + script.own_line + dropped


def _within_meeting(script: HostScript) -> dict[StepKind, str]:
    """A run-off neither opens nor closes the meeting, and its officers were adopted before."""
    names, called = in_a_row(row.name for row in script.rated), script.round.voters.called
    officers = "监票人" if script.voting == "phone" else "监票人、计票人"
    run_off = run_off_name(script.run_off_number)
    return {
        "sign_in": "",
        "quorum": f"{names}并列，现在进行{run_off}，从中选出{script.run_off_seats}{script.round.words.measure}，"
        f"以得票多者在前。{attendance(called, script.due, script.present or BLANK)}。",
        "scrutineers": f"{officers}不变，请就位。",
        "close": "",
    }


def _own_line(step: StepKind, script: HostScript, speaker: DeputyRow | None) -> str:
    """Nothing where it would say what does not happen."""
    shared = script.round
    is_unusual = {
        "sign_in": script.is_item,
        "quorum": script.is_item,
        "report": speaker not in script.speaking or shared.rates_again,
        "slips": shared.other_ballot,
        "private": shared.is_part,
        "close": script.votes_only or script.silent or script.rated != script.reporting,
    }
    if is_unusual.get(step) or (step in ABOUT_SUBJECTS and not shared.about_deputies):
        return ""
    places = {
        "title": script.title,
        "due": script.due,
        "present": script.present or BLANK,
        "names": "、".join(filter(None, (script.chief, script.scrutineers, script.tellers))) or BLANK,
        "name": "、".join(row.name for row in ([speaker] if speaker else script.reporting)),
        "minutes": shared.minutes or "",
        "cast": BLANK if script.cast is None else script.cast,
        "count": len(script.reporting),
    }
    return fill(dict(script.own_lines).get(step, ""), places)


def _usual(step: StepKind, script: HostScript, speaker: DeputyRow | None) -> str:  # noqa: C901, PLR0911, PLR0912 - a case for each step
    shared, vote = script.round, script.round.words.vote
    match step:
        case "sign_in":
            return "请各位代表签到后入座。" if script.is_item else before_the_meeting(script.title)
        case "quorum":
            return _opening(script)
        case "scrutineers":
            return _officers(script)
        case "box":
            if script.voting == "phone":
                return f"本次{vote}用手机投票。"
            return "请监票人当众打开票箱检查。（稍停）经检查，票箱内没有任何物品。请监票人封箱。"
        case "investigation":
            return "下面，请调查组报告调查情况。"
        case "report":
            return _call(script, speaker) if speaker else ""
        case "questions":
            return _questions(shared)
        case "slips":
            return _handing_out(script)
        case "open_vote":
            return _opening_of_vote(script)
        case "close_vote":
            return "还有没投票的吗？（稍停）都投完了，投票结束。"
        case "count":
            if script.voting == "phone":
                return "请监票人开启电子票箱计票。"
            return "请监票人开箱清点票数，计票人在监票人监督下计票。"
        case "certify":
            return "计票完毕，请监票人核对并确认计票结果。"
        case "announce":
            return f"下面宣布{vote}结果。"
        case "private":
            return will_be_told(shared)
        case "pledge":
            return f"下面，请{shared.words.party}作表态发言。"
        case "leadership" if script.host_comments:
            return "下面，我讲几点意见。"
        case "leadership":
            return f"下面，请{f'{script.leader}同志' if script.leader else '领导'}{script.leaders_turn}。"
        case "close":
            return _closing(script)
        case _:
            assert_never(step)


def before_the_meeting(title: str) -> str:
    return f"请各位到签到处签到后入座，{title}即将开始。"


def too_few(script: HostScript) -> str:
    called_off = "暂不进行票决" if script.is_item else "今天的会议不能举行，改期召开"
    return f"（实到不足{script.quorum}人的，改读）到会人数不足规定人数，{called_off}，时间另行通知。"


def void_round(words: Words) -> str:
    return f"本轮{words.vote}无效，现在重新进行{words.vote}。"


def closing_without_result(shared: Round) -> str:
    if shared.at_session and shared.decides:
        return "本次票决没有形成结果。票决结束。"
    return f"今天的会议没有形成{shared.words.vote}结果。现在散会。"


def _opening(script: HostScript) -> str:
    shared, words = script.round, hall_words(script.round)
    others = "、各位代表、同志们" if shared.by_voters else "，各位代表，同志们" if shared.by_committee else ""
    enough = f"，达到规定的{script.quorum}人{'，可以开会' * (not script.is_item)}" if script.quorum else ""
    begins = "现在进行票决" if script.is_item else "现在开会"
    occasion = "这项议程是" if script.is_item else f"今天我们召开{script.title}，"
    has_questions = "questions" in script.sequence or not script.sequence
    order = "程序如下" if script.is_item else "会议有以下几项内容"
    parts = [
        "通过监票人、计票人名单",
        *([ADDRESSES["investigation"]] if "investigation" in script.speeches else []),
        *([] if script.votes_only else [words.hearing]),
        *([f"{discussing(shared)}和提问"] if has_questions and not script.votes_only else []),
        words.secret_vote + "并宣布结果" * shared.announced,
        *([ADDRESSES["pledge"]] if "pledge" in script.speeches else []),
        *([f"领导{script.leaders_turn}"] if shared.leader_remarks and not script.votes_only else []),
    ]
    agenda = "；".join(f"{number}是{part}" for number, part in zip("一二三四五六七", parts, strict=False))
    lines = (
        f"{shared.voters.greeting.removeprefix('主任、' * script.head_chairs)}{others}：",
        f"本次会议{attendance(shared.voters.called, script.due, script.present or BLANK)}{enough}。{begins}。",
        f"{occasion}{_purpose(script)}。",
        f"列席今天会议的还有{script.guests}，对大家的到来表示欢迎。列席人员不参加{words.vote}。"
        if script.guests
        else "",
        f"{order}：{agenda}。请大家把手机调到静音，保持会场安静。",
    )
    return "\n".join(filter(None, lines))


def _purpose(script: HostScript) -> str:
    shared, words, count = script.round, hall_words(script.round), len(script.reporting)
    if script.votes_only or shared.decides or (are_things(shared) and script.written):
        return voting_on(shared, script.rated_count)
    some_rated = of_whom_rated(shared, count, count - script.rated_count)
    if shared.by_voters and shared.about_deputies:
        return f"请{count}名{shared.deputies}向选民述职，由大家当面评议{some_rated or '和测评'}"
    if script.written:
        return f"由{count}{words.measure}{shared.deputies}{words.speak}，并接受评议{some_rated or '和民主测评'}"
    return f"{hearing_of(shared, count, [row.name for row in script.reporting])}，并进行评议和民主测评"


def _officers(script: HostScript) -> str:
    shared, name = script.round, BLANK * 2
    barred = f"{shared.words.party}{'及其近亲属' if subjects_of(shared) in ('deputy', 'official') else '的人员'}"
    if script.scrutineers or script.chief:
        posts = {"总监票人": script.chief, "监票人": script.scrutineers, "计票人": script.tellers}
    else:
        posts = {"总监票人": name, "监票人": name, "计票人": f"{name}、{name}" * (script.voting != "phone")}
    proposed = "，".join(f"{names}担任{post}" for post, names in posts.items() if names)
    officers = "监票人、计票人" if posts["计票人"] else "监票人"
    return (
        f"下面，通过{officers}名单。{barred}不担任监票、计票工作。\n提议由{proposed}。\n"
        f"同意的请举手。（稍停）请放下。不同意的请举手。（稍停）弃权的请举手。（稍停）通过。请{officers}就位。"
    )


def _as_spoken(speaker: DeputyRow, shared: Round) -> str:
    """Nobody can read out brackets: where a namesake is marked by the post, that comes first."""
    name = speaker.name.removesuffix(f"（{speaker.post}）")
    return speaker.post + name if name != speaker.name and shared.about_deputies else speaker.name


def _call(script: HostScript, speaker: DeputyRow) -> str:
    shared, words = script.round, hall_words(script.round)
    named = _as_spoken(speaker, shared) + words.title
    if speaker in script.written:
        return f"{in_writing(shared, named)}{f'，不参加本次{words.vote}' * script.written_unrated}。"
    if speaker in script.silent:
        return did_not_report(shared, named)
    limit = f"，时间不超过{shared.minutes}分钟" if shared.minutes else ""
    match kind := subjects_of(shared):
        case "deputy" | "department" | "official":
            return f"请{named}{words.speak}{limit}。"
        case "matter":
            return f"请{speaker.post}汇报{named}{'整改' if shared.rates_again else '有关'}情况{limit}。"
        case "decision":
            return f"请{speaker.post}介绍{named}有关情况{limit}。"
        case _:
            assert_never(kind)


def _questions(shared: Round) -> str:
    words = shared.words
    named = words.subject
    if shared.decides:
        asked = f"审议{named}"
    elif shared.by_voters:
        asked = f"对{named}发表意见，做得好的可以肯定，做得不够的请直说"
    else:
        asked = f"围绕{named}的{words.duty}情况进行评议"
    return f"下面请{shared.voters.addressed}{asked}，也可以提问，请{words.party}简要回答。请工作人员做好记录。"


def _rules_read(script: HostScript) -> str:
    """Before projects are voted on. A session adopts the rules itself."""
    if not script.round.decides or script.votes_only:
        return ""
    adopted = "同意这个办法的请举手。（稍停）请放下。不同意的请举手。（稍停）弃权的请举手。（稍停）通过。"
    return f"投票之前，请工作人员宣读票决办法。（宣读完毕）{adopted * script.round.at_session}\n"


def _handing_out(script: HostScript) -> str:
    shared, words = script.round, script.round.words
    match script.voting:
        case "paper" | "undecided":
            taking = f"请工作人员发放{words.ballot}，参加{words.vote}的每人一张"
        case "phone":
            taking = "请各位签名后每人抽取一个投票码，不要互换"
        case "both":
            taking = f"请各位签名后领票，每人只领一种：用手机的抽取一个投票码，其他人领取一张纸质{words.ballot}"
        case _:
            assert_never(script.voting)
    on_paper = script.voting != "phone"
    listed = f"{words.ballot}上列有{len(script.rated)}{words.measure}{words.subject}"
    asked = "" if shared.other_ballot and not shared.decides else f"，{on_the_ballot(shared)}"
    unmarked = "票上不要写姓名、不要做记号，也不要互相商量" if on_paper else "任何人都无法得知谁投了什么票"
    helped = "" if shared.voters.hold_office else "确有困难的，可以请自己信任的人按本人意愿代为填写。"
    return (
        f"{_rules_read(script)}下面进行无记名{words.secret_vote}。{taking}。没有领到的、多领的，请举手。（稍停）剩余的请监票人清点保管，开箱计票前当众剪角作废。\n"
        f"{listed}{asked}。{''.join(how_marked(shared, on_paper=on_paper))}{left_blank(shared)}\n"
        f"{words.vote}不记名，{unmarked}。{helped}"
    )


def _opening_of_vote(script: HostScript) -> str:
    zero = f"电子票箱票数为零{'，试投的票已全部作废' * script.tried}，请监票人核对零票证明并签字。"
    scan = "请用手机扫描手中的投票码，按提示填写，核对后提交。每个投票码只能用一次，投出后不能更改。"
    box = "请填好后投入票箱，监票人先投，其他同志依次投票。"
    match script.voting:
        case "paper":
            return f"现在开始投票。{box}"
        case "phone":
            return f"{zero}现在开始投票。{scan}"
        case "both":
            return f"{zero}现在开始投票。\n领到投票码的，{scan}\n领到纸质票的，{box}"
        case "undecided":
            return "现在开始投票。请按票上的说明填写、投票。"
        case _:
            assert_never(script.voting)


def _closing(script: HostScript) -> str:
    shared, party = script.round, script.round.words.party
    if script.is_item:
        return "票决确定的项目，请有关方面认真组织实施。" * (not script.votes_only) + "票决结束。"
    if script.votes_only:
        return "会议各项议程进行完毕。现在散会。"
    done, measures = (
        "同志们，今天的会议完成了各项议程。",
        "对提出的问题，请按要求制定整改方案，按期报告整改情况。" * shared.rectifies,
    )
    hope = f"希望{party}珍惜{shared.voters.called}的评议意见，发扬成绩，改进不足，更好地依法履行"
    match kind := subjects_of(shared):
        case "deputy" if shared.by_voters:
            return (
                f"{done}希望述职代表认真对待选民的意见，"
                f"{'对提出的问题尽快拿出整改措施，' * shared.rectifies}密切联系选民，更好地依法履行代表职务。现在散会。"
            )
        case "deputy":
            return f"{done}{hope}代表职务。{measures}现在散会。"
        case "department" | "official" | "matter":
            return f"{done}{hope}职责。{measures}现在散会。"
        case "decision":
            return f"{done}票决确定的项目，请有关方面认真组织实施。现在散会。"
        case _:
            assert_never(kind)
