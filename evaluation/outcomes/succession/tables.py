"""The list of exit cases."""

from django.utils.translation import gettext_lazy as _
from django_tables2 import A

from evaluation.base.core.tables import Column, NumberColumn, StateColumn, Table, by_name
from evaluation.outcomes.succession.models import ExitCase
from evaluation.outcomes.succession.states import ENDING, ExitState


class ExitCasesTable(Table):
    list_key = "succession.exit_cases"
    title = _("Talks and resignations")
    search = by_name("mandate__deputy__")
    name = Column(
        _("Deputy"),
        accessor="mandate__distinct_name",
        order_by="mandate__deputy__pinyin",
        linkify=("exit_case", [A("code")]),
    )
    term = NumberColumn(_("Term number"), accessor="mandate__term__number")
    grounds = Column(_("Grounds for the case"))
    state = StateColumn(_("Status"), marks=dict.fromkeys([*ENDING, ExitState.CLOSED], "done"))

    def render_grounds(self, record: ExitCase) -> str:
        return "；".join(ground["text"] for ground in record.grounds)
