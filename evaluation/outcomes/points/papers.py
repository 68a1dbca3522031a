"""The points sheet document. Documents are always in Chinese, whatever the user's language."""

from textwrap import wrap

from django.utils import timezone

from documents.facts import PointsRow, PointsSheet
from documents.statements.count import day_words
from evaluation.base.core.lists.name_order import NameOrder
from evaluation.base.roster.office import facts_of_office
from evaluation.outcomes.points.models import Quarter
from evaluation.outcomes.points.queries import lines_of
from evaluation.outcomes.points.wording import number

BY_RANK = "按积分排名，积分相同的名次相同"
QUARTERS = ("第一季度", "第二季度", "第三季度", "第四季度")


def points_sheet(quarter: Quarter) -> PointsSheet:
    """Build the 履职积分公布表 from the published snapshot."""
    lines = list(lines_of(quarter).select_related("mandate__term"))
    has_bands, has_ranks = any(line.band for line in lines), any(line.rank for line in lines)
    groups = "代表小组和" if any(line.mandate.group for line in lines) else ""
    names = "姓氏笔画" if quarter.congress.name_order == NameOrder.STROKES else "姓名拼音"
    return PointsSheet(
        round=facts_of_office(quarter.congress, quarter.year),
        made_on=timezone.localdate(quarter.published_at) if quarter.published_at else None,
        quarter=QUARTERS[quarter.number - 1],
        until=quarter.last_day,
        order=BY_RANK if has_ranks else f"按{groups}{names}排列，不按积分排名",
        left="".join(
            f"{line.mandate.distinct_name}的代表资格已于{day_words(day)}终止。"
            for line in lines
            if (day := line.mandate.ended_on) and day <= quarter.last_day and day != line.mandate.term.ended_on
        ),
        band_heading=("等次、名次" if has_bands else "名次") if has_ranks else "等次",
        digest=" ".join(wrap(quarter.seal.digest, 8)) if quarter.seal else "",  # spaces allow line breaks
        rows=tuple(
            PointsRow(
                name=line.mandate.distinct_name,
                group=line.mandate.group.name if line.mandate.group else "",
                invited=line.invited,
                present=line.came,
                excused=line.excused,
                points=number(line.points),
                band="，".join(filter(None, (line.band, f"第{line.rank}名" if line.rank else ""))),
            )
            for line in lines
        ),
    )
