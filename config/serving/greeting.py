"""What `serve` says in the terminal, in the language of the terminal."""

from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop

from config.serving.programs import Prepared
from evaluation.base.core.installation import demonstration
from evaluation.base.roster.accounts.demo_accounts import demo_accounts
from evaluation.base.roster.actions.setting_up import set_up_path
from evaluation.base.roster.models import Congress
from workflows.management.account_lines import account_lines
from workflows.management.terminal import terminal_language


def for_site(address: str, *, is_demo: bool) -> Prepared:
    page, lines = address, [address, ""]
    if is_demo:
        if demo_accounts():
            lines += [
                _both(gettext_noop("Start here: open this address on this computer and select “Take the tour”.")),
                "",
            ]
        with translation.override(terminal_language()):
            lines += [*account_lines(), ""]
    if demonstration.is_unfinished():
        lines += [
            _both(gettext_noop("The other offices follow in a minute or two. The site shows how far they are.")),
            "",
        ]
    lines.append(_both(gettext_noop("Data: %(folder)s. Ctrl-C stops everything."), folder=settings.DATA_DIR))
    if not Congress.objects.exists():
        page = f"{address}{set_up_path()}"
        lines.append(_both(gettext_noop("Nothing is set up here yet. Open %(page)s in a browser."), page=page))
    greeting = "".join(f"\n  {line}".rstrip(" ") for line in "\n".join(lines).split("\n"))
    return Prepared(first_page=page, greeting=greeting, farewell=_farewell())


def for_damage(address: str) -> Prepared:
    greeting = _both(gettext_noop("The data is damaged. Open %(page)s on this computer to restore it."), page=address)
    return Prepared(first_page=address, greeting=f"\n{greeting}", farewell=_farewell())


def _farewell() -> str:
    return _both(gettext_noop("Stopped. The data is kept."))


def _both(message: str, **facts: object) -> str:
    """In the terminal's language, then in Chinese: many computers of Chinese offices are set to English."""
    versions = []
    for language in (terminal_language(), "zh-hans"):
        with translation.override(language):
            versions.append(_(message) % facts)
    return "\n".join(dict.fromkeys(versions))
