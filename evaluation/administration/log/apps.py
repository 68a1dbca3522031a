from django.apps import AppConfig


class LogConfig(AppConfig):
    name = "evaluation.administration.log"
    label = "log"
