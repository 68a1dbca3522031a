from django.apps import AppConfig


class ReportConfig(AppConfig):
    name = "evaluation.cycle.report"
    label = "report"

    def ready(self) -> None:
        from evaluation.cycle.report import reversals  # noqa: F401, PLC0415 - it needs the loaded models
