from django.apps import AppConfig
from django.db.backends.signals import connection_created

from config.databases import enlarge_statement_cache


class ConfigConfig(AppConfig):
    name = "config"

    def ready(self) -> None:
        from config import checks  # noqa: F401, PLC0415 - registers itself, once the models are there

        connection_created.connect(enlarge_statement_cache)
