"""The folder for an office's computer. The packages are left out here: they come from the internet."""

import io
import tarfile
import tomllib
import zipfile
from pathlib import Path

import pytest

from config import portable_folder
from config.places import default_data_folder


@pytest.fixture(autouse=True)
def wanted(monkeypatch: pytest.MonkeyPatch) -> list[tuple[list[str], list[str]]]:
    """Systems and lists of packages that were asked for."""
    asked: list[tuple[list[str], list[str]]] = []
    monkeypatch.setattr(
        portable_folder, "install", lambda _to, _from, systems, lists, **_version: asked.append((systems, lists))
    )
    return asked


@pytest.mark.slow
def test_a_folder_for_windows_starts_by_a_batch_file(tmp_path: Path, wanted: list[tuple[list[str], list[str]]]) -> None:
    given = tmp_path / "python-3.14.8-embed-amd64.zip"
    with zipfile.ZipFile(given, "w") as archive:
        archive.writestr("python.exe", "")
        archive.writestr("python314._pth", "python314.zip\n.\n")
    folder = tmp_path / "folder"
    portable_folder.build(given, folder)
    assert wanted == [(["win_amd64"], ["runtime", "windows"])]
    assert "..\\app" in (folder / "python" / "python314._pth").read_text()
    start = (folder / "开始使用.bat").read_bytes()
    assert start.count(b"\r\n") == start.count(b"\n")
    assert start.endswith(b"python\\pythonw.exe -X utf8 start.py start\r\n")
    assert b'cd /d "%~dp0"' in start, "without quotes an & in the path would end it"
    assert b"python\\python.exe -X utf8 start.py reset-password" in (folder / "重设密码.bat").read_bytes()
    assert (folder / "start.py").exists()
    assert (folder / "app" / "manage.py").exists()
    assert default_data_folder(folder / "app") == folder / "data"
    assert "x265" in (folder / "LICENSES.txt").read_text(encoding="utf-8")
    assert list((folder / "app").rglob("django.mo")), "the translations are compiled"
    with pytest.raises(FileExistsError):
        portable_folder.build(given, folder)


@pytest.mark.slow
def test_a_folder_for_linux_starts_by_a_double_click(tmp_path: Path, wanted: list[tuple[list[str], list[str]]]) -> None:
    given = tmp_path / "cpython-3.14-aarch64-unknown-linux-gnu-install_only.tar.gz"
    with tarfile.open(given, "w:gz") as archive:
        archive.addfile(tarfile.TarInfo("python/bin/python3"), io.BytesIO())
    portable_folder.build(given, tmp_path / "folder")
    ((systems, lists),) = wanted
    assert systems[0] == "manylinux_2_28_aarch64"
    assert lists == ["runtime"]
    for name in ("start.sh", "开始使用.desktop", "停止运行.desktop", "重设密码.desktop"):
        assert (tmp_path / "folder" / name).stat().st_mode & 0o111, "it can be started"


@pytest.mark.parametrize(
    "name", ["cpython-3.14-loongarch64-unknown-linux-gnu.tar.gz", "python-3.14.8-embed-arm64.zip", "python.tar.gz"]
)
def test_another_processor_is_refused_before_a_folder_is_made(tmp_path, name):
    with pytest.raises(portable_folder.OtherProcessor, match="LoongArch"):
        portable_folder.build(tmp_path / name, tmp_path / "folder")
    assert not (tmp_path / "folder").exists()


@pytest.mark.parametrize("version", ["3.14", "3.15"])
def test_the_version_is_that_of_the_archive(tmp_path, monkeypatch, version):
    asked, short = [], version.replace(".", "")
    monkeypatch.setattr(portable_folder, "install", lambda to, *_rest, **how: asked.append((to, how.get("version"))))
    monkeypatch.setattr(portable_folder, "PRODUCT", ())
    with zipfile.ZipFile(tmp_path / "renamed-3.13-amd64.zip", "w") as archive:
        archive.writestr(f"python{short}.dll", "")
    with tarfile.open(tmp_path / "renamed-x86_64.tar.gz", "w:gz") as archive:
        archive.addfile(tarfile.TarInfo(f"python/lib/python{version}/os.py"), io.BytesIO())
    portable_folder.build(tmp_path / "renamed-3.13-amd64.zip", tmp_path / "windows")
    portable_folder.build(tmp_path / "renamed-x86_64.tar.gz", tmp_path / "linux")
    assert asked == [
        (tmp_path / "windows/python/Lib/site-packages", version),
        (tmp_path / f"linux/python/lib/python{version}/site-packages", version),
    ]
    assert (tmp_path / f"windows/python/python{short}._pth").read_text().startswith(f"python{short}.zip")


def test_a_python_that_the_package_refuses_makes_no_folder(tmp_path):
    with zipfile.ZipFile(tmp_path / "python-3.13.9-embed-amd64.zip", "w") as archive:
        archive.writestr("python313.dll", "")
    with pytest.raises(ValueError, match=r"3\.14"):
        portable_folder.build(tmp_path / "python-3.13.9-embed-amd64.zip", tmp_path / "folder")
    assert not (tmp_path / "folder").exists()
    project = tomllib.loads((portable_folder.ROOT / "pyproject.toml").read_text())["project"]
    assert project["requires-python"] == f">={portable_folder.VERSIONS[0]}"
