from django.apps import AppConfig
from django.db.backends.signals import connection_created
from django.db.models import CharField
from django.db.models.signals import post_migrate

from evaluation.base.core.lists.name_lookups import Matches, Mentions
from evaluation.base.core.lists.natural_order import add_sqlite_function


class CoreConfig(AppConfig):
    name = "evaluation.base.core"
    label = "core"

    def ready(self) -> None:
        from evaluation.base.core.free_text.search import make_indexes  # noqa: PLC0415 - models wait for all apps

        post_migrate.connect(make_indexes)
        connection_created.connect(add_sqlite_function)
        CharField.register_lookup(Matches)
        CharField.register_lookup(Mentions)
