from django.db import models
from django.db.models import Q
from django.utils.functional import cached_property
from django.utils.translation import gettext_lazy as _

from evaluation.base.cases.models import Case
from evaluation.base.core.rule_books import RulesVersion
from evaluation.base.roster.models import Department, DeputyGroup, Mandate, Membership, Term
from evaluation.work.suggestion.states import Satisfaction, State, SuggestionKind, Supervision

# Selects imported replies whose category says that work continues, but which give no date to follow up.
GOES_ON = Q(promised_on=None, is_done=False, class_words__regex="正在(着手)?解决|(已经|或者)列入(工作)?计划")


class Suggestion(Case):
    """A deputy's suggestion, criticism or opinion (建议、批评和意见), written alone, jointly or by a delegation.

    Motions (议案) are written and signed the same way and share this model, so one can become a suggestion in place.
    """

    term = models.ForeignKey(Term, models.PROTECT, related_name="suggestions")
    kind = models.CharField(
        _("Submission type"), max_length=10, choices=SuggestionKind, default=SuggestionKind.SUGGESTION
    )
    delegation = models.ForeignKey(
        DeputyGroup, models.PROTECT, null=True, blank=True, related_name="+", verbose_name=_("On behalf of")
    )
    delegation_signed_at = models.DateTimeField(null=True, blank=True)  # when its leader confirmed agreement
    wished = models.CharField(_("Preferred handling unit"), max_length=100, blank=True)
    state = models.CharField(max_length=14, choices=State, default=State.DRAFT)
    series = models.CharField(
        _("Session"), max_length=60, blank=True
    )  # the numbering series, such as 十五届人大三次会议 or 闭会期间
    number = models.PositiveIntegerField(_("Number"), null=True, blank=True)
    accepted_on = models.DateField(null=True, blank=True)  # determines the year in statistics
    field = models.CharField(
        _("Policy area"), max_length=20, blank=True
    )  # such as 财政经济 or 农业农村, as named in the rules at the time
    was_motion = models.BooleanField(default=False)
    from_voters = models.BooleanField(default=False)  # raised by voters at a station or before an evaluation
    met_on = models.DateField(null=True, blank=True)  # when the unit met the deputies in person
    is_confidential = models.BooleanField(_("Only visible to those handling it"), default=False)
    clock_from = models.DateField(
        null=True, blank=True
    )  # start of the current deadline: the date of submission, assignment or reply
    reply_by = models.DateField(null=True, blank=True)  # the deadline (办理期限) in the imported list
    extended_to = models.DateField(_("Extended to"), null=True, blank=True)
    longer_until = models.DateField(_("Requested deadline"), null=True, blank=True)  # a pending extension request
    missed_on = models.DateField(null=True, blank=True)  # a deadline that had passed before more time was asked for
    # the value of `turn` when the lead unit was assigned
    assigned_in_turn = models.PositiveSmallIntegerField(default=0, db_default=0)
    listed_units = models.CharField(
        max_length=300, blank=True, default="", db_default=""
    )  # the units named in the imported list, with the lead unit first
    turn = models.PositiveSmallIntegerField(default=0)  # the rating round; each reply or kept promise starts one
    merged_into = models.ForeignKey(
        "self", models.PROTECT, null=True, blank=True, related_name="merged", db_index=False
    )
    # set for a key suggestion
    supervision = models.CharField(_("Supervised by"), max_length=10, choices=Supervision, blank=True)
    supervisor = models.CharField(_("Supervisor"), max_length=40, blank=True)
    published_on = models.DateField(null=True, blank=True)  # when the reply was published
    lock_version = models.PositiveIntegerField(default=0)
    # Long text columns come last, so that list queries over ten years of rows need not read past them.
    situation = models.TextField(_("Background and problem"))
    proposal = models.TextField(_("What you suggest"))

    class Meta:
        ordering = ["-pk"]
        # Covering indexes for counting and paginating fifty thousand rows, and for annual statistics.
        indexes = [
            models.Index(
                fields=["term", "case_ptr", "state", "clock_from", "is_confidential", "kind", "supervision"],
                name="suggestion_listed",
            ),
            models.Index(
                fields=["term", "state", "clock_from", "is_confidential", "case_ptr"], name="suggestion_waiting"
            ),
            models.Index(
                fields=[
                    "accepted_on",
                    "term",
                    "kind",
                    "state",
                    "case_ptr",
                    "field",
                    "series",
                    "delegation",
                    "was_motion",
                    "published_on",
                    "supervision",
                    "met_on",
                ],
                name="suggestion_counted",
            ),
            models.Index(fields=["merged_into"], condition=Q(merged_into__isnull=False), name="suggestion_merged"),
        ]
        constraints = [
            models.UniqueConstraint(
                fields=["term", "kind", "series", "number"],
                condition=Q(number__isnull=False),
                name="suggestion_number_once",
            ),
        ]

    def get_state_display(self) -> str:  # type: ignore[no-redef]  # Django lets a model define it
        return str(_("Being solved or planned") if self.is_planned else State(self.state).label)

    @cached_property
    def is_planned(self) -> bool:
        """Return whether the suggestion is closed but its reply says that work continues, without giving a date.

        Lists annotate this value from `queries.PLANNED_WITHOUT_DAY` instead.
        """
        return self.state == State.CLOSED and self.replies.filter(GOES_ON, turn=self.turn).exists()


