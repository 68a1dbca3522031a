from typing import Any, ClassVar, cast

from django.db import models

from evaluation.base.roster.models.congress import Congress


class KnownRepeat(models.Model):
    """Two differing rows confirmed as the same person, so that a repeat import does not ask again."""

    congress = models.ForeignKey(Congress, models.CASCADE, related_name="+")
    digest = models.CharField(max_length=64)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["congress", "digest"], name="repeat_once")]

    def __str__(self) -> str:
        return self.digest


class KnownColumn(models.Model):
    """What a column of this office's tables holds, matched by hand once."""

    congress = models.ForeignKey(Congress, models.CASCADE, related_name="known_columns")
    word = models.CharField(max_length=60)  # as the header says
    field = models.CharField(max_length=20, blank=True)  # of `parsing.headers.WORDS`; empty: not read

    class Meta:
        constraints = [models.UniqueConstraint(fields=["congress", "word"], name="column_once")]

    def __str__(self) -> str:
        return self.word


class TableImport(models.Model):
    """An uploaded table: waiting in its preview with its file, then saved with what is needed to undo it."""

    congress = models.ForeignKey(Congress, models.CASCADE, related_name="+")
    by = models.ForeignKey("roster.Membership", models.PROTECT, related_name="+")
    kind = models.CharField(max_length=20)  # of an `importing.Importer`
    target = models.CharField(max_length=40, blank=True)  # the code of what it is imported into
    file_name = models.CharField(max_length=120)
    data = models.BinaryField()  # emptied on saving
    answers = models.JSONField(default=dict)
    made_at = models.DateTimeField(auto_now_add=True)
    saved_at = models.DateTimeField(null=True, blank=True)
    summary = models.CharField(max_length=200, blank=True)
    undo = models.JSONField(default=dict)  # empty: there is nothing to take back
    undone_at = models.DateTimeField(null=True, blank=True)
    removed = models.JSONField(null=True, blank=True)  # from the imports that it replaced: `saving.removals.Removal`
    replaced_by = models.ForeignKey(
        "self", models.SET_NULL, null=True, blank=True, related_name="replaced", db_index=False
    )

    class Meta:
        ordering = ["-pk"]

    def __str__(self) -> str:
        return self.file_name

    @property
    def has_undo(self) -> bool:
        return bool(self.undo or self.removed) and not self.undone_at

    @property
    def is_standing(self) -> bool:
        """Return whether it saved something, and was neither undone nor replaced."""
        return self.has_undo and not self.replaced_by_id


class SavedRosters(models.Manager["RosterImport"]):
    def get_queryset(self) -> models.QuerySet["RosterImport"]:
        return super().get_queryset().filter(kind=RosterImport.KIND).exclude(undo={})


class RosterImport(TableImport):
    """The import of a roster that changed something."""

    KIND = "roster"

    objects: ClassVar[SavedRosters] = SavedRosters()

    class Meta:
        proxy = True

    @property
    def created(self) -> dict[str, list[str]]:
        """Return the primary keys of the rows that it made, by model."""
        return cast("dict[str, list[str]]", self.undo["created"])

    @property
    def changed(self) -> dict[str, dict[str, Any]]:
        """Return what it changed: model → primary key → field → [before, after]."""
        return cast("dict[str, dict[str, Any]]", self.undo["changed"])


class KnownAnswer(models.Model):
    """What a column or a value means in this office's tables of one kind, asked once."""

    congress = models.ForeignKey(Congress, models.CASCADE, related_name="+")
    memory = models.CharField(max_length=40)  # `importing.Importer.memory`
    question = models.CharField(max_length=100)  # "column:WORD" or "value:FIELD:TEXT"
    answer = models.CharField(max_length=60, blank=True)

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["congress", "memory", "question"], name="answer_once")]

    def __str__(self) -> str:
        return self.question
