from django.apps import AppConfig


class StationConfig(AppConfig):
    name = "evaluation.work.station"
    label = "station"

    def ready(self) -> None:
        """Register prompts, to-dos, private titles, voter feedback and links, which need the loaded models."""
        from evaluation.work.station import asks, feedback, links, privacy, reversals, todos  # noqa: F401, PLC0415
