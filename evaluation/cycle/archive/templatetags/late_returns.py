"""What a county filed or sealed before the last of its towns' returns came."""

from django import template
from django.utils.translation import gettext as _

from evaluation.cycle.archive.bundles.index import SENT_UP
from evaluation.cycle.archive.filing.finals import current_final
from evaluation.cycle.archive.queries import current_bundle, last_return_at
from evaluation.cycle.plan.models import Plan

register = template.Library()


@register.simple_tag
def before_last_return(plan: Plan) -> list[str]:
    """A sentence for each download for the city, and for the bundle. A final version has a warning of its own."""
    came = last_return_at(plan)
    if came is None:
        return []
    is_signed = current_final(plan.congress, None, f"county_report-{plan.year}-higher")
    endings = (".xlsx",) if is_signed else (".xlsx", ".docx")
    sent = plan.papers.filter(file_name__startswith=SENT_UP, uploaded=False).order_by("pk")
    last = {row[0]: row[1:] for row in sent.values_list("file_name", "made_at", "is_obsolete")}
    older = _("%s: if the higher congress is to have the new figures, download it again.")
    unsent = _("%s is no longer archived. Download the file that you send.")
    lines = [
        (unsent if is_obsolete else older) % name
        for name, (made_at, is_obsolete) in last.items()
        if name.endswith(endings) and (is_obsolete or made_at < came)
    ]
    if (bundle := current_bundle(plan)) and bundle.sealed_at < came:
        lines.append(_("The bundle: if figures have changed, seal a correction."))
    return lines
