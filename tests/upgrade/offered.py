"""Records what a release offers to its users: `python -m tests.upgrade.offered NAME [CHECKOUT]`.

Writes `releases/NAME/offered.txt`, which `test_offered.py` holds every later version to. Without CHECKOUT it records
this source. The list is made by the checkout's own code, in a process of its own, so this file imports no test.
"""

import os
import re
import subprocess
import sys
from importlib.util import find_spec
from pathlib import Path
from tempfile import TemporaryDirectory

import django
from django.core.management import BaseCommand, get_commands, load_command_class
from django.urls import URLResolver, get_resolver

PACKAGES = ("config", "workflows", "evaluation", "voting", "documents")
OURS = rf"(?:{'|'.join(PACKAGES)})"
SETTING = re.compile(r"""(?:\benv(?:\.\w+)?\(|\benviron(?:\.get\(|\[))\s*"([A-Z][A-Z_0-9]+)\"""")
OF_THE_MACHINE = {"PATH", "LANG", "LANGUAGE", "LC_ALL", "HOME", "SYSTEMROOT", "HTTP_ACCEPT", "REQUEST_METHOD"}
# Pages behind the sign-in whose addresses stand in QR codes and subscribed calendars
HANDED_OUT = {"activity", "present_here"}
# Pages without sign-in whose addresses nobody prints, publishes or subscribes to
ONLY_LINKED = ("/components/", "/help/", "/language/", "/text-size/", "/set-up/", "/look-up/resolved/")
NOT_FOR_USERS = {"develop", "decisions", "explanation"}


def offered(source):
    """Lines of "kind thing". Django is set up, with the code in `source`."""
    return {
        *routes(get_resolver().url_patterns),
        *commands(),
        *settings(source),
        *targets(source),
        *programs(source),
        *all_placeholders(),
    }


def routes(patterns, before="/"):
    """Yield the addresses that leave the site, without the names of their parts, which no caller sees."""
    for pattern in patterns:
        route = before + re.sub(r"<(?:(\w+):)?\w+>", lambda part: f"<{part[1] or 'str'}>", str(pattern.pattern))
        if isinstance(pattern, URLResolver):
            yield from routes(pattern.url_patterns, route)
            continue
        is_open = not getattr(pattern.callback, "login_required", True) or route.startswith("/v/")
        if (is_open and not route.startswith(ONLY_LINKED)) or pattern.name in HANDED_OUT:
            yield f"route {route}"


def commands():
    of_django = set(BaseCommand().create_parser("", "")._option_string_actions)
    for name, app in get_commands().items():
        if app.startswith(PACKAGES):
            parser = load_command_class(app, name).create_parser("", name)
            yield f"command {name}"
            yield from (f"flag {name} {flag}" for flag in set(parser._option_string_actions) - of_django)
            for action in parser._actions:
                if action.dest not in {"verbosity", "database"}:
                    yield from (f"choice {name} {action.dest} {choice}" for choice in action.choices or ())


def settings(source):
    code = (file.read_text("utf-8") for package in PACKAGES for file in (source / package).rglob("*.py"))
    return {f"setting {name}" for text in code for name in SETTING.findall(text) if name not in OF_THE_MACHINE}


def user_docs(source):
    pages = [page for page in (source / "docs").rglob("*.md") if page.parent.name not in NOT_FOR_USERS]
    pages += [*source.glob("README*.md"), source / "voting/README.md"]
    return "\n".join(page.read_text("utf-8") for page in pages)


def targets(source):
    phony = re.search(r"^\.PHONY:((?:.*\\\n)*.*)", (source / "Makefile").read_text("utf-8"), re.MULTILINE)
    shown = set(re.findall(r"\bmake ([\w-]+)", user_docs(source)))
    return {f"make {target}" for target in phony[1].split() if target in shown}


def programs(source):
    """Return the modules that the user docs run with `python -m`."""
    names = re.findall(rf"-m ({OURS}(?:\.\w+)+)", user_docs(source))
    return {f"program {name}" for name in names if find_spec(name)}


def all_placeholders():
    from documents.facts import PAPERS  # noqa: PLC0415 - of the checkout, which is on the path only in its own process
    from documents.templates.guide import placeholders  # noqa: PLC0415

    return {f"placeholder {name}" for kind in PAPERS for name in _names(placeholders(kind))}


def _names(placeholders):
    for placeholder in placeholders:
        yield placeholder.name
        yield from _names(placeholder.inside)


def record(name, checkout="."):
    source, target = Path(checkout).resolve(), Path(__file__).parent / "releases" / name / "offered.txt"
    own = source / ".venv/bin/python"
    with TemporaryDirectory() as data:
        environment = {"PYTHONPATH": str(source), "DJANGO_SETTINGS_MODULE": "config.settings", "DATA_DIR": data}
        command = [own if own.exists() else sys.executable, "-P", __file__, "--here"]
        lines = subprocess.check_output(command, cwd=source, env=os.environ | environment)
    target.parent.mkdir(exist_ok=True)
    target.write_bytes(lines)


if __name__ == "__main__":
    if sys.argv[1:] == ["--here"]:
        django.setup()
        sys.stdout.write("".join(f"{line}\n" for line in sorted(offered(Path.cwd()))))
    elif len(sys.argv) in {2, 3}:
        record(*sys.argv[1:])
    else:
        raise SystemExit(__doc__)
