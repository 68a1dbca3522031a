"""What people are told before a meeting: in its notice and in their invitation."""

from typing import TYPE_CHECKING

from documents.statements.parts import in_a_row
from documents.statements.proceedings import of_whom_rated
from documents.vocabulary import MATTER

if TYPE_CHECKING:
    from documents.facts import Invitation, MeetingNotice, Round


def counted(shared: Round, count: int) -> str:
    """3名市人大代表."""
    return f"{count}{shared.words.measure}{shared.deputies}"


def so_many(voters: str, due: int) -> str:
    """选民代表30人; without the number if nobody has given it."""
    return f"{voters}{due}人" if due else voters


def business(notice: MeetingNotice) -> str:
    """What the meeting is for, as a clause. A project does not speak."""
    shared, words = notice.round, notice.round.words
    subjects = counted(shared, notice.deputy_count)
    if shared.subjects == MATTER:
        return f"对{counted(shared, notice.deputy_count - notice.unrated)}进行{words.vote}"
    if notice.unrated:
        return f"由{subjects}{words.speak}{of_whom_rated(shared, notice.deputy_count, notice.unrated)}"
    if notice.written:
        return f"由{subjects}{words.speak}并接受{words.vote}"
    return f"听取{subjects}{words.speak}并进行{words.vote}"


def listed(notice: MeetingNotice) -> str:
    """Who or what is on the agenda."""
    shared, words = notice.round, notice.round.words
    names, written = (in_a_row(row.name for row in rows) for rows in (notice.reporting, notice.written))
    of_it = "的情况" if shared.subjects == MATTER else ""
    return f"{words.subject}：{names}。" + (f"其中，{written}{of_it}以书面形式{words.oral}。" if written else "")


def attendance(notice: MeetingNotice) -> str:
    """What is asked of those who vote."""
    shared, vote = notice.round, notice.round.words.vote
    voters = (shared.voters if shared.is_part else shared.all_voters).called
    if shared.voters.hold_office:
        return f"请各位{voters}妥善安排工作，准时参会；因故不能参会的，请提前告知{shared.work_office}。"
    if shared.by_voters and notice.has_groups:
        return f"请代表小组逐一通知{voters}本人参会；{voters}因故不能参会的，请及时告知代表小组，不得由他人代为{vote}。"
    return f"{voters}因故不能参会的，请及时告知{shared.work_office}，不得由他人代为{vote}。"


def phones(notice: MeetingNotice) -> str:
    words = notice.round.words
    if notice.paper_too:
        return f"本次{words.vote}可用手机扫码投票，也可填写纸质{words.ballot}。"
    return f"本次{words.vote}使用手机扫码投票，请参加{words.vote}人员携带智能手机。"


def speaking(notice: MeetingNotice) -> str:
    """What is asked of those who report."""
    shared, words = notice.round, notice.round.words
    who = "述职代表" if shared.about_deputies else f"{words.oral}人"
    who = f"口头{words.oral}的{'代表' if shared.about_deputies else '人员'}" if notice.written else who
    order = "" if notice.lone else f"，按通知的顺序{words.oral}"
    limit = f"，{words.oral if notice.lone else words.each}不超过{shared.minutes}分钟" if shared.minutes else ""
    return f"请{who}携带{words.report}{order}{limit}{'，并认真回答提问' * notice.has_questions}。"


def invited_to(invitation: Invitation) -> str:
    """Voters who hold office get a notice, so their meeting's invitations go to its guests."""
    shared, words = invitation.round, invitation.round.words
    subjects = counted(shared, invitation.deputy_count)
    if shared.subjects == MATTER:
        held = f"对{counted(shared, invitation.deputy_count - invitation.unrated)}进行{words.vote}。"
    else:
        to_voters = shared.by_voters and shared.about_deputies
        held = f"{subjects}向选民{words.speak}" if to_voters else f"由{subjects}{words.speak}"
        held += f"{of_whom_rated(shared, invitation.deputy_count, invitation.unrated)}。"
    if shared.voters.hold_office:
        return f"{held}诚邀您列席会议。"
    part = f"听取{words.oral}，提出意见建议，并进行无记名{words.secret_vote}"
    return f"{held}诚邀您作为{shared.voters_called}参加会议，{part}。"
