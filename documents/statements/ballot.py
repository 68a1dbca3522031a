"""What is on the ballot, and how it is marked."""

from dataclasses import dataclass
from typing import TYPE_CHECKING, Literal, assert_never

from documents.statements.count import BLANK

if TYPE_CHECKING:
    from documents.facts import Round

BallotKind = Literal["grade", "criteria", "score", "for_against", "choose"]


@dataclass(frozen=True, slots=True)
class BallotForm:
    """`criteria`: name and highest score of each, 0 where it gets a grade. `seats`: how many are chosen."""

    kind: BallotKind = "grade"
    criteria: tuple[tuple[str, int], ...] = ()
    seats: int = 0
    scored: bool = False
    ranked: bool = False
    decided: bool = False  # a grade, a seat or a majority follows
    weighted: bool = False  # only the groups' weighted score is a result


ONE_GRADE = BallotForm()
_ANONYMOUS = "本票不记名，请勿署名或作其他记号。"
NOTE_ON_RUN_OFF_BALLOT = (
    f"本票仅在因并列再次投票时使用，名称和应选数由工作人员在发票前统一填写。本次应选{BLANK}项。"
    f"赞成的请打“√”，其余留空；所选多于应选数的，整张票无效。{_ANONYMOUS}"
)


def on_the_ballot(shared: Round) -> str:
    """What voters are asked, as a clause."""
    form, grades = shared.ballot_form, f"分{shared.grades_text}{shared.grade_count}个等次"
    criteria = "、".join(f"{name}（满分{most}分）" if most else name for name, most in form.criteria)
    match form.kind:
        case "grade":
            return grades
        case "criteria":
            return f"对{criteria}逐项评定，{grades}"
        case "score":
            return f"对{criteria}打分"
        case "for_against":
            return "逐一表示赞成或反对"
        case "choose":
            words = shared.words  # 选出2名代表 would be an election of deputies
            chosen = f"选出{form.seats}{words.measure}"
            return chosen + words.noun if shared.decides else f"从{words.subject}中{chosen}"
        case _:
            assert_never(form.kind)


def who_votes(shared: Round) -> str:
    return f"{shared.words.vote}由{shared.all_voters.name}以无记名方式进行，{on_the_ballot(shared)}。"


def how_marked(shared: Round, *, on_paper: bool = True) -> tuple[str, str]:
    """What to mark, and what becomes of a blank or a wrong mark. Nobody can tick twice on a phone."""
    if shared.other_ballot:
        return shared.marking, ""
    words = shared.words
    tick = "，在相应空格内打“√”" if on_paper else ""
    blank = "一个等次都不选的，" + (f"视为对{words.it}弃权" if shared.blank_abstains else "该行无效")
    twice = f"；对同一{words.measure}{words.noun}选两个及以上等次的，{'整张票' if shared.void_ballot else '该行'}无效"
    return f"对每{words.measure}{words.noun}只选一个等次{tick}。", f"{blank}{twice if on_paper else ''}。"


def left_blank(shared: Round) -> str:
    """Where projects are chosen, an unmarked row is no abstention: only an unmarked ballot is."""
    if not shared.decides or shared.ballot_form.kind != "choose":
        return ""
    return f"一项都不选的，视为{'弃权' if shared.blank_abstains else '无效'}。"


def boxes_checked(*, by_phone: bool, on_paper: bool) -> str:
    """What the scrutineers look at before the vote. A vote by phone alone has no box to open."""
    return "实物票箱和电子票箱" if by_phone and on_paper else "电子票箱" if by_phone else "票箱"


def what_was_printed(ballot: str, *, by_phone: bool, on_paper: bool) -> str:
    """`ballot`: the word for a paper one."""
    return f"投票码和纸质{ballot}" if by_phone and on_paper else "投票码" if by_phone else ballot


def note_on_ballot(shared: Round, own_line: str) -> str:
    """填写说明. Under one plain grade there is room to number it."""
    if shared.other_ballot:
        return "".join((*how_marked(shared), _ANONYMOUS, own_line))
    voters = (
        f"到会{shared.voters.name}填写，填写有困难的可请信任的人代写" if shared.by_voters else f"{shared.audience}填写"
    )
    notes = filter(None, (*how_marked(shared), _ANONYMOUS, f"本票由{voters}。", own_line))
    return "".join(f"{number}.{note}" for number, note in enumerate(notes, start=1))
