from django.apps import AppConfig

from evaluation.base.roster.signals import seats_settled
from evaluation.cycle.report.hooks import COUNTED_WORK
from evaluation.work.duty.hooks import CLAIMABLE_LINES, WHY_NOT_COUNTED


class PointsConfig(AppConfig):
    name = "evaluation.outcomes.points"
    label = "points"

    def ready(self) -> None:
        from evaluation.outcomes.points import reversals, todos  # noqa: F401, PLC0415 - registers to-dos once models are loaded
        from evaluation.outcomes.points.claimable import lines_to_claim  # noqa: PLC0415
        from evaluation.outcomes.points.ledger.posting import follow_seats  # noqa: PLC0415
        from evaluation.outcomes.points.ledger.sources import counted, reasons_not_counted  # noqa: PLC0415

        seats_settled.connect(follow_seats)
        CLAIMABLE_LINES.register(lines_to_claim)
        COUNTED_WORK.register(counted)
        WHY_NOT_COUNTED.register(reasons_not_counted)
