"""What `make packages` does around its tools. `make try-packages` tries the files themselves."""

import hashlib
import subprocess
from dataclasses import replace

import pytest

from config import portable_folder
from config.installers import __main__ as installers
from config.installers import contents, debian, pythons, trimming
from config.places import PACKAGED, ROOT, default_data_folder


def test_all_platforms_have_one_python_that_the_product_runs_on_and_every_package_a_hash():
    platforms = (pythons.WINDOWS, *debian.ARCHITECTURES)
    (version,) = {pythons.minor_version(platform) for platform in platforms}
    assert version == (ROOT / ".python-version").read_text().strip()
    assert version in portable_folder.VERSIONS
    assert {len(bytes.fromhex(pin.sha256)) for platform in platforms for pin in pythons.pins_of(platform)} == {32}


def test_a_download_with_another_hash_is_refused(tmp_path):
    pin = pythons.pins_of("linux-64")[0]
    file = tmp_path / pin.platform / pin.file_name
    file.parent.mkdir()
    file.write_bytes(b"another")
    with pytest.raises(pythons.CannotBuild, match="does not have the hash"):
        pythons.fetch([pin], tmp_path)
    fitting = replace(pin, sha256=hashlib.sha256(b"another").hexdigest())
    assert pythons.fetch([fitting], tmp_path) == {fitting: file}


def test_missing_tools_are_named_before_anything_is_made(tmp_path, monkeypatch):
    monkeypatch.setenv("PATH", str(tmp_path))
    with pytest.raises(pythons.CannotBuild, match=r"(?s)makensis is missing: apt install nsis.*dpkg-deb is missing"):
        installers.build(tmp_path / "dist", tmp_path / "build")
    assert not list(tmp_path.iterdir())


def test_one_package_is_built_alone_without_the_tools_of_the_others(tmp_path, monkeypatch):
    monkeypatch.setattr(installers.shutil, "which", lambda tool: tool != "makensis")
    monkeypatch.setattr(installers.contents, "fill", lambda *_arguments: None)
    monkeypatch.setattr(installers.debian, "pack", lambda _folder, name, made: (made / f"{name}.deb").touch())
    files = installers.build(tmp_path / "dist", tmp_path / "build", systems=["arm64"])
    assert [file.name for file in files if file.suffix in {".deb", ".exe", ".zip"}] == ["arm64.deb"]


def test_trimming_keeps_the_two_languages_and_the_licences(tmp_path):
    packages = tmp_path / "Lib" / "site-packages"
    kept = ["django/conf/locale/zh_Hans/LC_MESSAGES/django.mo", "viewflow/fsm/base.py", "babel-2.dist-info/LICENSE"]
    gone = ["django/conf/locale/de/LC_MESSAGES/django.mo", "viewflow/static/a.js", "../tkinter/ttk.py", "lxml/etree.h"]
    for name in (*kept, *gone):
        (packages / name).parent.mkdir(parents=True, exist_ok=True)
        (packages / name).touch()
    trimming.trim(tmp_path, packages)
    assert [name for name in (*kept, *gone) if (packages / name).exists()] == kept


@pytest.mark.parametrize("stated", ["", "License: UNKNOWN\n"])
def test_a_library_whose_licence_is_unknown_stops_the_build(tmp_path, stated):
    def add(name):
        (facts := pythons.site_packages("linux-64", tmp_path / "python") / f"{name}-1.dist-info").mkdir(parents=True)
        (facts / "METADATA").write_text(f"Name: {name}\nVersion: 1\n{stated}")

    add("pyrage")
    assert "pyrage-1: MIT" in contents.licences({"linux-64": tmp_path})
    add("silent")
    with pytest.raises(pythons.CannotBuild, match=r"No licence is known for silent-1\."):
        contents.licences({"linux-64": tmp_path})


def test_a_package_keeps_its_data_with_the_user_unless_it_lies_over_a_portable_folder(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "user"))
    (app := tmp_path / "app").mkdir()
    (app / PACKAGED).touch()
    (tmp_path / "开始使用.bat").touch()
    assert default_data_folder(app) == tmp_path / "user" / "duty-evaluation"
    (tmp_path / "data").mkdir()
    assert default_data_folder(app) == tmp_path / "data"


def test_the_deb_has_its_menu_and_refuses_another_processor(tmp_path):
    root = tmp_path / "root"
    (root / debian.HOME).mkdir(parents=True)
    debian.add_system_files(root, "arm64")
    entries = "".join(file.read_text(encoding="utf-8") for file in root.glob("usr/share/applications/*"))
    assert all(name in entries for name in ("Name=代表述职评议", "停止运行", "重设密码", "Icon=duty-evaluation"))
    assert "Depends: libc6 (>= 2.28)" in (root / "DEBIAN" / "control").read_text(encoding="utf-8")
    (tmp_path / "dpkg").write_text("#!/bin/sh\necho amd64\n")
    (tmp_path / "dpkg").chmod(0o755)
    command = [root / "DEBIAN" / "preinst", "install"]
    ended = subprocess.run(command, env={"PATH": str(tmp_path)}, capture_output=True, text=True, check=False)
    assert (ended.returncode, "请改用文件名中有 amd64 的安装包" in ended.stderr) == (1, True)


@pytest.mark.parametrize("step", ["remove", "upgrade", "failed-upgrade"])
def test_the_deb_changes_nothing_while_the_site_does_not_stop(tmp_path, step):
    """After a failed `upgrade`, dpkg asks the new package's script with `failed-upgrade`, and goes on if it agrees."""
    script = (ROOT / "deploy" / "debian" / "prerm").read_text(encoding="utf-8")
    script = script.replace("/opt/duty-evaluation", str(tmp_path)).replace("$(seq 60)", "1").replace("sleep 1", ":")
    command = [f"{tmp_path}/python/bin/python3", "-c", "trap '' TERM; echo; read line", "-m config serve"]
    with subprocess.Popen(command, executable="sh", stdin=subprocess.PIPE, stdout=subprocess.PIPE) as site:
        site.stdout.readline()
        ended = subprocess.run(["/bin/sh", "-c", script, "prerm", step], capture_output=True, text=True, check=False)
    assert (ended.returncode, "未作任何改动" in ended.stderr) == (1, True)


def test_the_page_beside_the_files_stands_alone():
    page = installers.install_page()
    assert all(words in page for words in ("<table>", "没有数字签名", "开发者模式", "重设密码"))
    assert not any(words in page for words in ("href=", "make packages"))
