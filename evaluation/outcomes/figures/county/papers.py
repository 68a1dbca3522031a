"""From the sum of a year to the county's report."""

from collections.abc import Sequence
from dataclasses import replace
from operator import attrgetter

from django.utils import timezone

from documents.facts import CountyReport
from documents.facts.base import BLANK_NAME, Paper
from documents.facts.county import OfficeFiguresRow
from documents.speaking import in_chinese
from documents.statements.county import Figure, ScaleSum, Share, YearSum
from evaluation.base.core.papers import of_year
from evaluation.base.core.rounding import percent_text
from evaluation.base.roster.lower_offices import place_of
from evaluation.base.roster.models import Congress
from evaluation.base.roster.office import facts_of_office, level_word, signature_of
from evaluation.base.roster.states import Level
from evaluation.cycle.plan.ballots.words import share_words
from evaluation.cycle.plan.papers.facts import round_of
from evaluation.cycle.plan.papers.scheme import cited_title
from evaluation.cycle.plan.parties import body_above
from evaluation.outcomes.figures.county.account import Account, account_of
from evaluation.outcomes.figures.county.adding import (
    Rate,
    better_grades,
    better_share,
    levels_unknown,
    results_by_scale,
    withheld_in,
)
from evaluation.outcomes.figures.county.tables import (
    Figures,
    coverage_notes,
    deduction_of,
    figures_by_level,
    figures_of_row,
    gaps_in,
    name_of_deduction,
    offices_under_share,
    shares_unknown,
    summary_name,
    summary_workbook,
    total_of,
)
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, UnnamedTotal

_UNITS: dict[str, str] = {Level.CITY: "县（市、区）", Level.PROVINCE: "市（州）"}


def county_report(congress: Congress, year: int) -> CountyReport:
    return report_of(account_of(congress, year))


def report_of(account: Account) -> CountyReport:
    """Its results are those of the 汇总表 and of the congress's own return, so none gives away what another hides."""
    congress = account.congress
    word = level_word(congress.level, congress)
    names = [place_of(row.office.name, congress) or f"{word}本级" for row in account.rows]
    by_office = [
        (name, figures_of_row(account, row) if row.contents else None)
        for name, row in zip(names, account.rows, strict=True)
    ]
    with in_chinese():
        figures = _year_sum(account, by_office)
        deduction = deduction_of(account.by_level.values())
        deducted = [_row(name_of_deduction(), deduction)] if deduction else []
        rows = (
            _row(name + "（未报送）" * (not row.contents), figures_of_row(account, row))
            for name, row in zip(names, account.rows, strict=True)
        )
        offices = (*rows, *deducted, _row("合计", total_of(account)))
    return CountyReport(
        round=facts_of_office(congress, account.year),
        made_on=timezone.localdate(),
        area=f"全{word}",
        units=_UNITS.get(congress.level) or _towns_called(names),
        figures=figures,
        offices=offices,
    )


def for_higher_congress(report: CountyReport, congress: Congress) -> CountyReport:
    """Move both parties one level up: every wording of this report goes from the work office to the organiser."""
    parties = replace(report.round, organiser=body_above(congress) or BLANK_NAME, work_office=signature_of(congress))
    return replace(report, round=parties, in_title=parties.work_office)


def report_by_reference(congress: Congress, reference: str) -> Paper | None:
    """`2027` is the report to the congress's own committee, and `2027-higher` that to the congress above."""
    year = reference.removesuffix("-higher")
    report = of_year(county_report)(congress, year)
    return for_higher_congress(report, congress) if isinstance(report, CountyReport) and year != reference else report


def summary_file(congress: Congress, year: int) -> tuple[str, bytes]:
    """Return the name and bytes of the 汇总表."""
    account = account_of(congress, year)
    return f"{summary_name(account)}.xlsx", summary_workbook(account)


def _towns_called(names: Sequence[str]) -> str:
    streets = sum("街道" in name for name in names)
    return (
        "街道"
        if streets and not any(name.endswith(("镇", "乡")) for name in names)
        else "乡镇" + "（街道）" * bool(streets)
    )


