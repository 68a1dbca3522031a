from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from evaluation.cases.models import Case
from evaluation.roster.models import Congress, Department, DeputyGroup, Mandate, Membership, Term
from evaluation.suggestion.states import Kind, Satisfaction, State, Supervision


class Suggestion(Case):
    """A deputy's suggestion, criticism or opinion (建议、批评和意见), written alone, jointly or by a delegation.

    A motion (议案) is written and signed in the same way, so one that is none goes on as a suggestion in the same row.
    """

    term = models.ForeignKey(Term, models.PROTECT, related_name="suggestions")
    kind = models.CharField(_("Submission type"), max_length=10, choices=Kind, default=Kind.SUGGESTION)
    delegation = models.ForeignKey(
        DeputyGroup, models.PROTECT, null=True, blank=True, related_name="+", verbose_name=_("On behalf of")
    )
    delegation_signed_at = models.DateTimeField(null=True, blank=True)  # its leader says that it agrees
    wished = models.CharField(_("Preferred handling unit"), max_length=100, blank=True)
    state = models.CharField(max_length=14, choices=State, default=State.DRAFT)
    series = models.CharField(
        _("Session"), max_length=60, blank=True
    )  # 十五届人大三次会议, 闭会期间: numbers run in it
    number = models.PositiveIntegerField(_("Number"), null=True, blank=True)
    accepted_on = models.DateField(null=True, blank=True)  # in whose year it is counted
    field = models.CharField(
        _("Policy area"), max_length=20, blank=True
    )  # 财政经济, 农业农村: as the rules name it then
    was_motion = models.BooleanField(default=False)
    from_voters = models.BooleanField(default=False)  # what voters told at a station or before the evaluation
    met_on = models.DateField(null=True, blank=True)  # the department talked with the deputies in person
    is_confidential = models.BooleanField(_("Only visible to those handling it"), default=False)
    clock_from = models.DateField(
        null=True, blank=True
    )  # submission, hand-over, answer: what is due now counts from it
    extended_to = models.DateField(_("Extended to"), null=True, blank=True)
    longer_until = models.DateField(_("Requested deadline"), null=True, blank=True)  # the department asks for more time
    turn = models.PositiveSmallIntegerField(default=0)  # the answer that is rated; a promise that was kept is one, too
    merged_into = models.ForeignKey(
        "self", models.PROTECT, null=True, blank=True, related_name="merged", db_index=False
    )
    supervision = models.CharField(_("Supervised by"), max_length=10, choices=Supervision, blank=True)  # of a key one
    supervisor = models.CharField(_("Supervisor"), max_length=40, blank=True)
    published_on = models.DateField(null=True, blank=True)  # the answer
    lock_version = models.PositiveIntegerField(default=0)
    # last in the row: lists of ten years read past no long text
    situation = models.TextField(_("Background and problem"))
    proposal = models.TextField(_("What you suggest"))

    class Meta:
        ordering = ["-pk"]
        # lists of fifty thousand are counted and paged, and a year's figures found, without reading a row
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


class Signer(models.Model):
    """Who raised it. The first one leads; the others have signed once they have said so themselves."""

    suggestion = models.ForeignKey(Suggestion, models.CASCADE, related_name="signers", db_index=False)
    mandate = models.ForeignKey(Mandate, models.PROTECT, related_name="signed_suggestions")
    leads = models.BooleanField(default=False)
    signed_at = models.DateTimeField(null=True, blank=True)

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
    """A department that handles a suggestion: one leads and answers (主办), others tell it what they think (会办)."""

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
    """What the leading department answered. The class is kept as it was worded then: rules change."""

    suggestion = models.ForeignKey(Suggestion, models.CASCADE, related_name="replies")
    turn = models.PositiveSmallIntegerField()
    text = models.TextField(_("Answer"))
    answer_class = models.CharField(max_length=20, blank=True)
    letter = models.CharField(max_length=4, blank=True)
    class_words = models.CharField(max_length=100, blank=True)
    contact = models.CharField(_("Contact name and phone number"), max_length=80)
    document_number = models.CharField(_("Document number"), max_length=60, blank=True)  # of the department's register
    due_on = models.DateField(null=True, blank=True)  # the last day for it, as it was then
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+")
    made_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["suggestion", "turn"], name="suggestion_reply_once")]

    def __str__(self) -> str:
        return f"{self.suggestion_id} {self.turn}"


class Rating(models.Model):
    """What one signer says of an answer: how it was handled, and what came of it, are two questions."""

    signer = models.ForeignKey(Signer, models.CASCADE, related_name="ratings", db_index=False)
    turn = models.PositiveSmallIntegerField()
    process = models.CharField(_("How it was handled"), max_length=10, choices=Satisfaction)
    result = models.CharField(_("What was achieved"), max_length=10, choices=Satisfaction)
    reason = models.CharField(_("Specific comments"), max_length=300, blank=True)
    made_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["pk"]
        indexes = [models.Index(fields=["signer", "turn", "process", "result"], name="rating_counted")]
        constraints = [models.UniqueConstraint(fields=["signer", "turn"], name="suggestion_rating_once")]

    def __str__(self) -> str:
        return f"{self.signer_id} {self.turn}"


class LocalRules(models.Model):
    """The rules of an office from a day on; what was handed over before goes on by the earlier ones."""

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="suggestion_rules")
    since = models.DateField()
    data = models.JSONField()  # as `schemes.rules_from` reads it
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+")
    made_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["since", "pk"]

    def __str__(self) -> str:
        return f"{self.congress_id} {self.since}"
