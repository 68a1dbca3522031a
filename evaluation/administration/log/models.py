from typing import Any

from django.core.signing import BadSignature, Signer
from django.db import models

from evaluation.base.roster.models import Congress

_SIGNER = Signer(salt="log seal")


class LogSeal(models.Model):
    """A link in the hash chain over an office's event log: a digest of the previous seal and all events since.

    Each seal is signed with SECRET_KEY when it is saved, so access to the database is not enough to forge one.
    """

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="log_seals")
    last_event = models.BigIntegerField()
    events = models.PositiveIntegerField()
    digest = models.CharField(max_length=64)
    made_at = models.DateTimeField(auto_now_add=True)
    # holds the events once they have been moved out of the database
    file = models.FileField(upload_to="log", blank=True)
    signature = models.CharField(max_length=64)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.last_event} {self.digest[:12]}"

    def save(self, **options: Any) -> None:
        self.signature = _SIGNER.signature(self._signed())
        super().save(**options)

    def is_signed(self) -> bool:
        try:
            _SIGNER.unsign(f"{self._signed()}:{self.signature}")
        except BadSignature:
            return False
        return True

    def _signed(self) -> str:
        return f"{self.congress_id} {self.last_event} {self.events} {self.digest} {self.file.name}"
