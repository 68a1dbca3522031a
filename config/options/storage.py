"""Where uploaded files, papers and archives are kept: in the data folder, or on S3-compatible storage of the city."""

import os
from pathlib import Path
from typing import Any
from urllib.parse import unquote, urlsplit

import environ
from django.core.exceptions import ImproperlyConfigured
from django.core.files import File
from django.core.files.storage import FileSystemStorage

from config.backups import checksums
from config.backups.shared_files import sha256_of
from documents.portable import sync_folder
from documents.rollback import NotesNewFiles

# Alibaba OSS and Tencent COS want the bucket in the host's name. A city's own storage seldom has such names in the DNS.
BUCKET_IN_HOST = (".aliyuncs.com", ".myqcloud.com")


class DurableFiles(NotesNewFiles, FileSystemStorage):
    """A file is on the disk before the database refers to it: a power cut leaves no row with an empty file.

    On a laptop it is also checked whenever it is opened, and put back from the automatic copies if it has changed.
    """

    def open(self, name: str, mode: str = "rb") -> File[Any]:
        checksums.check_and_repair(name, Path(self.path(name)))
        return super().open(name, mode)

    def delete(self, name: str) -> None:
        checksums.forget(name)
        super().delete(name)

    def _save(self, name: str, content: File[Any]) -> str:
        checksums.forget(name)  # of a lost file whose name is free again
        return str(super()._save(name, content))  # type: ignore[misc]  # documented for storages, but not in the stubs

    def save(self, name: str | None, content: Any, max_length: int | None = None) -> str:
        name = super().save(name, content, max_length)
        with super().open(name, "rb+") as file:
            os.fsync(file.fileno())
        for folder in Path(name).parents:  # any of them may be new
            sync_folder(Path(self.location) / folder)
        if checksums.are_kept():
            checksums.remember(name, sha256_of(Path(self.path(name))))
        return name


def file_storage(env: environ.Env) -> dict[str, Any]:
    """FILES_URL=https://key:secret@storage.npc.example.org/bucket replaces the folder.

    Nobody gets an address of the storage: files leave through the pages, which ask who may read them.
    """
    url = urlsplit(env("FILES_URL", default=""))
    if not url.hostname:
        return {"BACKEND": "config.options.storage.DurableFiles"}
    from botocore.config import Config  # noqa: PLC0415 - only servers have it

    host, bucket = url.netloc.rpartition("@")[2], url.path.strip("/")
    style = env("FILES_ADDRESSING", default="virtual" if url.hostname.endswith(BUCKET_IN_HOST) else "path")
    if style not in {"path", "virtual"}:
        message = f"FILES_ADDRESSING is {style!r}. Set it to path or virtual."
        raise ImproperlyConfigured(message)
    if style == "virtual" and not bucket:  # as the provider's console shows it
        bucket, _dot, host = host.partition(".")
    options = {
        "access_key": unquote(url.username or ""),
        "secret_key": unquote(url.password or ""),
        "endpoint_url": f"{url.scheme}://{host}",
        "region_name": env("FILES_REGION", default="us-east-1"),  # what most servers of this kind expect
        "bucket_name": bucket,
        "file_overwrite": False,
        "client_config": Config(
            s3={"addressing_style": style},
            # the checksums that boto3 adds by default are Amazon's; OSS and COS refuse such an upload
            request_checksum_calculation="when_required",
            response_checksum_validation="when_required",
            signature_version="s3v4",
            connect_timeout=2,  # seconds; by itself it waits for minutes, and pages with it
            read_timeout=20,
            retries={"total_max_attempts": 2},
        ),
    }
    return {"BACKEND": "config.options.bucket.BucketFiles", "OPTIONS": options}
