"""Helpers for returns that come in several parts."""

from evaluation.outcomes.figures.returns.contents import NamedResult

JOIN, KEEP, REPLACE = "两份合并", "保留原来的", "以这一份替换"


def votes(good):
    return ("满意", good), ("基本满意", 1), ("不满意", 0)


def named(name, level="district", counts=()):
    return NamedResult("青禾镇人大", name, level, votes=counts)


def choices_of(preview):
    (question,) = preview.context["page"].questions
    return question.key, [answer for answer, _label in question.choices]
