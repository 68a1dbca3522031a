"""Tells whether a folder would outlive the disk with the data. Two partitions of one disk fail together."""

import platform
import re
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from django.conf import settings

from documents.portable import UNIX, windows_disks, windows_share

MOUNT_TABLE = Path("/proc/self/mounts")
BLOCK_DEVICES = Path("/sys/class/block")
NETWORK = {"nfs", "nfs4", "cifs", "smb3", "smbfs", "ceph", "fuse.sshfs", "fuse.glusterfs"}
# Disks of a virtual machine, and devices in memory: nobody here knows what they lie on.
NOT_PHYSICAL = ("vd", "xvd", "nbd", "loop", "ram", "zram")


class Volume(NamedTuple):
    """What a folder lies on: disks of this computer, or a share such as `//host/name`. Both are empty if unknown."""

    disks: frozenset[str] = frozenset()
    share: str = ""


def is_beside_data(folder: Path) -> bool:
    """Return whether a folder is on the same volume as the data."""
    return folder.stat().st_dev == Path(settings.DATA_DIR).stat().st_dev


def is_off_the_disk(folder: Path) -> bool | None:
    """Return whether a folder is on another physical disk or another computer, or None if that cannot be told."""
    if is_beside_data(folder):
        return False
    ours, theirs = _volume_of(Path(settings.DATA_DIR)), _volume_of(folder)
    if ours.disks & theirs.disks:
        return False
    if theirs.share:
        return None if ours.share or _is_shared_by_this_computer(theirs.share) else True
    is_known = ours.disks and theirs.disks
    return True if is_known and not any(name.startswith(NOT_PHYSICAL) for name in ours.disks | theirs.disks) else None


def _is_shared_by_this_computer(share: str) -> bool:
    host = re.split(r"[\\/:]", share.lstrip("\\/").rpartition("@")[2])[0].lower()
    return host in {"localhost", platform.node().lower()} or host.startswith("127.")


def _volume_of(path: Path) -> Volume:
    with suppress(OSError):
        path = path.resolve()
        return _mounted_volume(path) if UNIX else Volume(windows_disks(path), windows_share(path))
    return Volume()


def _mounted_volume(path: Path) -> Volume:
    """Ask Linux's table of mounts. Of several mounts above the path, the deepest and latest counts."""
    mounts = {}
    for line in MOUNT_TABLE.read_text(encoding="utf-8", errors="replace").splitlines():
        source, point, kind = (field.replace("\\040", " ") for field in line.split(" ")[:3])
        mounts[Path(point)] = source, kind
    source, kind = next((mounts[point] for point in (path, *path.parents) if point in mounts), ("", ""))
    if kind in NETWORK:
        return Volume(share=source)
    return Volume(_disks_under(Path(source).resolve().name)) if source.startswith("/dev/") else Volume()


def _disks_under(name: str) -> frozenset[str]:
    """Follow a partition, a logical or encrypted volume, or a disk image down to whole disks."""
    device = (BLOCK_DEVICES / name).resolve(strict=True)
    if (device / "partition").exists():
        return _disks_under(device.parent.name)
    if (image := device / "loop" / "backing_file").exists():
        return _volume_of(Path(image.read_text(encoding="utf-8", errors="replace").strip())).disks
    parts = [_disks_under(part.name) for part in device.glob("slaves/*")]
    return frozenset().union(*parts) if parts else frozenset({name})
