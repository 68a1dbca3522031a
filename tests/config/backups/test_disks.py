"""Only another physical disk or another computer counts as off the disk."""

import struct
import sys
from pathlib import Path, PureWindowsPath
from unittest.mock import MagicMock

import pytest

from config.backups import disks
from documents.portable import windows_disks, windows_share


@pytest.fixture
def mount(tmp_path, settings, monkeypatch):
    """A Linux whose data lies on a logical volume of the disk sda. Returns how to mount something and judge it."""
    devices, classes = tmp_path / "devices", tmp_path / "class"
    classes.mkdir()
    for path in ("sda", "sda/sda1", "sda/sda2", "sdb", "sdb/sdb1", "vdb", "dm-0", "loop0"):
        (devices / path).mkdir(parents=True)
        (classes / Path(path).name).symlink_to(devices / path)
        if "/" in path:
            (devices / path / "partition").touch()
    (devices / "dm-0/slaves/sda1").mkdir(parents=True)
    (devices / "loop0/loop").mkdir()
    (devices / "loop0/loop/backing_file").write_text(f"{tmp_path}/image\n")
    settings.DATA_DIR = tmp_path / "data"
    monkeypatch.setattr(disks, "BLOCK_DEVICES", classes)
    monkeypatch.setattr(disks, "MOUNT_TABLE", tmp_path / "mounts")
    monkeypatch.setattr(disks, "is_beside_data", lambda _folder: False)

    def judge(source, kind):
        disks.MOUNT_TABLE.write_text(f"/dev/dm-0 / ext4 rw 0 0\n{source} {tmp_path}/U\\040盘 {kind} rw 0 0\n", "utf-8")
        return disks.is_off_the_disk(tmp_path / "U 盘" / "backups")

    return judge


@pytest.mark.parametrize(
    ("source", "kind", "is_off"),
    [
        ("/dev/sda2", "ntfs3", False),
        ("/dev/loop0", "ext4", False),
        ("/dev/sdb1", "vfat", True),
        ("//nas.example.org/backups", "cifs", True),
        ("nas.example.org:/backups", "nfs4", True),
        ("//localhost/backups", "cifs", None),
        ("/dev/vdb", "ext4", None),
        ("/dev/unlisted", "ext4", None),
        ("tmpfs", "tmpfs", None),
    ],
)
def test_a_mount_is_judged_by_the_disk_under_it(mount, source, kind, is_off):
    assert mount(source, kind) is is_off


def test_a_folder_on_the_volume_of_the_data_is_on_its_disk(tmp_path, settings):
    settings.DATA_DIR = tmp_path
    assert disks.is_off_the_disk(tmp_path.parent) is False


def test_windows_names_the_disks_of_a_volume_and_the_share_of_a_path(monkeypatch):
    win32file = MagicMock(error=LookupError)
    win32file.DeviceIoControl.return_value = struct.pack("<I4xI4xqqI4xqq", 2, 0, 2**20, 2**30, 3, 2**20, 2**30)
    monkeypatch.setitem(sys.modules, "win32file", win32file)
    assert windows_disks(PureWindowsPath("D:/")) == {"0", "3"}
    win32file.CreateFile.side_effect = LookupError
    assert windows_disks(PureWindowsPath("D:/")) == set()
    assert [windows_share(PureWindowsPath(path)) for path in ("D:/a", "//nas/backups/a")] == ["", r"\\nas\backups"]
