"""What is on the ballot, and how it is marked."""

from dataclasses import dataclass
from typing import TYPE_CHECKING, Literal, assert_never

if TYPE_CHECKING:
    from documents.facts import Round

BallotKind = Literal["grade", "criteria", "score", "for_against", "choose"]


@dataclass(frozen=True, slots=True)
class BallotForm:
    """`criteria`: name and highest score of each, 0 where it gets a grade. `seats`: how many are chosen."""

    kind: BallotKind = "grade"
    criteria: tuple[tuple[str, int], ...] = ()
    seats: int = 0


ONE_GRADE = BallotForm()


def on_the_ballot(shared: "Round") -> str:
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
            return f"从中选出{form.seats}项"
        case _:
            assert_never(form.kind)
