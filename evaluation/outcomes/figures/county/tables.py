"""The tables of the sum, for its page and for the 汇总表 in Excel. An empty cell is a figure that nobody stated."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction

from django.utils.formats import date_format
from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext

from documents.form_sheets import Part, RuledTable, form_as_xlsx
from documents.speaking import in_chinese
from documents.tables import Sheet, Value
from evaluation.base.core.rounding import figure_text, percent_text
from evaluation.base.core.wording import join_words
from evaluation.base.roster.lower_offices import place_of
from evaluation.base.roster.states import Level
from evaluation.cycle.plan.ballots.words import share_words
from evaluation.cycle.plan.parties import level_label
from evaluation.outcomes.figures.county.account import Account, OfficeRow
from evaluation.outcomes.figures.county.adding import (
    LEVEL_FIELDS,
    OF_THE_YEAR,
    LevelSum,
    Rate,
    Row,
    better_grades,
    better_share,
    levels_unknown,
    office_figures,
    rate_of,
    results_by_scale,
    stated_sum,
    withheld_in,
)
from evaluation.outcomes.figures.county.disclosure import without_false_zeros
from evaluation.outcomes.figures.county.left_out import withheld_note
from evaluation.outcomes.figures.returns import columns
from evaluation.outcomes.figures.returns.contents import Contents, Scale, UnnamedTotal


@dataclass(frozen=True, slots=True)
class Figures:
    """Of one office, or of several together."""

    meetings: int | None
    voters: int | None
    deputies: int | None
    reported: int | None
    orally: int | None
    in_writing: int | None
    in_term: int | None
    coverage: Rate | None
    raised: int | None
    solved: int | None
    solved_rate: Rate | None
    partial: frozenset[str] = frozenset()  # those of the above to which not every office or level gave its figure
    year_share: Rate | None = None  # of the deputies, who reported this year
    is_least: bool = False  # more than `in_term` may have reported, so there is no `coverage`
    deputies_of: str = ""  # the only level that `deputies` counts, where those of others have reported too

    def marked(self, name: str, shown: Value = None) -> Value:
        """The figure, or `shown` in its place, as a rate needs; with * if it is partial."""
        figure = getattr(self, name)
        value = shown if isinstance(figure, Rate) or shown is not None else figure
        if value is not None and self.is_least and name == "in_term":
            value = _at_least(value)
        if value is not None and name == "deputies" and self.deputies_of:
            value = f"{columns.LEVEL_WORDS[self.deputies_of]}{value}"
        return f"{value}*" if value is not None and name in self.partial else value


def _at_least(figure: Value) -> str:
    return _("at least %(figure)s") % {"figure": figure}


def figures_of_row(account: Account, row: OfficeRow) -> Figures:
    """Return what one office states. The congress's own meetings have no deputies of their own."""
    levels = {each.level: LevelSum((each,)) for each in row.level_rows}
    figures = _with_share_asked(account, _figures([row.contents] if row.contents else [], levels.values()), levels)
    return _of_the_year(figures) if account.lower and row.office == account.congress else figures


def _of_the_year(figures: Figures) -> Figures:
    return replace(figures, deputies=None, in_term=None, coverage=None, year_share=None)


def total_of(account: Account) -> Figures:
    """Return the 合计, which is the same in every table and paper."""
    figures = _figures(account.returns, account.by_level.values(), account.congress.name)
    return _with_share_asked(account, figures, account.by_level)


def deduction_of(levels: Collection[LevelSum]) -> Figures | None:
    """Return the line that takes off the deputies who stand in several rows, if there are any."""
    figures = {field: stated_sum(part for each in levels for part in each.deduction(field)) for field in OF_THE_YEAR}
    return replace(_figures([], []), **figures) if figures["reported"] else None  # type: ignore[arg-type]  # counts


def name_of_deduction() -> str:
    return _("Less: deputies in several rows")


def _with_share_asked(account: Account, figures: Figures, levels: Mapping[str, LevelSum]) -> Figures:
    """Count this year's share among the deputies whom the plan is about."""
    if not account.share_levels:
        return figures
    asked = [each for level, each in levels.items() if level in account.share_levels]
    return replace(figures, year_share=None if "" in levels else _figures([], asked).year_share)


def _of_share_levels(account: Account, words: str) -> str:
    levels = "、".join(str(Level(level).label) for level in account.share_levels)
    deputies = _("Deputy (%(level)s)") % {"level": levels}
    return f"{deputies}：{words}" if levels else words


