"""The text of a questionnaire, in the form from which each survey tool makes its questions. Pure."""

from collections.abc import Sequence
from typing import NamedTuple

from evaluation.cycle.opinion.sheets.columns import NO_DEPUTY, NO_SUBJECT


class Tool(NamedTuple):
    """A survey tool, with its marks for a question that takes a long answer and for one that takes a short one."""

    name: str
    long_answer: str
    short_answer: str


TOOLS = (Tool("问卷星", "[填空题]", "[填空题]"), Tool("腾讯问卷", "[多行文本题]", "[单行文本题][选答]"))


def questionnaire(tool: Tool, title: str, names: Sequence[str], *, about_deputies: bool) -> str:
    """Return the text to paste into the tool. An empty line ends a question."""
    whom, nobody = ("哪位代表", NO_DEPUTY) if about_deputies else ("哪个评议对象", NO_SUBJECT)
    blocks = (
        title,
        "\n".join([f"1.您要对{whom}提意见？[多选题]", *names, nobody]),
        f"2.您的意见或建议（请不要写您的姓名和电话）{tool.long_answer}",
        f"3.您所在的村（社区）{tool.short_answer}",
    )
    return "\n\n".join(blocks)
