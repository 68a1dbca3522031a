from django.apps import AppConfig


class SuccessionConfig(AppConfig):
    name = "evaluation.outcomes.succession"
    label = "succession"

    def ready(self) -> None:
        from evaluation.base.roster.seats.changes import on_seat_change  # noqa: PLC0415
        from evaluation.outcomes.succession import todos  # noqa: F401, PLC0415
        from evaluation.outcomes.succession.actions.seats import follow_first_days  # noqa: PLC0415

        on_seat_change(follow_first_days)
