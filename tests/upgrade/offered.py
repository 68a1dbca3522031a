"""Records what a release offers to programs: `python -m tests.upgrade.offered NAME [CHECKOUT]`.

Writes `releases/NAME/offered.txt`, which `test_offered.py` holds every later version to. Without CHECKOUT it records
this source. The list is made by the checkout's own code, in a process of its own, so this file imports none of ours.
"""

import os
import pkgutil
import re
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

import django
from django.core.management import BaseCommand, get_commands, load_command_class
from django.urls import URLResolver, get_resolver

PACKAGES = ("config", "workflows", "evaluation", "voting", "documents")
OURS = rf"(?:{'|'.join(PACKAGES)})"
SETTING = re.compile(r"""(?:\benv(?:\.\w+)?\(|\benviron(?:\.get\(|\[))\s*"([A-Z][A-Z_0-9]+)\"""")
OF_THE_MACHINE = {"PATH", "LANG", "LANGUAGE", "LC_ALL", "HOME"}


def offered(source):
    """Lines of "kind thing". Django is set up, with the code in `source`."""
    return {
        *routes(get_resolver().url_patterns),
        *commands(),
        *settings(source),
        *targets(source),
        *python_names(source),
    }


def routes(patterns, before="/"):
    """Without the names of their parts, which no caller sees."""
    for pattern in patterns:
        route = before + re.sub(r"<(?:(\w+):)?\w+>", lambda part: f"<{part[1] or 'str'}>", str(pattern.pattern))
        yield from routes(pattern.url_patterns, route) if isinstance(pattern, URLResolver) else [f"route {route}"]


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


def targets(source):
    phony = re.search(r"^\.PHONY:((?:.*\\\n)*.*)", (source / "Makefile").read_text("utf-8"), re.MULTILINE)
    return {f"make {target}" for target in phony[1].replace("\\", " ").split()}


def python_names(source):
    """What its READMEs and docs import, run with -m, or name by a dotted path."""
    pages = [
        *source.glob("README*.md"),
        *(page for top in ("docs", *PACKAGES) for page in (source / top).rglob("*.md")),
    ]
    for page in pages:
        text, package = page.read_text("utf-8"), ".".join(page.parent.relative_to(source).parts)
        names = set(re.findall(rf"(?:`|-m )({OURS}(?:\.\w+)+)", text))
        if package.startswith(PACKAGES):  # a README beside the code leaves its own package out
            names |= {f"{package}.{name}" for name in re.findall(r"`([a-z_]+(?:\.\w+)+)[`(]", text)}
        for module, imported in re.findall(rf"^\s*from ({OURS}[\w.]*) import ([\w, ]+)", text, re.MULTILINE):
            names |= {f"{module}.{name.split()[0]}" for name in imported.split(",") if name.strip()}
        yield from (f"python {name}" for name in names if exists(name))


def exists(name):
    try:
        pkgutil.resolve_name(name)
    except (ImportError, AttributeError):
        return False
    return True


def record(name, checkout=".", script=__file__):
    source, target = Path(checkout).resolve(), Path(__file__).parent / "releases" / name / f"{Path(script).stem}.txt"
    own = source / ".venv/bin/python"
    with TemporaryDirectory() as data:
        environment = {"PYTHONPATH": str(source), "DJANGO_SETTINGS_MODULE": "config.settings", "DATA_DIR": data}
        command = [own if own.exists() else sys.executable, "-P", script, "--here"]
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
