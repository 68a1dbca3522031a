"""Final versions as a clerk makes them, and what a sealed zip holds."""

import io
from zipfile import ZipFile

from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

PDF = b"%PDF-1.4\n/CreationDate (D:20261201080000+08'00')\n"
JPEG = b"\xff\xd8\xff\xe0"


def edited(word, *changes):
    out = io.BytesIO()
    with ZipFile(io.BytesIO(word)) as source, ZipFile(out, "w") as target:
        for name in source.namelist():
            data = source.read(name)
            for old, new in changes if name == "word/document.xml" else ():
                assert old.encode() in data
                data = data.replace(old.encode(), new.encode())
            target.writestr(name, data)
    return out.getvalue()


def upload(browser, code, key, *contents):
    files = [SimpleUploadedFile("定稿.docx", data) for data in contents]
    return browser.post(reverse("final_version", args=[code, key]), {"uploads": files}, follow=True)


def download(browser, code, key):
    return browser.get(reverse("paper", args=[code, key])).content


def files_in(sealed):
    """By their names, without the folders."""
    with sealed.file.open("rb") as file, ZipFile(file) as archive:
        return {path.rpartition("/")[2]: archive.read(path) for path in archive.namelist()}