def _figures(returns: Sequence[Contents], levels: Collection[LevelSum], own: str = "") -> Figures:
    """Add the returns and their levels up. `own`: the congress whose own meetings are among them."""
    of_levels = {field: [part for each in levels for part in each.addends(field)] for field in LEVEL_FIELDS}
    counts: dict[str, list[int | None]] = {
        "meetings": office_figures(returns, "meetings", own),
        "voters": office_figures(returns, "voters", own),
        **{field.removeprefix("reported_"): parts for field, parts in of_levels.items()},
        "raised": office_figures(returns, "problems_raised", own),
        "solved": office_figures(returns, "problems_solved", own),
    }
    with_problems = [each for each in returns if office_figures([each], "problems_raised", own)]
    solved = [(each.problems_solved, each.problems_raised) for each in with_problems]
    partial = {name for name, figures in counts.items() if None in figures}
    if any(None in pair for pair in solved):
        partial.add("solved_rate")
    sums = {name: stated_sum(figures) for name, figures in counts.items()}
    if sums["reported"] and not (sums["orally"] or sums["in_writing"]):  # known only of levels where nobody reported
        sums |= {"orally": None, "in_writing": None}

    def share_of_deputies(name: str) -> Rate | None:
        return None if partial & {name, "deputies"} else rate_of([(sums[name], sums["deputies"])])

    is_least = any(each.is_least for each in levels)
    return Figures(
        **sums,
        deputies_of=_only_level_sized(levels),
        coverage=None if is_least else share_of_deputies("in_term"),
        solved_rate=rate_of(solved),
        year_share=share_of_deputies("reported"),
        partial=frozenset(partial),
        is_least=is_least,
    )


def _only_level_sized(levels: Collection[LevelSum]) -> str:
    """Return the one level whose number of deputies is known, if deputies of other levels have reported too."""
    sized = [each for each in levels if any(each.addends("deputies"))]
    have_others_reported = any(any(each.addends("reported")) for each in levels if each not in sized)
    return sized[0].rows[0].level if len(sized) == 1 and have_others_reported else ""


def figures_by_level(account: Account) -> dict[str, Figures]:
    """Return each level's sum: the highest level first, and those without a level last."""
    by_level = account.by_level
    figures = {level: _figures([], [by_level[level]]) for level in (*Level.values, "") if level in by_level}
    if "" in figures and figures[""].reported:  # any of those may be of any level
        figures |= {key: replace(each, partial=each.partial | {"reported"}) for key, each in figures.items() if key}
    return figures


def term_notes(account: Account) -> Iterator[str]:
    """Say of each level on the roster that its deputies and its term are counted there, and not added up."""
    for level, added in account.by_level.items():
        if roster := added.roster:
            text = _("%(level)s: %(seats)s on the roster; %(heard)s reported this term, counted by name.")
            heard = _at_least(roster.reported_in_term) if added.is_least else roster.reported_in_term
            yield text % {"level": level_label(level, account.congress), "seats": roster.deputies, "heard": heard}


def coverage_notes(account: Account) -> Iterator[str]:
    """Say which totals are not the sum of their column."""
    yield from term_notes(account)
    if count := sum(each.problems_solved or 0 for each in account.returns if each.problems_raised is None):
        yield _("Of those resolved, %s are from offices that state no total of problems. No rate counts them.") % count


def solved_note(account: Account) -> str:
    """Give the base of the total's rate of solved problems, as the report does, if it is not all that were raised."""
    total = total_of(account)
    if (rate := total.solved_rate) is None or rate.whole == total.raised:
        return ""
    words = _("Of the %(whole)s problems whose progress was stated, %(part)s are resolved: %(share)s.")
    return words % {"whole": rate.whole, "part": rate.part, "share": percent_text(rate.part, rate.whole)}


def gaps_in(account: Account) -> list[str]:
    """Name each office with the figures that it left out, and that the sum therefore lacks."""
    offices: dict[str, list[str]] = defaultdict(list)
    for row in account.lower:
        if row.contents and (left_out := "、".join(_left_out(account, row.contents, row.level_rows))):
            offices[left_out].append(office_name(account, row))
    words = _("%(office)s did not state: %(figures)s.")
    return [words % {"office": "、".join(names), "figures": left_out} for left_out, names in offices.items()]


