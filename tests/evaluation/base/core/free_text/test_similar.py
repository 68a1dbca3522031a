import pytest

from evaluation.base.core.free_text.similar import Likeness, likeness
from evaluation.base.core.free_text.submissions import looks_like_spam


@pytest.mark.parametrize(
    ("one", "other", "alike"),
    [
        ("村口路灯坏了没人修", "村口的路灯坏了一直没人修", True),
        ("村口路灯坏了没人修", "希望代表多到村里走走", False),
        ("好", "好", True),
        ("", "", True),
        ("多来走访", "多来走访！！", True),
    ],
)
def test_likeness(one: str, other: str, alike: bool) -> None:  # noqa: FBT001 - a parameter of the table
    assert (likeness(one, other) >= 0.5) is alike
    assert likeness(one, other) == likeness(other, one)


def test_the_likest_of_many_is_found_as_by_comparing_each() -> None:
    texts = ["修复柳湾村路灯", "增加校车班次", "修复河湾村路灯", "修复河湾村路灯", "保护古树"]
    wanted = sorted(((likeness("修复河湾路灯", text), -number) for number, text in enumerate(texts)), reverse=True)
    assert Likeness(texts).best_matches("修复河湾路灯", 3) == [(like, -number) for like, number in wanted[:3]]
    assert Likeness(texts).best_matches("养老") == []


@pytest.mark.parametrize(
    ("text", "why"),
    [("看 https://x", "address"), ("啊啊啊啊啊啊啊啊啊啊啊", "repetition"), ("！！？", "no words"), ("路灯坏了", "")],
)
def test_spam(text: str, why: str) -> None:
    assert looks_like_spam(text) == why
