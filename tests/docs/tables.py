"""Tables and charts of the documentation, written from the code; `test_tables.py` keeps the pages equal to them."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from importlib import import_module
from pathlib import Path
from typing import Any, cast

from django.db.models import Model

from documents.bundle import Folder
from evaluation.base.core.transitions import Transition
from evaluation.base.roster.states import ROLE_SENTENCES, Role
from evaluation.base.table_reader.headers import TAKEN_OVER, WORDS
from evaluation.cycle.opinion.sheets import columns as sheet
from evaluation.cycle.plan.parameters import PARAMETERS
from evaluation.cycle.plan.schemes.shipped import Preset, presets
from evaluation.cycle.plan.stages import known_stages, stage_title
from evaluation.cycle.plan.states import Source
from evaluation.cycle.plan.wording import words_for
from voting.models import Poll
from voting.states import CHART

ROOT = Path(__file__).parents[2]
A_YEAR = 2000  # the days are the same in each
Words = tuple[str, str]  # in English, in Chinese
ROSTERS: dict[str, Words] = {
    "deputies": ("deputies", "代表"),
    "voters": ("voter representatives", "选民代表"),
    "attendance": ("expected attendees", "应到会人员"),
}


def table(heads: Iterable[str], rows: Iterable[Iterable[object]]) -> str:
    titles = list(heads)
    lines = [titles, ["---"] * len(titles), *([str(cell) for cell in row] for row in rows)]
    return "\n".join(f"| {' | '.join(line)} |" for line in lines)


def roster_columns(language: int) -> str:
    heads = (("column", "在表中的列名"), ("used for", "用于"))
    rows = (
        ("、".join(words), ("；" if language else "; ").join(ROSTERS[kind][language] for kind in used))
        for name, words in WORDS.items()
        if (used := [kind for kind, fields in TAKEN_OVER.items() if name in fields and name != "number"])
    )
    return table((head[language] for head in heads), rows)


def opinion_columns(language: int) -> str:
    meanings: dict[str, Words] = {
        "name": ("deputy", "所评代表"),
        "channel": ("channel", "征求方式"),
        "day": ("date", "日期"),
        "text": ("opinion", "意见原话"),
        "place": ("place", "地点"),
        "topic": ("topic", "主题"),
        "is_problem": ("是 if it raises a problem", "反映问题的填“是”"),
    }
    rows = (("、".join(column.words), meanings[column.field][language]) for column in sheet.OPINIONS.columns)
    return table((("column", "列名")[language], ("meaning", "含义")[language]), rows)


def bundle_folders(_language: int) -> str:
    return "\n".join(f"- `{folder.value}/`" for folder in Folder)


def plan_rules(language: int) -> str:
    """The rules in which the schemes differ, then those that they share. What publishing freezes is bold."""
    schemes = list(presets().values())
    rule, shared = (("rule", "in both schemes"), ("规则", "两种类型相同"))[language]
    rows = [
        [f"**{parameter.label}**" if parameter.frozen else parameter.label]
        + [_rule(scheme, key, language) for scheme in schemes]
        for key, parameter in PARAMETERS.items()
    ]
    heads = [rule, *((scheme.name_en, scheme.name)[language] for scheme in schemes)]
    differing = table(heads, (row for row in rows if len(set(row[1:])) > 1))
    return f"{differing}\n\n{table((rule, shared), (row[:2] for row in rows if len(set(row[1:])) == 1))}"


def _rule(scheme: Preset, key: str, language: int) -> str:
    entry = scheme.parameters[key]
    words = words_for(key, entry["value"])
    basis = entry["basis"] if entry["source"] == Source.SCHEME else ""
    return f"{words}{(' ({})', '（{}）')[language].format(basis) if basis else ''}"


def plan_days(language: int) -> str:
    schemes = list(presets().values())
    heads = [("stage", "环节")[language], *((scheme.name_en, scheme.name)[language] for scheme in schemes)]
    stages = [stage for stage in known_stages() if any(stage in scheme.schedule for scheme in schemes)]
    return table(
        heads, ([stage_title(stage), *(_days(scheme, stage, language) for scheme in schemes)] for stage in stages)
    )


def _days(scheme: Preset, stage: str, language: int) -> str:
    if (days := scheme.schedule.get(stage)) is None:
        return "–"
    first, last = (f"{day:%-d %b}" if language == 0 else f"{day.month}月{day.day}日" for day in days.in_year(A_YEAR))
    return f"{first} – {last} ({days.basis})" if language == 0 else f"{first}至{last}（{days.basis}）"


def roles(language: int) -> str:
    heads = (("role", "身份"), ("what it does", "做什么"))
    rows = ((f"**{role.label}**", ROLE_SENTENCES[role]) for role in Role if role != Role.SYSTEM)
    return table((head[language] for head in heads), rows)


def state_charts(_language: int) -> str:
    """A Mermaid chart for each model whose state an action moves on."""
    charts = [_chart(model, arrows) for model, arrows in _moves()]
    return "\n\n".join([*charts, _chart(Poll, ((name, rule.within, rule.leads_to) for name, rule in CHART.items()))])


Arrow = tuple[str, Iterable[str], str | None]


def _moves() -> Iterator[tuple[type[Model], list[Arrow]]]:
    found: dict[type[Model], list[Arrow]] = {}
    for path in sorted((ROOT / "evaluation").glob("*/*/transitions.py"), key=lambda path: path.parent.name):
        for item in vars(import_module(f"evaluation.{path.parents[1].name}.{path.parent.name}.transitions")).values():
            if isinstance(item, Transition) and item.to is not None:
                model = item.rows().model
                states: Iterable[str] = item.within or [value for value, _label in _state_of(model).choices or ()]
                states = [state for state in states if state not in item.keeps]
                found.setdefault(model, []).append((item.name.split(".")[1], states, item.to))
    yield from found.items()


def _state_of(model: type[Model]) -> Any:
    return cast("Any", model)._meta.get_field("state")


def _chart(model: type[Model], arrows: Iterable[Arrow]) -> str:
    state = _state_of(model)
    order: Sequence[str] = [value for value, _label in state.choices]
    lines = [
        f"    {begins} --> {leads_to}: {name}"
        for name, within, leads_to in arrows
        for begins in sorted(map(str, within), key=order.index)
        if leads_to is not None and begins != leads_to
    ]
    title = str(model.__name__)
    return "\n".join(
        [f"## {title}", "", "```mermaid", "stateDiagram-v2", f"    [*] --> {state.default}", *lines, "```"]
    )


TABLES: dict[str, Callable[[int], str]] = {
    "roster-columns": roster_columns,
    "opinion-columns": opinion_columns,
    "bundle-folders": bundle_folders,
    "plan-rules": plan_rules,
    "plan-days": plan_days,
    "roles": roles,
    "state-charts": state_charts,
}
