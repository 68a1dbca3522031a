from datetime import date

from django.conf import settings
from django.db import models
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.codes import CodeField


class AuditEvent(models.Model):
    """An entry of the audit log: who did what, and when. It is written in the action's transaction."""

    at = models.DateTimeField(auto_now_add=True)
    congress = models.ForeignKey("roster.Congress", models.PROTECT, null=True, related_name="+", db_index=False)
    user = models.ForeignKey(settings.AUTH_USER_MODEL, models.PROTECT, related_name="+")
    role = models.CharField(max_length=14)
    action = models.CharField(max_length=60)  # "<stage>.<action>", e.g. "meeting.call_vote"
    target_type = models.CharField(max_length=40)
    target_id = models.BigIntegerField()
    facts = models.JSONField(default=dict)

    class Meta:
        ordering = ["pk"]
        indexes = [models.Index(fields=["congress", "id"], name="event_of_congress")]

    def __str__(self) -> str:
        return f"{self.at:%Y-%m-%d %H:%M} {self.action} {self.target_type}:{self.target_id}"


class Recording(models.Model):
    """The record of an action that happened on paper or by telephone and was entered later.

    It stores when the action happened and whose action it was (the owner), and also when and by whom it was
    entered. With an owner, it was recorded on somebody's behalf (代录). Without one, the office entered its own work
    late (补录).
    """

    code = CodeField()
    congress = models.ForeignKey("roster.Congress", models.PROTECT, related_name="+")
    action = models.CharField(max_length=60)  # the transition's name
    target_type = models.CharField(max_length=40)
    target_id = models.BigIntegerField()
    about = models.CharField(max_length=120, blank=True)  # whom the action concerns, if not the owner
    happened_on = models.DateField()
    entered_at = models.DateTimeField(auto_now_add=True)
    entered_by = models.ForeignKey("roster.Membership", models.PROTECT, related_name="+", db_index=False)
    note = models.CharField(max_length=200, blank=True)
    # The owner is a deputy, an account, a department, or somebody who is known only by name.
    owner_name = models.CharField(max_length=120, blank=True)
    deputy = models.ForeignKey("roster.Deputy", models.PROTECT, null=True, blank=True, related_name="+")
    member = models.ForeignKey("roster.Membership", models.PROTECT, null=True, blank=True, related_name="+")
    department = models.ForeignKey("roster.Department", models.PROTECT, null=True, blank=True, related_name="+")
    withdrawn_at = models.DateTimeField(null=True, blank=True)  # set if the entry was a mistake
    dispute = models.CharField(max_length=500, blank=True)
    disputed_at = models.DateTimeField(null=True, blank=True)
    disputed_by = models.ForeignKey("roster.Membership", models.PROTECT, null=True, blank=True, related_name="+")
    answer = models.CharField(max_length=500, blank=True)
    answered_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["pk"]
        indexes = [
            models.Index(fields=["target_type", "target_id"], name="recording_target"),
            models.Index(
                fields=["congress"],
                condition=models.Q(disputed_at__isnull=False, answered_at=None),
                name="recording_disputed",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.owner} {self.happened_on}".strip()

    @property
    def owner(self) -> str:
        """Return the owner's name. For a deputy, this is the current name in the roster."""
        return self.deputy.distinct_name if self.deputy else self.owner_name


class Scan(models.Model):
    """A scan or photo of the paper behind a recording."""

    recording = models.ForeignKey(Recording, models.CASCADE, related_name="scans")
    name = models.CharField(max_length=120)
    file = models.FileField(upload_to="scans/%Y")

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.name

    @property
    def is_photo(self) -> bool:
        return self.name.endswith(".jpg")


class Job(models.Model):
    """A background job. The row is created in the caller's transaction; the broker carries only its ID.

    `kind` names a function registered in `workflows`; `facts` holds ids and flags, never a secret.
    """

    class State(models.TextChoices):
        WAITING = "waiting"
        CLAIMED = "claimed"
        DONE = "done"
        FAILED = "failed"
        UNCERTAIN = "uncertain"  # the worker died while sending: it may have been sent

    kind = models.CharField(max_length=40)
    # idempotency key
    key = models.CharField(max_length=120, unique=True)
    congress = models.ForeignKey("roster.Congress", models.PROTECT, null=True, related_name="+")
    facts = models.JSONField(default=dict)
    due_at = models.DateTimeField(default=timezone.now)
    state = models.CharField(max_length=10, choices=State, default=State.WAITING)
    attempts = models.PositiveSmallIntegerField(default=0)
    claimed_at = models.DateTimeField(null=True, blank=True)
    finished_at = models.DateTimeField(null=True, blank=True)
    done = models.PositiveIntegerField(default=0)  # progress
    of = models.PositiveIntegerField(default=0)  # total; 0 if unknown
    error = models.TextField(blank=True)  # shown to the user

    class Meta:
        ordering = ["due_at", "pk"]
        indexes = [models.Index(fields=["state", "due_at"], name="job_due")]

    def __str__(self) -> str:
        return f"{self.kind} {self.key} {self.state}"


class LastRun(models.Model):
    """The time of a named system event, such as the last sweep or backup. All servers share these rows."""

    name = models.CharField(max_length=20, primary_key=True)
    at = models.DateTimeField()

    def __str__(self) -> str:
        return f"{self.name} {self.at:%Y-%m-%d %H:%M}"


class SavedForm(models.Model):
    """A record that one sending of a form was saved, so that it is not saved again. See `config/web/sendings.py`."""

    key = models.CharField(max_length=64, primary_key=True)  # a digest, which reveals neither person nor entries
    at = models.DateTimeField(default=timezone.now, db_index=True)

    def __str__(self) -> str:
        return self.key


class Notice(models.Model):
    """An in-app notification: one per user and announcement.

    `text` is the English msgid and `facts` holds its parameters; it is translated when displayed
    (`evaluation.base.core.wording`). `link` is a URL on this site.
    """

    congress = models.ForeignKey("roster.Congress", models.PROTECT, related_name="+")
    user = models.ForeignKey(settings.AUTH_USER_MODEL, models.PROTECT, related_name="notices", db_index=False)
    about = models.CharField(max_length=100)  # the `key` passed to `announce`
    text = models.CharField(max_length=300)
    facts = models.JSONField(default=dict)
    link = models.CharField(max_length=200, blank=True)
    due_on = models.DateField(null=True, blank=True)
    made_at = models.DateTimeField(auto_now_add=True)
    read_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["-pk"]
        indexes = [models.Index(fields=["user", "read_at"], name="notice_unread")]
        constraints = [models.UniqueConstraint(fields=["about", "user"], name="notice_once")]

    def __str__(self) -> str:
        return f"{self.about}:{self.user_id}"


class Call(models.Model):
    """A notification to pass on by phone or SMS because the recipient has no working e-mail."""

    notice = models.OneToOneField(Notice, models.CASCADE, related_name="call")
    phone = models.CharField(_("phone"), max_length=30, blank=True)
    made_at = models.DateTimeField(null=True, blank=True)
    made_by = models.ForeignKey("roster.Membership", models.PROTECT, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["pk"]
        constraints = [
            models.CheckConstraint(
                name="call_made_by_somebody",
                condition=models.Q(made_at__isnull=True, made_by__isnull=True)
                | models.Q(made_at__isnull=False, made_by__isnull=False),
            ),
        ]

    def __str__(self) -> str:
        return f"{self.notice} {self.phone}"


class GroupChat(models.Model):
    """A WeCom, DingTalk or Feishu bot that posts reminders to a group chat."""

    congress = models.ForeignKey("roster.Congress", models.PROTECT, related_name="group_chats")
    name = models.CharField(_("Group chat name"), max_length=60)
    # the webhook URL contains a secret: show it only to administrators and never log it
    address = models.CharField(_("Bot address"), max_length=300)
    is_active = models.BooleanField(_("active"), default=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.name


class Todo(models.Model):
    """An open to-do (待办) with its assignee and due date.

    Derived data: `todos.refresh` creates and deletes these rows to match the state of their subject.
    The audit log records what was done and by whom.
    """

    key = models.CharField(max_length=120, unique=True)  # "<kind>:<subject>"; prevents duplicates
    kind = models.CharField(max_length=60)  # "report.draft"
    subject_type = models.CharField(max_length=40)  # "plan.assessment", "suggestion.suggestion"
    subject_id = models.BigIntegerField()
    period = models.CharField(max_length=40, blank=True)  # "plan:12"; empty outside an annual plan
    congress = models.ForeignKey("roster.Congress", models.CASCADE, related_name="+")
    # assignee: the member, else the deputy, else anyone with the role (in the group or department)
    role = models.CharField(max_length=14)
    group = models.ForeignKey("roster.DeputyGroup", models.CASCADE, null=True, related_name="+")
    department = models.ForeignKey("roster.Department", models.CASCADE, null=True, related_name="+")
    deputy = models.ForeignKey("roster.Deputy", models.CASCADE, null=True, related_name="+")
    member = models.ForeignKey("roster.Membership", models.CASCADE, null=True, related_name="+")
    due_on = models.DateField(null=True)
    expires_on = models.DateField(null=True)  # the last day on which it applies
    opened_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["due_on", "pk"]
        indexes = [
            models.Index(fields=["subject_type", "subject_id"], name="todo_subject"),
            models.Index(fields=["congress", "role"], name="todo_role"),
            models.Index(fields=["period", "due_on"], name="todo_period"),
            models.Index(fields=["expires_on"], name="todo_expires"),
        ]

    def __str__(self) -> str:
        return self.key

    def is_late_on(self, day: date) -> bool:
        """Return whether the to-do is overdue on `day`. One that expires, like the time to object, is never overdue."""
        return self.due_on is not None and self.due_on < day and self.expires_on is None


class ListColumns(models.Model):
    """The columns that an office chose for the Excel file of one list."""

    congress = models.ForeignKey("roster.Congress", models.CASCADE, related_name="+", db_index=False)
    list_key = models.CharField(max_length=120)
    columns = models.JSONField(default=list)  # [name, heading] in order; an empty column has no name

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["congress", "list_key"], name="list_columns_once")]

    def __str__(self) -> str:
        return self.list_key