def _left_out(account: Account, contents: Contents, level_rows: Sequence[Row]) -> Iterator[str]:
    """Name each blank figure once, with its levels unless it is blank at all of them."""
    yield from (column.words[0] for column in columns.OFFICE_FIGURES if getattr(contents, column.field) is None)
    unknown = levels_unknown(contents)
    rows = [row for row in level_rows if row.level not in unknown]
    if any(account.by_level[row.level].overlaps_roster for row in rows):
        yield columns.LEVEL.words[0]
    for column in (columns.DEPUTIES, columns.REPORTED, columns.IN_TERM):
        needed = [row for row in rows if column is columns.REPORTED or row.level not in account.roster]
        if blank := [row.level for row in needed if row.figure(column.field) is None]:
            yield column.words[0] + _levels_named(blank) * (len(blank) < len(rows))
    if unknown:
        yield f"各项数字{_levels_named(unknown)}"


def _levels_named(levels: Sequence[str]) -> str:
    return f"（{'、'.join(columns.LEVEL_WORDS[level] for level in levels)}）"


def known_parts(account: Account) -> Iterator[str]:
    """Give what is known of the figures that a return leaves blank."""
    own = account.congress.name
    parts = {"": {each.words[0]: office_figures(account.returns, each.field, own) for each in columns.OFFICE_FIGURES}}
    for level, same in account.by_level.items():
        parts[columns.LEVEL_WORDS[level]] = {each.words[0]: same.addends(each.field) for each in columns.LEVEL_FIGURES}
    for level, part in parts.items():
        known = [f"{word}{stated_sum(figures)}" for word, figures in part.items() if None in figures and any(figures)]
        if known and account.lower:
            words = _("%(level)s, of the offices that stated them: %(figures)s.")
            yield (words % {"level": level, "figures": "，".join(known)}).lstrip(", ")


def offices_under_share(account: Account) -> list[str]:
    """Return the offices in which fewer reported this year than the plan asks for, each with its share."""
    least, under = account.least_share or 0, []
    for row in account.lower:
        figures = figures_of_row(account, row)
        if (rate := figures.year_share) and Fraction(rate.part, rate.whole) < least:
            base = f"{rate.part}÷{rate.whole}＝" * bool(rate.part and _has_other_base(figures))
            under.append(f"{office_name(account, row)}（{base}{percent_text(rate.part, rate.whole)}）")
    return under


def shares_unknown(account: Account) -> str:
    """Name the offices of which nobody can tell whether they reach the plan's share."""
    levels, names = account.share_levels, []
    for row in account.lower if account.least_share else ():
        asked = [each.deputies for each in row.levels if not levels or each.level in {*levels, ""}]
        if any(count != 0 for count in asked) and not figures_of_row(account, row).year_share:
            names.append(office_name(account, row))
    return _("The figures of %s are not enough to give a share.") % "、".join(names) if names else ""


def under_least_share(account: Account) -> str:
    """Name the offices in which fewer reported this year than the plan asks for."""
    least, under = account.least_share, offices_under_share(account)
    words = _("The plan asks for at least %(share)s of the deputies each year. Under it: %(offices)s.")
    said = words % {"share": share_words(least), "offices": "、".join(under)} if least and under else ""
    said += shares_unknown(account)
    return said and _of_share_levels(account, said)


def office_name(account: Account, row: OfficeRow) -> str:
    """青禾镇 for 青禾镇人大."""
    if row.office == account.congress:
        return pgettext("the congress itself, among its lower offices", "Own meetings")
    return place_of(row.office.name, account.congress) or row.office.name


def status_of(account: Account, row: OfficeRow, *, on_paper: bool = False) -> str:
    if row.first_on:
        is_late = row.is_dated and account.due_on is not None and row.first_on > account.due_on
        in_time = _("Received on %(day)s") if row.is_dated else _("Received, entered on %(day)s")
        words = _("%(day)s, after the day due") if is_late else in_time
        return words % {"day": date_format(row.first_on, "MONTH_DAY_FORMAT")}
    if row.contents:
        return ""
    if not on_paper and (days := account.days_late):  # a paper would differ from its sealed copy every day
        return ngettext("No return, %(days)s day late", "No return, %(days)s days late", days) % {"days": days}
    return _("No return yet")


def partial_note(*sheets: Sheet) -> str:
    """What * means, if these tables have one."""
    is_marked = any(str(cell).endswith("*") for sheet in sheets for row in sheet.rows for cell in row)
    return _("A figure with * holds only what is known: some offices or levels did not state it.") if is_marked else ""


