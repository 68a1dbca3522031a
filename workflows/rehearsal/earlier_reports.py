"""The office's list of reports from before it had the product, so that the term's table has several years."""

from evaluation.base.roster.actions.table_imports import keep_upload, save_upload
from evaluation.base.roster.queries.visible import mandates_visible_to
from evaluation.base.roster.seats.levels import one_each
from evaluation.outcomes.figures.importers import ReportsImporter
from workflows.rehearsal.world import World

_HEADING = "姓名,年度,参评人数,满意,基本满意,不满意,评议结果,存在问题,整改情况"
_OUTCOMES = (
    "30,28,2,0,满意,,",
    "30,14,13,3,基本满意,联系选民不够经常,已完成",
    "28,27,1,0,满意,,",
    "32,30,2,0,满意,,",
    "29,12,13,4,基本满意,答复选民不够及时,未完成",
)


def bring_in_earlier_reports(world: World) -> None:
    """Import a result for each year on the roster, and for two in three of the others who are in no plan."""
    running = mandates_visible_to(world.organiser).filter(ended_on=None)
    waiting = one_each(running).filter(deputy__mandates__assessments=None, prior_reports=None).distinct()
    seats = one_each(running).select_related("deputy").prefetch_related("prior_reports").order_by("pk")
    on_roster = [report for mandate in seats for report in mandate.prior_reports.all() if not report.is_listed]
    lines = [_HEADING]
    for number, report in enumerate(on_roster):
        lines.append(f"{report.mandate.deputy.distinct_name},{report.year},{_OUTCOMES[number % len(_OUTCOMES)]}")
    for number, mandate in enumerate(waiting.select_related("deputy", "term").order_by("pk")):
        year = mandate.term.started_on.year + number % 3
        if number % 3 < 2 and (mandate.started_on or mandate.term.started_on).year <= year:  # noqa: PLR2004 - two years
            lines.append(f"{mandate.deputy.distinct_name},{year},{_OUTCOMES[number % len(_OUTCOMES)]}")
    importer, data = ReportsImporter(world.organiser), "\n".join(lines).encode()
    if len(lines) > 1:
        save_upload(importer, keep_upload(importer, "历年述职.csv", data), importer.read(data))
