from django.apps import AppConfig


class PublicConfig(AppConfig):
    name = "evaluation.outcomes.public"
    label = "public"

    def ready(self) -> None:
        """Register prompts, which need the models to be loaded."""
        from evaluation.cycle.result.tally.typing_mistakes import ask_if_given_out  # noqa: PLC0415
        from evaluation.outcomes.public import asks, reversals  # noqa: F401, PLC0415
        from evaluation.outcomes.public.queries import shows_results  # noqa: PLC0415

        ask_if_given_out.connect(shows_results)
