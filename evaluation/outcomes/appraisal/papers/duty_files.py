"""The duty file document. Documents are always in Chinese, whatever the user's language."""

from collections.abc import Callable

from django.db.models import Q
from django.utils import timezone

from documents import zipping
from documents.bundle import safe_name
from documents.facts import DutyFile, FileYearRow
from documents.speaking import in_chinese
from documents.statements.count import day_words
from evaluation.base.core.hooks import RENDER_FOR_OFFICE
from evaluation.base.core.lists.name_order import name_key
from evaluation.base.roster.models import Membership
from evaluation.base.roster.office import facts_of_office
from evaluation.base.roster.queries.visible import mandates_visible_to
from evaluation.base.roster.seats.levels import one_each
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile as Page
from evaluation.outcomes.appraisal.presenters.file_year import FileYear, Summary


def duty_file(page: Page) -> DutyFile:
    """Build the 履职档案 from the data that this user sees on the page."""
    deputy, mandate, today = page.deputy, page.mandate, timezone.localdate()
    with in_chinese():
        service = f"（{page.service}）" if page.service else ""
        return DutyFile(
            round=facts_of_office(deputy.congress, today.year),
            made_on=today,
            deputy=mandate.distinct_name,
            sex=deputy.get_sex_display() if deputy.sex else "",
            born=deputy.birth_month.replace("-", "年") + "月" if deputy.birth_month else "",
            party=mandate.details["party"],
            post=mandate.post,
            mandate=f"{page.own_term.ordinal}{mandate.get_level_display()}人大代表{service}",
            constituency=mandate.constituency.name if mandate.constituency else "",
            group=mandate.group.name if mandate.group else "",
            years=tuple(map(_row, page.years)),
            proposals=tuple(f"{one.year}年：{title}" for one in page.years for title in one.proposals_in_words),
            work=tuple(f"{each.year}年：{'；'.join(each.work)}。" for each in page.years if each.work),
            honours=tuple(f"{one.year}年：{title}" for one in page.years for title in one.honours),
            done=tuple(page.done),
            has_not_reported=not page.reported,
        )


def _row(year: FileYear) -> FileYearRow:
    invited, present, excused = (year.invited, year.came, year.excused) if year.invited else (None, None, None)
    return FileYearRow(
        year=year.year,
        invited=invited,
        present=present,
        excused=excused,
        points=year.points,
        band=year.with_honour(year.band),
        evaluation=_with_steps(_evaluation(year), year),
        rectification=_text(year.rectification),
    )


def _evaluation(year: FileYear) -> str:
    summary = year.evaluation
    if not summary.state or not year.reports:
        return _text(summary)
    lead = f"评议结果：{year.grade}" if year.grade else summary.state
    return f"{lead}。{summary.words.replace(' · ', '，')}。"


def _with_steps(evaluation: str, year: FileYear) -> str:
    """Add a sentence for each record on a step of the office's own."""
    sentences = []
    for record in year.steps:
        said = "，".join(filter(None, (record.outcome, record.note.rstrip("。")))) or "已完成"
        sentences.append(f"{record.step.name}（{day_words(record.day)}）：{said}。")
    return f"{evaluation.removesuffix('。')}。{''.join(sentences)}" if sentences else evaluation


def _text(summary: Summary) -> str:
    return "，".join(filter(None, (summary.words.rstrip("。"), summary.state)))


def all_files(
    by: Membership, progress: Callable[[int, int], object] = lambda _done, _of: None, *, term_number: int | None = None
) -> bytes:
    """A zip with the duty file of every deputy of a term, by default the running one, in the order of the roster."""
    of_term = mandates_visible_to(by).filter(Q(term__number=term_number) if term_number else Q(term__ended_on=None))
    people = list(
        one_each(of_term)
        .select_related("deputy__congress", "term", "group", "constituency")
        .order_by("group__order", name_key("deputy__"), "pk")
    )
    parts = []
    for number, mandate in enumerate(people, 1):
        paper = duty_file(Page(mandate, by))
        name = safe_name(f"{number:03d}-{mandate.distinct_name}", ending="docx")
        parts.append((name, RENDER_FOR_OFFICE.answer(mandate.deputy.congress, paper)))
        progress(number, len(people))
    return zipping.pack(parts, compress=False)
