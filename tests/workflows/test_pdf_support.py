"""Without a Chinese font, or with an old LibreOffice, no PDF is filed, and System status says why."""

import shutil
from pathlib import Path
from unittest.mock import patch

import pytest
from django.urls import reverse

from documents.conversion import libreoffice, pdf_support
from evaluation.cycle.archive.actions import filing
from evaluation.cycle.archive.models import Paper
from voting.slips.font import SOURCE


@pytest.fixture
def computer(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    """As Windows: no fontconfig, and a folder of fonts."""
    monkeypatch.setattr(pdf_support, "_known_fonts", set())
    monkeypatch.setattr(pdf_support, "_font_folders", lambda: [tmp_path])
    monkeypatch.setattr(libreoffice, "_off_the_path", lambda: tmp_path.glob("soffice.exe"))
    monkeypatch.setattr(shutil, "which", lambda _name: None)

    def install(version: str, *, font: bool) -> None:
        (tmp_path / "soffice.exe").touch()
        (tmp_path / "bootstrap.ini").write_text(f"[Bootstrap]\nProductKey=LibreOffice {version}\n")
        (tmp_path / "damaged.ttf").write_text("no font")
        if font:
            shutil.copy(SOURCE, tmp_path / "CHINESE.OTF")

    return install


@pytest.mark.parametrize(("version", "is_old"), [("6.4", True), ("7.3", True), ("7.4", False), ("24.2", False)])
def test_an_old_libreoffice_makes_nothing_for_the_archive(computer, version: str, is_old) -> None:
    computer(version, font=True)
    assert (libreoffice.can_make_pdf(), "版本过低" in libreoffice.why_no_archival_pdf()) == (True, is_old)


def test_no_pdf_of_empty_boxes_is_made_or_filed(computer) -> None:
    computer("7.4", font=False)
    with pytest.raises(libreoffice.ChineseFontMissing):
        libreoffice.to_pdf([b"x"])
    assert filing.file_pdfs(None, [Paper(file_name="方案.docx")], None, print) == []
    computer("7.4", font=True)
    assert libreoffice.why_no_archival_pdf() == "", "a font is noticed without a restart"


def test_a_font_is_read_again_only_when_its_file_changes(computer, tmp_path):
    computer("7.4", font=True)
    names = pdf_support.chinese_fonts()
    with patch("fontTools.ttLib.TTFont") as reading:
        assert pdf_support.chinese_fonts() == names != frozenset()
    reading.assert_not_called()
    (tmp_path / "CHINESE.OTF").rename(tmp_path / "damaged.ttf")
    assert pdf_support.chinese_fonts() == names


def test_system_status_names_what_is_missing(computer, people, signed_in) -> None:
    browser = signed_in(people.administrator)
    page = browser.get(reverse("health")).text
    assert ("未安装LibreOffice" in page, "未安装中文字体" in page, "仿宋_GB2312" in page) == (True, True, True)
    computer("6.4", font=True)
    page = browser.get(reverse("health")).text
    assert ("LibreOffice 6.4版本过低" in page, "以相近字体代替" in page) == (True, True)


@pytest.mark.needs("libreoffice")
def test_the_installed_libreoffice_and_fonts_are_recognised() -> None:
    assert pdf_support.libreoffice_version(libreoffice.find_libreoffice()) >= pdf_support.OLDEST_LIBREOFFICE
    assert any("CJK" in name for name in pdf_support.chinese_fonts())
    assert not any("DejaVu" in name or "Liberation" in name for name in pdf_support.chinese_fonts())
