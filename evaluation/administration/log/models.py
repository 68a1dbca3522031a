from typing import Any

from django.core.signing import BadSignature, Signer
from django.db import models

from evaluation.base.roster.models import Congress

_SIGNER = Signer(salt="log seal")


class LogSeal(models.Model):
    """A digest over the events of an office since its last seal, and over that seal's digest.

    Each is signed when it is saved: whoever writes to the database without the SECRET_KEY makes none.
    """

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="log_seals")
    last_event = models.BigIntegerField()
    events = models.PositiveIntegerField()
    digest = models.CharField(max_length=64)
    made_at = models.DateTimeField(auto_now_add=True)
    file = models.FileField(upload_to="log", blank=True)  # where its events are, if no longer in the database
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
