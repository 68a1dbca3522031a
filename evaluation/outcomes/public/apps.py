from django.apps import AppConfig

from evaluation.cycle.result.hooks import GIVEN_OUT


class PublicConfig(AppConfig):
    name = "evaluation.outcomes.public"
    label = "public"

    def ready(self) -> None:
        """Register prompts, which need the models to be loaded."""
        from evaluation.outcomes.public import asks, reversals  # noqa: F401, PLC0415
        from evaluation.outcomes.public.queries import shows_results  # noqa: PLC0415

        GIVEN_OUT.register(shows_results)