class Signer(models.Model):
    """The lead signer or a co-signer. `signed_at` is null until a co-signer signs personally."""

    suggestion = models.ForeignKey(Suggestion, models.CASCADE, related_name="signers", db_index=False)
    mandate = models.ForeignKey(Mandate, models.PROTECT, related_name="signed_suggestions")
    leads = models.BooleanField(default=False)
    signed_at = models.DateTimeField(null=True, blank=True)
    # This deputy's suggestion was merged into this one. The deputy rates the reply, but is not a co-signer.
    by_merger = models.BooleanField(default=False, db_default=False)

    class Meta:
        ordering = ["-leads", "pk"]
        indexes = [models.Index(fields=["suggestion", "leads", "mandate"], name="signer_found")]
        constraints = [
            models.UniqueConstraint(fields=["suggestion", "mandate"], name="suggestion_signer_once"),
            models.UniqueConstraint(fields=["suggestion"], condition=Q(leads=True), name="signer_one_leads"),
        ]

    def __str__(self) -> str:
        return f"{self.suggestion_id} {self.mandate_id}"


class Handling(models.Model):
    """A unit assigned to a suggestion. The lead unit (主办) replies; supporting units (会办) send it comments."""

    suggestion = models.ForeignKey(Suggestion, models.CASCADE, related_name="handlings", db_index=False)
    department = models.ForeignKey(Department, models.PROTECT, related_name="handlings")
    leads = models.BooleanField(default=False)
    opinion = models.TextField(_("Comments for lead unit"), blank=True)

    class Meta:
        ordering = ["-leads", "pk"]
        indexes = [models.Index(fields=["suggestion", "leads", "department"], name="handling_found")]
        constraints = [
            models.UniqueConstraint(fields=["suggestion", "department"], name="suggestion_handling_once"),
            models.UniqueConstraint(fields=["suggestion"], condition=Q(leads=True), name="handling_one_leads"),
        ]

    def __str__(self) -> str:
        return f"{self.suggestion_id} {self.department_id}"


class Reply(models.Model):
    """The lead unit's reply. It never changes, so it keeps its own copy of the category and the promise."""

    suggestion = models.ForeignKey(Suggestion, models.CASCADE, related_name="replies")
    turn = models.PositiveSmallIntegerField()
    text = models.TextField(_("Answer"))
    answer_class = models.CharField(max_length=20, blank=True)
    letter = models.CharField(max_length=4, blank=True)
    class_words = models.CharField(max_length=100, blank=True)
    contact = models.CharField(_("Contact name and phone number"), max_length=80)
    document_number = models.CharField(_("Document number"), max_length=60, blank=True)  # issued by the unit
    due_on = models.DateField(null=True, blank=True)  # the deadline at the time of the reply
    department = models.ForeignKey(Department, models.PROTECT, null=True, blank=True, related_name="+")
    is_done = models.BooleanField(default=False, db_default=False)  # the reply says that the problem has been solved
    promise = models.CharField(max_length=200, blank=True, default="", db_default="")
    promised_on = models.DateField(null=True, blank=True)
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+")
    made_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["suggestion", "turn"], name="suggestion_reply_once")]

    def __str__(self) -> str:
        return f"{self.suggestion_id} {self.turn}"


class Rating(models.Model):
    """One signer's rating of a reply. Handling and result are rated separately; an import may give only one."""

    signer = models.ForeignKey(Signer, models.CASCADE, related_name="ratings", db_index=False)
    turn = models.PositiveSmallIntegerField()
    process = models.CharField(_("How it was handled"), max_length=10, choices=Satisfaction, blank=True)
    result = models.CharField(_("What was achieved"), max_length=10, choices=Satisfaction, blank=True)
    reason = models.CharField(_("Specific comments"), max_length=300, blank=True)
    made_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["pk"]
        indexes = [models.Index(fields=["signer", "turn", "process", "result"], name="rating_counted")]
        constraints = [models.UniqueConstraint(fields=["signer", "turn"], name="suggestion_rating_once")]

    def __str__(self) -> str:
        return f"{self.signer_id} {self.turn}"


class LocalRules(RulesVersion):
    """An office's rules for handling suggestions."""


class Intake(models.Model):
    """The options and files uploaded with a list of suggestions, kept until it is saved. A user has at most one."""

    by = models.OneToOneField(Membership, models.CASCADE, related_name="+")
    series = models.CharField(max_length=60)
    raised_on = models.DateField(null=True, blank=True)  # the default for rows without a date
    accepted_on = models.DateField(null=True, blank=True)  # None: each was accepted on the day it was raised
    handed_over_on = models.DateField(null=True, blank=True)  # None: they have not been handed over yet
    made_at = models.DateTimeField(auto_now_add=True)

    def __str__(self) -> str:
        return self.series

    @property
    def job_key(self) -> str:
        return f"intake:{self.pk}"


class IntakeFile(models.Model):
    """The uploaded file of one suggestion, and its text once it has been extracted."""

    intake = models.ForeignKey(Intake, models.CASCADE, related_name="files")
    name = models.CharField(max_length=200)
    is_read = models.BooleanField(default=False)
    refusal = models.TextField(blank=True)  # why no text could be extracted
    text = models.TextField(blank=True)
    data = models.BinaryField()

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.name
