"""办理情况报告: the year's figures as an office's report. Every sentence states a figure; none is a judgement."""

from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import asdict

from django.db.models import Count, Exists, F, OuterRef, Q
from django.utils import timezone

from documents.facts import FigureRow, HandlingReport, LatePromiseRow
from documents.facts.suggestions import UnitRow
from documents.speaking import in_chinese
from documents.statements.count import day_words
from evaluation.base.cases.models import Step
from evaluation.base.cases.promises import CURRENT, count_promises, with_standing
from evaluation.base.cases.states import Outcome, Standing
from evaluation.base.core.rounding import percent_text
from evaluation.base.roster.models import Congress
from evaluation.base.roster.office import facts_of_office
from evaluation.work.suggestion.deadlines import reply_deadline
from evaluation.work.suggestion.figures.units import UnitFigures, sum_of, unit_figures
from evaluation.work.suggestion.figures.yearly import BETWEEN_SESSIONS, JOINTLY, UNSOLVED, Figures
from evaluation.work.suggestion.models import Reply
from evaluation.work.suggestion.queries import PLANNED_WITHOUT_DAY, RuleBook
from evaluation.work.suggestion.states import UNDER_WAY, Satisfaction, State

MOST_NAMED = 3


def handling_report(congress: Congress, year: int) -> HandlingReport:
    """The annual handling report. It lists missed promises, except confidential ones."""
    figures = Figures(congress, year)
    units = unit_figures(figures)
    total = sum_of(units, "合计")
    counts = figures.suggestions.aggregate(
        between=Count("pk", BETWEEN_SESSIONS),
        jointly=Count("pk", JOINTLY),
        by_delegation=Count("pk", Q(delegation__isnull=False)),
        merged=Count("pk", Q(state=State.MERGED)),
        key=Count("pk", ~Q(supervision="")),
        met=Count("pk", Q(met_on__isnull=False)),
        unsolved=Count("pk", Q(state__in=UNSOLVED)),
        under_way=Count("pk", Q(state__in=UNDER_WAY)),
        planned=Count("pk", PLANNED_WITHOUT_DAY),
        again=Count("pk", Q(Exists(Step.objects.filter(case=OuterRef("pk"), action="suggestion.handle_again")))),
    )
    with in_chinese():
        return HandlingReport(
            round=facts_of_office(congress, year),
            made_on=timezone.localdate(),
            total=figures.total,
            between=counts["between"],
            received=_paragraphs(_received(figures, counts), _assigned(units, total, counts)),
            handled=_paragraphs(_replied(figures, total, counts), _rated(figures, total, counts)),
            promised=_paragraphs(_promised(figures)),
            units=tuple(UnitRow(**asdict(unit)) for unit in ([*units, total] if units else [])),
            figures=tuple(
                FigureRow(group="" if number else block.title, words=line.words, count=line.count, share=line.share)
                for block in figures.blocks()
                for number, line in enumerate(line for line in block.lines if line.count)
            ),
            late=tuple(_missed(figures)),
        )


def _paragraphs(*paragraphs: Iterable[str]) -> tuple[str, ...]:
    return tuple(filter(None, map("".join, paragraphs)))


def _listed(parts: Iterable[tuple[str, int]], unit: str = "件", between: str = "，") -> str:
    return between.join(f"{words}{count}{unit}" for words, count in parts if count)


def _sentence(parts: Iterable[tuple[str, int]], opening: str = "", unit: str = "件") -> str:
    """Empty if every count is zero."""
    listed = _listed(parts, unit)
    return f"{opening}{listed}。" if listed else ""


def _received(figures: Figures, counts: dict[str, int]) -> Iterator[str]:
    alone = figures.total - counts["jointly"] - counts["by_delegation"]
    ways = ("代表单独提出", alone), ("联名提出", counts["jointly"]), ("以代表团名义提出", counts["by_delegation"])
    yield _sentence(ways, "从提出方式看，")
    areas = figures.suggestions.exclude(field="").values_list("field").annotate(count=Count("pk"))
    yield _sentence(((f"{name}方面", count) for name, count in areas.order_by("-count", "field")), "从内容看，")


def busiest(units: list[UnitFigures]) -> list[UnitFigures]:
    """Of units in falling order. Those with the same number are named together or not at all, and never all units."""
    if len(units) <= MOST_NAMED:
        return []
    least = units[MOST_NAMED - 1].leading
    named = [unit for unit in units if unit.leading >= least]
    return named if len(named) < min(len(units), 2 * MOST_NAMED) else [unit for unit in named if unit.leading > least]


def _unanswered(figures: Figures) -> str:
    waiting = figures.suggestions.filter(state__in=(State.HANDED_OVER, State.HANDLING), replies=None)
    book, today = RuleBook(figures.congress.pk), timezone.localdate()
    late = [reply_deadline(each, book.on(each.clock_from)).is_late(today) for each in waiting.defer("situation")]
    if not late:
        return ""
    return f"已交办尚未答复{len(late)}件，" + (
        f"其中{sum(late)}件已超过答复期限。" if any(late) else "均未到答复期限。"
    )