def _percent(rate: Rate | None) -> Value:
    if rate is None:
        return None
    text = figure_text(100 * rate.part / rate.whole)
    return float(text) if "." in text else int(text)


def _deputy_heading() -> list[str]:
    return [_("Deputies in office"), _("Reported this year"), _("Reported this term"), _("Coverage (%)")]


def _deputy_cells(figures: Figures) -> list[Value]:
    counts = map(figures.marked, ("deputies", "reported", "in_term"))
    return [*counts, figures.marked("coverage", _percent(figures.coverage))]


def _has_other_base(figures: Figures) -> bool:
    """Whether this year's share differs from the row's figures, because it is of one level."""
    share = figures.year_share
    return share is not None and (share.part, share.whole) != (figures.reported, figures.deputies)


def offices_table(account: Account, *, on_paper: bool = False) -> Sheet:
    """Return a row for each of `account.rows`, the deduction, and then their sum."""
    of_rows, in_all = [figures_of_row(account, row) for row in account.rows], total_of(account)
    shows_base = bool(account.least_share) and any(map(_has_other_base, (*of_rows, in_all)))

    def cells(figures: Figures) -> list[Value]:
        before, after = map(figures.marked, ("meetings", "voters")), map(figures.marked, ("raised", "solved"))
        share = [figures.marked("year_share", _percent(figures.year_share))] * bool(account.least_share)
        share += [f"{rate.part}÷{rate.whole}" if (rate := figures.year_share) else None] * shows_base
        solved = figures.marked("solved_rate", _percent(figures.solved_rate))
        return [*before, *_deputy_cells(figures), *share, *after, solved]

    heading = [
        _("Reporting office"),
        _("Annual return"),
        _("Meetings held"),
        _("Voters at meetings"),
        *_deputy_heading(),
        *[_of_share_levels(account, _("Share this year (%)"))] * bool(account.least_share),
        *[_of_share_levels(account, _("Reported ÷ in office"))] * shows_base,
    ]
    heading += [_("Problems raised"), _("Of these, resolved"), _("Resolved (%)")]
    rows: list[list[Value]] = [
        [office_name(account, row), status_of(account, row, on_paper=on_paper), *cells(figures)]
        for row, figures in zip(account.rows, of_rows, strict=True)
    ]
    if deduction := deduction_of(account.by_level.values()):
        rows.append([name_of_deduction(), "", *cells(deduction)])
    counts = {"received": len(account.lower) - len(account.missing), "of": len(account.lower)}
    total: list[Value] = [_("Total"), _("%(received)s of %(of)s received") % counts, *cells(in_all)]
    return Sheet(_("By office"), heading, [*rows, total])


def _level_name(level: str) -> str:
    return str(Level(level).label) if level else _("Level not stated")


def deputies_of_level(level: str) -> str:
    """Name a level's deputies where no heading says that a level is meant: 区人大代表."""
    return _("Deputy (%(level)s)") % {"level": _level_name(level)} if level else _level_name(level)


def _deputies_table(name: str, first_column: str, rows: Sequence[tuple[str, Figures]]) -> Sheet:
    heading = [first_column, *_deputy_heading(), _("Reported orally"), _("Reported in writing")]
    cells: list[list[Value]] = [
        [label, *_deputy_cells(figures), figures.marked("orally"), figures.marked("in_writing")]
        for label, figures in rows
    ]
    return Sheet(name, heading, cells)


def levels_table(account: Account) -> Sheet:
    rows = [(_level_name(level), figures) for level, figures in figures_by_level(account).items()]
    return _deputies_table(_("By level of deputies"), _("Level"), [*rows, (_("Total"), total_of(account))])


def tables_of_levels(account: Account) -> list[Sheet]:
    """Return a table for each level, with the row of each office. With one level, `offices_table` shows the same."""
    totals, tables = figures_by_level(account), []
    names = {row.office.name: office_name(account, row) for row in account.rows}
    for level, total in totals.items() if len(totals) > 1 else ():
        added, rows = account.by_level[level], []
        for row in added.rows:
            figures = _figures([], [LevelSum((row,))])
            rows.append((names[row.office], _of_the_year(figures) if row.is_own else figures))
        if deduction := deduction_of([added]):
            rows.append((name_of_deduction(), deduction))
        tables.append(_deputies_table(deputies_of_level(level), _("Reporting office"), [*rows, (_("Total"), total)]))
    return tables


