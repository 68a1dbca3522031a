"""The chart in the page on processes is that of the year's flow."""

import os
import re
from pathlib import Path

from django.core.management import call_command
from django.utils import translation

from tests.docs.tables import ROOT

CHART = ROOT / "docs" / "pictures" / "year-process.svg"


def nodes_and_arrows(chart: Path) -> set[str]:
    return set(re.findall(r'<(?:g|path)\b[^>]* id="(\w+)"', chart.read_text(encoding="utf-8")))


def test_the_chart_has_the_nodes_and_arrows_of_the_flow(tmp_path: Path) -> None:
    drawn = CHART if os.environ.get("GOLDEN_WRITE") else tmp_path / CHART.name
    with translation.override("en"):
        call_command("flowexport", "workflows/flows.cycle.CycleFlow", output=str(drawn))
    assert {"drafting", "drafting__review"} <= nodes_and_arrows(drawn)
    assert nodes_and_arrows(CHART) == nodes_and_arrows(drawn), "GOLDEN_WRITE=1 pytest tests/docs draws it anew"
