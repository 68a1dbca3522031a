"""One line of an organiser, as organisers write it."""

import pytest

from evaluation.work.duty.attendance.text import ABSENT, PARTLY, PRESENT, Mark, read_line

NAMES = ["唐小溪", "苏映荷", "温向阳", "阿依古丽·买买提"]
AWAY, LEAVE, LATE, SPOKE = Mark(ABSENT), Mark(ABSENT, excused=True), Mark(PARTLY), Mark(spoke=True)


@pytest.mark.parametrize(
    ("line", "marks"),
    [
        ("全部到会", {}),
        ("除唐小溪请假、苏映荷缺席外全部到会；温向阳发言", {"唐小溪": LEAVE, "苏映荷": AWAY, "温向阳": SPOKE}),
        ("请假：唐小溪、苏映荷。缺席：温向阳", {"唐小溪": LEAVE, "苏映荷": LEAVE, "温向阳": AWAY}),
        ("请假唐小溪，缺席苏映荷", {"唐小溪": LEAVE, "苏映荷": AWAY}),
        ("唐小溪、阿依古丽·买买提因公出差请假，其余人员均到会。", {"唐小溪": LEAVE, "阿依古丽·买买提": LEAVE}),
        ("唐小溪迟到并发言", {"唐小溪": Mark(PARTLY, spoke=True)}),
        ("苏映荷未请假，没来", {"苏映荷": Mark(ABSENT, excused=False)}),
        ("All present but 唐小溪 on leave; 苏映荷 was late", {"唐小溪": LEAVE, "苏映荷": LATE}),
    ],
)
def test_a_line_is_understood(line: str, marks: dict[str, Mark]) -> None:
    said = read_line(line, NAMES)
    assert (said.marks, said.rest, said.unknown) == (marks, PRESENT, [])


@pytest.mark.parametrize(
    ("line", "unknown"),
    [
        ("唐小溪、王五请假", ["王五"]),
        ("唐小溪", ["唐小溪"]),  # there, or not?
        ("因病请假的有赵六同志", ["赵六"]),
    ],
)
def test_what_is_not_understood_is_named(line: str, unknown: list[str]) -> None:
    assert read_line(line, NAMES).unknown == unknown


def test_the_rest_may_have_stayed_away() -> None:
    assert read_line("唐小溪到会，其他人缺席", NAMES).rest == ABSENT
