from typing import Any, ClassVar, cast

from django.db import models

from evaluation.base.roster.models.congress import Congress


class KnownRepeat(models.Model):
    """The office's confirmation that two differing rows are the same person, so that the next import does not ask."""

    congress = models.ForeignKey(Congress, models.CASCADE, related_name="+")
    digest = models.CharField(max_length=64)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["congress", "digest"], name="repeat_once")]

    def __str__(self) -> str:
        return self.digest


class KnownColumn(models.Model):
    """The meaning of a column heading in this office's tables, remembered after somebody matched it by hand."""

    congress = models.ForeignKey(Congress, models.CASCADE, related_name="known_columns")
    word = models.CharField(max_length=60)  # the text of the heading
    # a key of `parsing.headers.WORDS`; empty if the column is ignored
    field = models.CharField(max_length=20, blank=True)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["congress", "word"], name="column_once")]

    def __str__(self) -> str:
        return self.word


class TableImport(models.Model):
    """An uploaded table. It holds the file during the preview, and after saving holds the data needed to undo it."""

    congress = models.ForeignKey(Congress, models.CASCADE, related_name="+")
    by = models.ForeignKey("roster.Membership", models.PROTECT, related_name="+")
    kind = models.CharField(max_length=20)  # the kind of its `importing.Importer`
    target = models.CharField(max_length=40, blank=True)  # the code of the object that it is imported into
    file_name = models.CharField(max_length=120)
    data = models.BinaryField()  # the uploaded file; emptied when the import is saved
    answers = models.JSONField(default=dict)
    made_at = models.DateTimeField(auto_now_add=True)
    saved_at = models.DateTimeField(null=True, blank=True)
    summary = models.CharField(max_length=200, blank=True)
    undo = models.JSONField(default=dict)  # empty if there is nothing to undo
    undone_at = models.DateTimeField(null=True, blank=True)
    # what it removed from the imports that it replaced; see `saving.removals.Removal`
    removed = models.JSONField(null=True, blank=True)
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
        """Return whether the import saved something, and was neither undone nor replaced."""
        return self.has_undo and not self.replaced_by_id


class SavedRosters(models.Manager["RosterImport"]):
    def get_queryset(self) -> models.QuerySet[RosterImport]:
        return super().get_queryset().filter(kind=RosterImport.KIND).exclude(undo={})


class RosterImport(TableImport):
    """A saved import of a roster that changed at least one row."""

    KIND = "roster"

    objects: ClassVar[SavedRosters] = SavedRosters()

    class Meta:
        proxy = True

    @property
    def created(self) -> dict[str, list[str]]:
        """Return the primary keys of the rows that the import created, by model."""
        return cast("dict[str, list[str]]", self.undo["created"])

    @property
    def changed(self) -> dict[str, dict[str, Any]]:
        """Return what the import changed: model → primary key → field → [before, after]."""
        return cast("dict[str, dict[str, Any]]", self.undo["changed"])


class KnownAnswer(models.Model):
    """The office's answer to an importer's question about a column or value, remembered for later imports."""

    congress = models.ForeignKey(Congress, models.CASCADE, related_name="+")
    memory = models.CharField(max_length=40)  # `importing.Importer.memory`
    question = models.CharField(max_length=100)  # "column:WORD" or "value:FIELD:TEXT"
    answer = models.CharField(max_length=60, blank=True)

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["congress", "memory", "question"], name="answer_once")]

    def __str__(self) -> str:
        return self.question
