"""How many deputies of each of the roster's categories a scheme asks for: 公务员2人、企业负责人4人."""

import re
from collections import Counter
from collections.abc import Iterable, Mapping

from evaluation.base.roster.models import Mandate
from evaluation.cycle.plan.recognition.quantities import NUMBER, number


def quotas_in(text: str, categories: Iterable[str]) -> dict[str, int]:
    """Return the number that the text gives right after each category, where it gives one."""
    quotas = {}
    for category in filter(None, categories):
        stated = re.search(rf"(?:(?<!\w)|其中){re.escape(category)}(?:代表)?({NUMBER})[人名位]", text)
        if stated:
            quotas[category] = number(stated[1])
    return quotas


def within_quotas(mandates: Iterable[Mandate], quotas: Mapping[str, int]) -> list[Mandate]:
    """Return the first of these deputies in each category, as many as its quota."""
    taken: Counter[str] = Counter()
    chosen = []
    for mandate in mandates:
        category = mandate.deputy.category
        if taken[category] < quotas.get(category, 0):
            taken[category] += 1
            chosen.append(mandate)
    return chosen
