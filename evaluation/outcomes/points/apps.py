from django.apps import AppConfig


class PointsConfig(AppConfig):
    name = "evaluation.outcomes.points"
    label = "points"

    def ready(self) -> None:
        from evaluation.base.roster.seats.changes import on_seat_change  # noqa: PLC0415
        from evaluation.outcomes.points import reversals, todos  # noqa: F401, PLC0415 - registers to-dos once models are loaded
        from evaluation.outcomes.points.claimable import lines_to_claim  # noqa: PLC0415
        from evaluation.outcomes.points.ledger.posting import follow_seats  # noqa: PLC0415
        from evaluation.outcomes.points.ledger.work import once_each  # noqa: PLC0415
        from evaluation.work.duty.records import repeats  # noqa: PLC0415
        from evaluation.work.duty.records.own_lines import TABLES  # noqa: PLC0415

        on_seat_change(follow_seats)
        TABLES.append(lines_to_claim)
        repeats.once_each = once_each
