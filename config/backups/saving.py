"""A backup as a download."""

from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryFile
from typing import IO, Any

from django.conf import settings
from django.http import StreamingHttpResponse
from django.utils import timezone
from django.utils.http import content_disposition_header

from config.backups import file as backup
from config.backups.errors import FilesMissing, NoKey
from config.backups.keys import key_in_use, mark_of
from documents.sandbox.limits import MEGABYTE
from evaluation.base.core.audit import log_event
from evaluation.base.roster.accounts.keepers import highest_congresses
from evaluation.base.roster.models import Membership
from evaluation.base.roster.queries.people import system_membership
from workflows.health import backed_up


def send_backup(by: Membership, *, accept_missing: bool) -> StreamingHttpResponse:
    """Raises NoKey, FilesMissing."""
    if not key_in_use():
        raise NoKey
    lost = backup.accept_missing() if accept_missing else []
    file = TemporaryFile(dir=Path(settings.DATA_DIR))  # noqa: SIM115 - closed when it has been sent
    try:
        _write(file)
    except BaseException:
        file.close()
        raise
    mark = mark_of(key_in_use())
    log_everywhere(by, "backup.save", key=mark, size=file.tell(), lost=len(lost))
    name = f"duty-{timezone.localtime():%Y%m%d-%H%M%S}-key{mark}.tar.gz.age"
    headers = {
        "Content-Length": str(file.tell()),
        "Content-Disposition": content_disposition_header(as_attachment=True, filename=name),
    }
    return StreamingHttpResponse(_pieces(file), content_type="application/octet-stream", headers=headers)


def log_everywhere(by: Membership, action: str, **details: Any) -> None:
    """Each of the highest congresses reads in its own log what concerns its data."""
    log_event(by, action, by.congress, **details)
    for other in highest_congresses().exclude(pk=by.congress_id):
        log_event(system_membership(other), action, other, username=by.user.username, **details)


def _write(file: IO[bytes]) -> None:
    if missing := backup.write_to(file):
        raise FilesMissing(count=len(missing), name=missing[0])


def _pieces(file: IO[bytes]) -> Iterator[bytes]:
    """A download that is broken off does not count as a backup."""
    with file:
        file.seek(0)
        while piece := file.read(MEGABYTE):
            yield piece
    backed_up()
