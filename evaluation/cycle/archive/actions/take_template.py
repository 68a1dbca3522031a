from django.utils import timezone

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Congress, Membership
from evaluation.cycle.archive.models import OwnTemplate
from evaluation.cycle.archive.style.templating import checked_template
from evaluation.cycle.archive.transitions import GIVE_UP_TEMPLATE, TAKE_TEMPLATE


@action(TAKE_TEMPLATE)
def take_template(*, congress: Congress, kind: str, file_name: str, data: bytes, by: Membership) -> Logged[OwnTemplate]:
    """Take over the office's own wording of one kind of paper.

    Raises NotATemplate, FinishedPaper or InvalidTemplate, which names each broken placeholder with its place.
    """
    checked_template(congress, kind, data)
    own = OwnTemplate.objects.create(congress=congress, kind=kind, file=data, file_name=file_name[:120], uploaded_by=by)
    return Logged(own, {"kind": kind}, about=own)


@action(GIVE_UP_TEMPLATE)
def give_up_template(*, congress: Congress, kind: str, by: Membership) -> Logged[None]:
    """Go back to the standard wording; the own one stays on record."""
    own = OwnTemplate.objects.filter(congress=congress, kind=kind, given_up_at=None)
    last = own.last()
    own.update(given_up_at=timezone.now())
    return Logged(None, {"kind": kind} if last else None, about=last)
