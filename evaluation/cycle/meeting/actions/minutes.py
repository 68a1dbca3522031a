"""What was asked and said, as the minute-taker types it."""

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.errors import EmptyRemark
from evaluation.cycle.meeting.models import AgendaItem, Remark
from evaluation.cycle.meeting.states import RemarkKind
from evaluation.cycle.meeting.transitions import ADD_REMARK, CHANGE_REMARK


@action(ADD_REMARK)
def add_remark(
    *,
    agenda_item: AgendaItem,
    kind: RemarkKind,
    text: str,
    raised_by: str = "",
    answer: str = "",
    is_problem: bool = False,
    by: Membership,
) -> Logged[Remark]:
    """Write down a question, a comment or a remark of the leadership about one deputy. Raises EmptyRemark."""
    if not text.strip():
        raise EmptyRemark
    remark = Remark.objects.create(
        agenda_item=agenda_item,
        kind=kind,
        text=text.strip(),
        raised_by=raised_by.strip(),
        answer=answer.strip(),
        is_problem=is_problem,
        by=by,
    )
    return Logged(remark, about=remark)


@action(CHANGE_REMARK)
def change_remark(
    *,
    remark: Remark,
    text: str,
    answer: str = "",
    is_problem: bool = False,
    raised_by: str | None = None,
    kind: str = "",
    by: Membership,
) -> Logged[Remark]:
    """Correct a line of the minutes, or mark it as a problem. Raises EmptyRemark."""
    if not text.strip():
        raise EmptyRemark
    remark.text, remark.answer, remark.is_problem = text.strip(), answer.strip(), is_problem
    remark.raised_by = remark.raised_by if raised_by is None else raised_by.strip()
    remark.kind = kind or remark.kind
    remark.save(update_fields=["text", "answer", "is_problem", "raised_by", "kind"])
    return Logged(remark)
