from django.apps import AppConfig


class SingleConfig(AppConfig):
    name = "evaluation.single"
    label = "single"
