import json
from argparse import ArgumentParser, ArgumentTypeError
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand, CommandError
from django.utils.translation import gettext as _

from documents.errors import Refusal
from evaluation.base.roster.actions.importing import import_roster
from evaluation.base.roster.comparing.preview import Preview, preview_of
from evaluation.base.roster.comparing.steps import ANSWER
from evaluation.base.roster.importing.read_for import read_for
from evaluation.base.roster.models import Congress
from evaluation.base.roster.parsing import KINDS
from evaluation.base.roster.presenters.preview_data import preview_data, refused
from evaluation.base.roster.queries.people import system_membership


class Command(BaseCommand):
    help = "Import a roster (.xlsx, .xls, .ods, .csv). Exit status 1 and nothing saved when there is an error."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("file", type=Path)
        parser.add_argument("--congress", required=True, help="code of the congress")
        parser.add_argument("--kind", choices=KINDS, help="told from the header when not given")
        parser.add_argument("--dry-run", action="store_true", help="show what would change and save nothing")
        parser.add_argument("--json", action="store_true", help="print each person and each finding as JSON")
        parser.add_argument(
            "--answer",
            action="append",
            default=[],
            type=_answer,
            metavar="QUESTION=ANSWER",
            help="what the table leaves open, once for each: votes:ROW=yes, person:ROW=0, level=city, "
            "cell:ROW:FIELD=TEXT; absent=no takes off the list whoever is not in the table",
        )

    def handle(self, *_args: Any, **options: Any) -> None:
        congress = Congress.objects.filter(code=options["congress"]).first()
        if congress is None:
            known = ", ".join(Congress.objects.values_list("code", flat=True)) or "-"
            raise CommandError(
                _("There is no congress with the code %(code)s. Known codes: %(known)s")
                % {"code": options["congress"], "known": known}
            )
        try:
            self._import(congress, options)
        except OSError as wrong:
            reason = _("The file cannot be opened: %(file)s") % {"file": options["file"]}
            self._report(refused(reason), as_json=options["json"])
            raise CommandError(reason) from wrong

    def _import(self, congress: Congress, options: dict[str, Any]) -> None:
        file, answers, data = options["file"], dict(options["answer"]), None
        try:
            parsed = read_for(congress, file.read_bytes(), options["kind"], answers=answers, name=file.stem)
            preview = preview_of(congress, parsed, answers)
            data = preview_data(preview)
            if preview.errors or not options["dry_run"]:
                by = system_membership(congress)
                import_roster(congress=congress, parsed=parsed, answers=answers, by=by, file_name=file.name)
        except Refusal as refusal:
            self._report(data or refused(*refusal.sentences()), as_json=options["json"])
            raise CommandError("\n".join(refusal.sentences())) from refusal
        self._report(data, as_json=options["json"])
        if not options["json"]:
            self._summary(preview, saved=not options["dry_run"])

    def _report(self, data: dict[str, Any], *, as_json: bool) -> None:
        if as_json:
            self.stdout.write(json.dumps(data, ensure_ascii=False, indent=2))
            return
        for finding in data["findings"]:
            kind = _("Error") if finding["severity"] == "error" else _("Warning")
            self.stdout.write(
                _("%(kind)s, row %(row)s %(column)s: %(text)s")
                % {**finding, "kind": kind, "column": finding["column"] or ""}
            )

    def _summary(self, preview: Preview, *, saved: bool) -> None:
        self.stdout.write(_("Saved.") if saved else _("Not saved (preview only)."))
        self.stdout.write(
            _("%(created)s created, %(changed)s changed, %(left)s unchanged, %(absent)s not in the spreadsheet.")
            % {
                "created": len(preview.created),
                "changed": len(preview.changed),
                "left": len(preview.left_alone),
                "absent": preview.absent,
            }
        )
        if preview.kind != "deputies":
            votes = {"votes": preview.totals.votes, "guests": preview.totals.guests}
            self.stdout.write(_("%(votes)s voting, %(guests)s non-voting") % votes)


def _answer(written: str) -> tuple[str, str]:
    answer = ANSWER.fullmatch(written)
    if answer is None:
        raise ArgumentTypeError(written)
    return answer[1], answer[2]