def _year_sum(account: Account, by_office: Sequence[tuple[str, Figures | None]]) -> YearSum:
    stated = [figures for _name, figures in by_office if figures]
    total, disclosure = total_of(account), account.leaving()
    leaving = [replace(disclosure.contents, unnamed=disclosure.by_office)]

    def stated_by(name: str) -> int:
        count = sum(getattr(figures, name) is not None for figures in stated)
        return count if name in total.partial else 0

    def figure(name: str) -> Figure:
        return Figure(attrgetter(name)(total) or 0, stated_by(name))

    lower = by_office[: len(account.lower)]
    levels = account.by_level.values()
    scales = results_by_scale("", leaving).values()
    graded = sum(count for scale in scales for _grade, count in scale.grades)
    ungraded = sum(scale.deputies or 0 for scale in scales) - graded if graded else 0
    is_sized = all(each.deputies for each in account.results.totals)
    with_result = sum(scale.deputies or 0 for scale in scales) + withheld_in(leaving)
    return YearSum(
        received=len(account.lower) - len(account.missing),
        idle=sum(
            not (each.meetings or each.reported) and 0 in {each.meetings, each.reported}
            for _name, each in lower
            if each
        ),
        missing=tuple(name for name, figures in lower if figures is None),
        own_level=by_office[-1][0] if account.own else "",
        meetings=figure("meetings"),
        voters=figure("voters"),
        reported=figure("reported"),
        levels=tuple(
            (_deputies_called(level, account.congress), figures.reported)
            for level, figures in figures_by_level(account).items()
            if level and figures.reported
        ),
        orally=total.orally or 0,
        in_writing=total.in_writing or 0,
        coverage=_share_of_deputies(total.coverage, account),
        in_term=total.in_term or 0,
        deputies=total.deputies or 0,
        has_rest=any(0 < (each.in_term or 0) < (each.deputies or 0) for each in figures_by_level(account).values()),
        complete=tuple(name for name, figures in lower if figures and _is_complete(figures)),
        scales=tuple(_scale_sum(scale, of_voters=account.divides_by_voters(scale)) for scale in scales),
        withheld=withheld_in(leaving),
        raised=figure("raised"),
        solved=_share(total.solved_rate, stated_by("solved_rate")),
        solved_in_all=figure("solved"),
        grades_left_out=max(ungraded, disclosure.grades_left_out),
        year_share=_share_of_deputies(total.year_share, account, account.share_levels),
        least_share=share_words(account.least_share) if account.least_share else "",
        coverage_note="".join([*gaps_in(account), *coverage_notes(account)]),
        is_least=total.is_least,
        by_roster=any(added.roster for added in levels),
        unit="人次" if account.counts_ratings else "名",
        share_of="、".join(_deputies_called(level, account.congress) for level in account.share_levels) or "代表",
        schemes=_schemes(account),
        shares_unknown=shares_unknown(account),
        under_share=tuple(offices_under_share(account)),
        levels_missing=tuple(
            (name, _deputies_called(level, account.congress))
            for (name, _figures), row in zip(lower, account.lower, strict=False)
            for level in (_levels_missing(row.contents) if row.contents else ())
        ),
        term_of=_term_of(account),
        without_result=max((total.reported or 0) - with_result, 0) if is_sized else 0,
    )


def _levels_missing(contents: Contents) -> list[str]:
    """Also those of which only the seats are known, unless a list of names may hold them."""
    unknown = levels_unknown(contents)
    unsaid = (row for row in contents.levels if row.level and row.deputies and not contents.named)
    return unknown + [row.level for row in unsaid if row == LevelFigures(row.level, row.deputies)]


def _term_of(account: Account) -> str:
    """Name the deputies whom the coverage is about, unless it has those of the congress and those of the towns."""
    levels = [level for level, figures in figures_by_level(account).items() if figures.deputies or figures.in_term]
    is_all = "" in levels or {account.congress.level, Level.TOWN} <= {*levels}
    return "代表" if is_all else "、".join(_deputies_called(level, account.congress) for level in levels)


def _schemes(account: Account) -> tuple[str, ...]:
    """Cite the plan that was sent down, and with it those of the congress's own meetings that the sum holds."""
    own = [plan for plan in account.own.plans if plan.is_year] if account.own else []
    plans = [account.sent_down, *own] if account.sent_down else []
    return tuple(dict.fromkeys(cited_title(plan, round_of(plan)) for plan in plans))


def _is_complete(figures: Figures) -> bool:
    return figures.coverage is not None and figures.coverage.part == figures.deputies


def _deputies_called(level: str, congress: Congress) -> str:
    return f"{'乡镇' if level == Level.TOWN else level_word(level, congress)}人大代表"


def _share(rate: Rate | None, stated_by: int = 0) -> Share | None:
    return Share(rate.part, rate.whole, percent_text(rate.part, rate.whole), stated_by) if rate else None


def _share_of_deputies(rate: Rate | None, account: Account, levels: Sequence[str] = ()) -> Share | None:
    """Return the share, and whether its base is the roster's."""
    share, by_level = _share(rate), account.by_level
    if share is None:
        return None
    seats = [added.roster is not None for level, added in by_level.items() if not levels or level in levels]
    return replace(share, by_roster=any(seats), all_by_roster=all(seats))


def _scale_sum(total: UnnamedTotal, *, of_voters: bool) -> ScaleSum:
    share = better_share(total, of_voters=of_voters)
    return ScaleSum(
        votes=total.votes,
        grades=total.grades,
        abstained=total.abstained or 0,
        deputies=total.deputies or 0,
        better=better_grades(total.scale),
        share=percent_text(share.part, share.whole) if share else "",
        of_voters=of_voters,
    )


def _row(name: str, figures: Figures) -> OfficeFiguresRow:
    counts = {key: figures.marked(key) for key in ("meetings", "deputies", "reported", "in_term", "raised", "solved")}
    cells = {key: str(count) for key, count in counts.items() if count is not None}
    if figures.coverage:
        cells["coverage"] = str(figures.marked("coverage", percent_text(figures.coverage.part, figures.coverage.whole)))
    return OfficeFiguresRow(office=name, **cells)
