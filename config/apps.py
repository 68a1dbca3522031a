from django.apps import AppConfig
from django.db.backends.signals import connection_created
from django.utils.module_loading import autodiscover_modules

from config.options.databases import tune_planner


class ConfigConfig(AppConfig):
    name = "config"

    def ready(self) -> None:
        connection_created.connect(tune_planner)
        autodiscover_modules("navigation")  # each app's menu entries, search and guides
        from config.options import checks  # noqa: F401, PLC0415 - registers itself, once the models are there
