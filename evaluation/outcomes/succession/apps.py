from django.apps import AppConfig

from evaluation.base.roster.signals import seats_settled


class SuccessionConfig(AppConfig):
    name = "evaluation.outcomes.succession"
    label = "succession"

    def ready(self) -> None:
        from evaluation.outcomes.succession import todos  # noqa: F401, PLC0415
        from evaluation.outcomes.succession.actions.seats import follow_first_days  # noqa: PLC0415

        seats_settled.connect(follow_first_days)
