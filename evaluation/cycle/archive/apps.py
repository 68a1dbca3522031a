from importlib import import_module

from django.apps import AppConfig
from django.db.models.signals import post_migrate, pre_delete
from django.utils.module_loading import autodiscover_modules

from evaluation.base.core.hooks import FINAL_FILE, ISSUED_FILE, KEPT_FILE, RENDER_FOR_OFFICE
from evaluation.base.core.signals import event_logged
from evaluation.cycle.meeting.hooks import TO_PRINT_AGAIN
from evaluation.cycle.result.hooks import DOWNLOADED, GIVEN_OUT
from voting.hooks import FINAL_BALLOT, PAPER_BALLOT


class ArchiveConfig(AppConfig):
    name = "evaluation.cycle.archive"
    label = "archive"

    def ready(self) -> None:
        """Each app registers its papers in its `catalogue.py`. Settled rectification asks for its supplement."""
        from evaluation.cycle.archive.actions.second_reports import ask_for_second_supplement  # noqa: PLC0415
        from evaluation.cycle.archive.actions.step_supplements import ask_for_step_supplement  # noqa: PLC0415
        from evaluation.cycle.archive.actions.supplements import ask_for_supplement  # noqa: PLC0415 - needs the models
        from evaluation.cycle.archive.comparing.outdated import to_print_again  # noqa: PLC0415
        from evaluation.cycle.archive.letters.outgoing import final_file, issued_file  # noqa: PLC0415
        from evaluation.cycle.archive.receivers.changes import keep_place, note_change, note_deleted_item  # noqa: PLC0415
        from evaluation.cycle.archive.receivers.final_steps import keep_after_action, kept_file  # noqa: PLC0415
        from evaluation.cycle.archive.receivers.given_out import downloaded_titles, has_left_office  # noqa: PLC0415
        from evaluation.cycle.archive.receivers.paper_ballot import final_ballot, paper_ballot  # noqa: PLC0415
        from evaluation.cycle.archive.receivers.stale_drafts import ask_for_comparison  # noqa: PLC0415
        from evaluation.cycle.archive.receivers.upgrading import after_upgrade  # noqa: PLC0415
        from evaluation.cycle.archive.style.templating import render_own  # noqa: PLC0415

        PAPER_BALLOT.register(paper_ballot)
        FINAL_BALLOT.register(final_ballot)
        FINAL_FILE.register(final_file)
        ISSUED_FILE.register(issued_file)
        KEPT_FILE.register(kept_file)
        RENDER_FOR_OFFICE.register(render_own)
        TO_PRINT_AGAIN.register(to_print_again)
        autodiscover_modules("catalogue")
        import_module("evaluation.cycle.archive.todos")
        import_module("evaluation.cycle.archive.reversals")
        pre_delete.connect(keep_place, sender="plan.Plan")
        pre_delete.connect(note_deleted_item, sender="rectification.Item")
        GIVEN_OUT.register(has_left_office)
        DOWNLOADED.register(downloaded_titles)
        event_logged.connect(note_change)
        post_migrate.connect(after_upgrade, sender=self)
        event_logged.connect(ask_for_supplement)
        event_logged.connect(ask_for_second_supplement)
        event_logged.connect(ask_for_step_supplement)
        event_logged.connect(keep_after_action)
        event_logged.connect(ask_for_comparison)
