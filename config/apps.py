from django.apps import AppConfig
from django.db.backends.signals import connection_created
from django.utils.module_loading import autodiscover_modules

import config.celery  # noqa: F401 - the application through which jobs are sent
from config.options.databases import tune_planner
from documents.forms.signals import form_saved
from evaluation.base.core.signals import event_logged
from voting.signals import count_certified, poll_opening, poll_voided


class ConfigConfig(AppConfig):
    name = "config"

    def ready(self) -> None:
        connection_created.connect(tune_planner)
        autodiscover_modules("navigation")  # each app's menu entries, search and guides
        from config.options import checks  # noqa: F401, PLC0415 - registers itself, once the models are there
        from config.web.sendings import record_sending  # noqa: PLC0415 - needs the models

        form_saved.connect(record_sending)
        self._keep_copies()

    def _keep_copies(self) -> None:
        from config.backups import routine, signs  # noqa: F401, PLC0415 - as above
        from workflows.jobs.sweeper import on_sweep  # noqa: PLC0415

        event_logged.connect(routine.on_event)
        poll_opening.connect(routine.before_vote)
        count_certified.connect(routine.after_vote)
        poll_voided.connect(routine.after_vote)
        on_sweep(routine.plan_copy, on_any_date=True)
        on_sweep(routine.plan_delivery, on_any_date=True)
