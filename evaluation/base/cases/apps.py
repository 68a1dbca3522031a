from django.apps import AppConfig


class CasesConfig(AppConfig):
    name = "evaluation.base.cases"
    label = "cases"
