from importlib import import_module

from django.apps import AppConfig
from django.db.models.signals import post_migrate, pre_delete
from django.utils.module_loading import autodiscover_modules


class ArchiveConfig(AppConfig):
    name = "evaluation.cycle.archive"
    label = "archive"

    def ready(self) -> None:
        """Each app registers its papers in its `catalogue.py`. Settled rectification asks for its supplement."""
        from evaluation.base.core import papers  # noqa: PLC0415
        from evaluation.base.core.audit import on_event  # noqa: PLC0415
        from evaluation.cycle.archive.actions.copies import compare_before_meeting, note_another_day  # noqa: PLC0415
        from evaluation.cycle.archive.actions.supplements import ask_for_supplement  # noqa: PLC0415 - needs the models
        from evaluation.cycle.archive.comparing.outdated import to_print_again  # noqa: PLC0415
        from evaluation.cycle.archive.hooks.changes import keep_place, note_change, note_deleted_item  # noqa: PLC0415
        from evaluation.cycle.archive.hooks.given_out import has_left_office  # noqa: PLC0415
        from evaluation.cycle.archive.hooks.paper_ballot import final_ballot, paper_ballot  # noqa: PLC0415
        from evaluation.cycle.archive.hooks.stale_drafts import ask_for_comparison  # noqa: PLC0415
        from evaluation.cycle.archive.hooks.upgrading import after_upgrade  # noqa: PLC0415
        from evaluation.cycle.archive.letters.outgoing import final_file, issued_file  # noqa: PLC0415
        from evaluation.cycle.archive.style.templating import render_own  # noqa: PLC0415
        from evaluation.cycle.meeting.beginning import about_to_begin, held_on_another_day  # noqa: PLC0415
        from evaluation.cycle.meeting.presenters import changes  # noqa: PLC0415
        from evaluation.cycle.result.tally.typing_mistakes import ask_if_given_out  # noqa: PLC0415
        from voting.access import hooks  # noqa: PLC0415

        hooks.paper_ballot, hooks.final_ballot = paper_ballot, final_ballot
        papers.final_file, papers.issued_file, papers.render_for = final_file, issued_file, render_own
        changes.to_print_again = to_print_again
        autodiscover_modules("catalogue")
        import_module("evaluation.cycle.archive.todos")
        import_module("evaluation.cycle.archive.reversals")
        pre_delete.connect(keep_place, sender="plan.Plan")
        pre_delete.connect(note_deleted_item, sender="rectification.Item")
        about_to_begin.connect(compare_before_meeting)
        held_on_another_day.connect(note_another_day)
        ask_if_given_out.connect(has_left_office)
        on_event(note_change)
        post_migrate.connect(after_upgrade, sender=self)
        on_event(ask_for_supplement)
        on_event(ask_for_comparison)