def _assigned(units: list[UnitFigures], total: UnitFigures, counts: dict[str, int]) -> Iterator[str]:
    leading = [unit for unit in units if unit.leading]
    if leading:
        yield f"已交办{total.leading}件，由{len(leading)}个单位主办。"
    if most := busiest(leading):
        yield f"承办较多的有{'、'.join(f'{unit.name}（{unit.leading}件）' for unit in most)}。"
    yield _sentence([("另有并案办理", counts["merged"])])
    yield _sentence([("确定重点督办建议", counts["key"])])


def _replied(figures: Figures, total: UnitFigures, counts: dict[str, int]) -> Iterator[str]:
    if not total.replied:
        yield "截至目前，尚未收到承办单位的答复。"
        yield _unanswered(figures)
        return
    yield f"截至目前，已答复{total.replied}件，答复率{percent_text(total.replied, figures.total - counts['merged'])}；"
    yield f"其中按期答复{total.in_time}件，按期答复率{percent_text(total.in_time, total.replied)}。"
    yield _unanswered(figures)
    later = Reply.objects.filter(suggestion=OuterRef("suggestion"), turn__gt=OuterRef("turn"))
    last = Reply.objects.filter(figures.in_scope("suggestion__"), ~Exists(later)).exclude(class_words="")
    classes = last.values_list("letter", "class_words").annotate(Count("pk")).order_by("letter", "class_words")
    named = [(f"{words}的{f'（{letter}类）' if letter else ''}", count) for letter, words, count in classes]
    if named:
        yield f"从答复类别看，{_listed(named, between='；')}。"
    yield _sentence([("与代表当面沟通", counts["met"])], "办理过程中，承办单位")


def _rated(figures: Figures, total: UnitFigures, counts: dict[str, int]) -> Iterator[str]:
    ratings = Counter(figures.final_ratings().values())
    if ratings:
        grades = _listed((str(grade.label), ratings[grade]) for grade in Satisfaction)
        share = percent_text(ratings.total() - ratings[Satisfaction.NOT], ratings.total())
        yield f"代表已对{ratings.total()}件建议的办理结果作出评价：{grades}，满意和基本满意的占{share}。"
    yield _sentence([("交承办单位再次办理", counts["again"])])
    if total.lacks_outcomes:
        yield _sentence([("已办结", counts["unsolved"]), ("仍在办理", counts["under_way"])], "目前，")
        yield "答复类别未作登记，解决情况未作统计。"
        return
    states = (
        ("已经解决", total.solved),
        ("答复正在解决或者列入计划但未登记完成时限", counts["planned"]),
        ("已办结、未登记为已解决", counts["unsolved"] - counts["planned"]),
        ("仍在办理", counts["under_way"]),
    )
    yield _sentence(states, "目前，")


def _promised(figures: Figures) -> Iterator[str]:
    counts = count_promises(figures.promises)
    if not counts.total and not counts.dropped:
        yield "目前没有登记限期办理的承诺事项。"
        return
    standings = (
        ("按期落实", counts.kept),
        ("逾期后落实", counts.kept_late),
        ("逾期未落实", counts.overdue),
        ("尚未到期", counts.not_due),
        ("到期前已变更或终止", counts.dropped),
    )
    yield _sentence(standings, f"承办单位在答复中作出承诺{counts.total + counts.dropped}项，其中", "项")
    if postponed := figures.promises.filter(CURRENT, postponed_from__isnull=False).count():
        yield f"有{postponed}项延期，是否按期仍以答复中承诺的期限为准。"


def _missed(figures: Figures) -> Iterator[LatePromiseRow]:
    promises = with_standing(figures.promises.filter(CURRENT, case__suggestion__is_confidential=False))
    late = promises.filter(standing__in=(Standing.OVERDUE, Standing.KEPT_LATE)).select_related("case", "department")
    for promise in sorted(
        late.annotate(number=F("case__suggestion__number")), key=lambda promise: (promise.first_due_on, promise.pk)
    ):
        if promise.outcome == Outcome.KEPT:
            day = promise.settled_on
            progress = f"{day_words(day)}落实"
        elif promise.outcome == Outcome.OPEN:
            day = promise.due_on
            progress = f"延期至{day_words(day)}" if promise.postponed_from else ""
            progress = "，".join(filter(None, (progress, "尚未落实")))
        else:
            progress = str(Outcome(promise.outcome).label)
        yield LatePromiseRow(
            title=f"第{promise.number}号 {promise.case.title}",
            lead=promise.department.name if promise.department else "",
            promise=promise.text,
            promised_on=promise.first_due_on,
            progress=progress,
        )