def _leaving_by_office(account: Account) -> list[tuple[str, Contents]]:
    """Return the name of each office with those of its results that may leave."""
    leaving = account.leaving()
    return [(office_name(account, row), leaving.of_office(row.office.name)) for row in account.rows]


def results_by_office(account: Account) -> dict[Scale, list[UnnamedTotal]]:
    """For each scale the offices that used it, then their sum. What is withheld is in none of them."""
    rows: dict[Scale, list[UnnamedTotal]] = {}
    offices = _leaving_by_office(account)
    parts = [(name, [contents]) for name, contents in offices]
    for name, returns in (*parts, (_("Total"), [contents for _name, contents in offices])):
        for scale, total in results_by_scale(name, returns).items():
            beside = [other for contents in returns for other in contents.unnamed]
            rows.setdefault(scale, []).append(without_false_zeros(total, beside))
    return rows


def share_heading(scale: Scale, *, of_voters: bool = False) -> str:
    of_valid = _("%(grades)s as a share of valid votes and abstentions")
    words = _("%(grades)s as a share of those present") if of_voters else of_valid
    return words % {"grades": join_words(better_grades(scale))}


def results_table(
    scale: Scale, totals: Sequence[UnnamedTotal], *, of_ratings: bool = False, of_voters: bool = False
) -> Sheet:
    """`totals` end with their sum, which tells the columns."""
    voted, graded = totals[-1].scale, [grade for grade, count in totals[-1].grades if count]
    heading = [_("Reporting office"), _("Ratings of deputies") if of_ratings else _("Deputies rated")]
    if voted:
        share = f"{share_heading(voted, of_voters=of_voters)} (%)"
        heading += [*(_("Votes: %(grade)s") % {"grade": grade} for grade in voted), _("Abstentions"), share]
    heading += [_("Graded %(grade)s") % {"grade": grade} for grade in graded]
    rows: list[list[Value]] = [
        [
            total.office,
            total.deputies,
            *[*map(dict(total.votes).get, voted), total.abstained] * bool(voted),
            *[_percent(better_share(total, of_voters=of_voters))] * bool(voted),
            *map(dict(total.grades).get, graded),
        ]
        for total in totals
    ]
    return Sheet(join_words(scale) or _("Grades without votes"), heading, rows)


def withheld_table(account: Account) -> Sheet | None:
    """Where an earlier download is the reason, a further column says of how many."""
    now, at_first = (
        [(name, withheld_in([contents])) for name, contents in _leaving_by_office(each)]
        for each in (account, account.afresh())
    )
    counts = [(name, count, max(count - first, 0)) for (name, count), (_name, first) in zip(now, at_first, strict=True)]
    total = (_("Total"), sum(row[1] for row in counts), sum(row[2] for row in counts))
    heading = [_("Reporting office"), _("Deputies whose results are withheld")]
    heading += [_("Of these, because of an earlier download")] * bool(total[2])
    rows: list[list[Value]] = [[*row[: len(heading)]] for row in (*counts, total) if row[1]]
    return Sheet(_("Withheld"), heading, rows) if rows else None


def summary_name(account: Account) -> str:
    return f"{account.congress.name}{account.year}年度述职评议情况汇总表"


def summary_workbook(account: Account) -> bytes:
    """The 汇总表, to be printed. It is a paper, so it is Chinese."""
    with in_chinese():
        by_scale = results_by_office(account).items()
        results = [
            results_table(
                scale, totals, of_ratings=account.counts_ratings, of_voters=account.divides_by_voters(totals[-1])
            )
            for scale, totals in by_scale
        ]
        sums = [offices_table(account, on_paper=True), levels_table(account), *tables_of_levels(account)]
        withheld = [*filter(None, [withheld_table(account)])]
        notes = [partial_note(*sums), *gaps_in(account), *coverage_notes(account), under_least_share(account)]
        notes += [solved_note(account), *account.accepted]
        sections = [(sums, notes), (results or withheld, [withheld_note(account)]), (withheld if results else [], [])]
    parts: list[Part] = []
    for tables, notes in sections:
        parts += [RuledTable(sheet.name, sheet.heading, sheet.rows) for sheet in tables]
        parts += [(f"注：{note}",) for note in notes if tables and note]
    sheets = [*sums, *results, *withheld]
    weights = [1.5, 1.5, *[1] * (max(len(sheet.heading) for sheet in sheets) - 2)]
    return form_as_xlsx("汇总表", summary_name(account), parts, weights, whole_tables=True)
