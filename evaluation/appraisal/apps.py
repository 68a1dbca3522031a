from django.apps import AppConfig


class AppraisalConfig(AppConfig):
    name = "evaluation.appraisal"
    label = "appraisal"

    def ready(self) -> None:
        from evaluation.appraisal import todos  # noqa: F401, PLC0415 - registers to-dos once models are loaded
