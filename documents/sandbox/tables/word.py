"""The tables and paragraphs of a Word file."""

from documents.sandbox.tables.events import Attributes, Walker, is_on, local_names
from documents.sandbox.tables.flow import Cell, Flow

_LEFT_OUT = frozenset(["Fallback", "moveFrom", "pPr", "rt"])  # second copies, settings of a paragraph, pinyin
_SIGNS = {"tab": "\t", "br": "\n", "cr": "\n", "noBreakHyphen": "-"}
SYMBOLS = {"F0FC": "√", "F0FE": "√", "F050": "√", "F052": "√", "0052": "√", "F0FB": "×", "F0FD": "×", "F04F": "×"}


class WordReader(Walker):
    """Walks word/document.xml."""

    def __init__(self, flow: Flow) -> None:
        self._flow = flow
        self._left_out = 0
        self._in_text = False

    def start(self, tag: str, attributes: Attributes) -> None:
        self._left_out += tag in _LEFT_OUT
        if self._left_out:
            return
        self._in_text = tag == "t"
        if tag in _SIGNS:
            self._flow.write(_SIGNS[tag])
        elif tag == "sym":  # a tick or a cross in Wingdings
            self._flow.write(SYMBOLS.get(local_names(attributes).get("char", "").upper(), "□"))
        elif tag in {"strike", "dstrike"}:
            self._flow.row.struck |= is_on(attributes)
        else:
            self._start_in_table(tag, attributes)

    def _start_in_table(self, tag: str, attributes: Attributes) -> None:
        if tag == "tbl":
            self._flow.begin_table()
        elif tag == "tr":
            self._flow.begin_row()
        elif tag == "tc":
            self._flow.begin_cell(Cell())
        elif tag == "gridBefore":
            self._flow.begin_cell(Cell(across=int(local_names(attributes).get("val", 1))))
        elif tag == "gridSpan":
            self._flow.cell.across = int(local_names(attributes).get("val", 1))
        elif tag == "vMerge":
            self._flow.cell.continues = local_names(attributes).get("val") != "restart"

    def text(self, text: str) -> None:
        if self._in_text:
            self._flow.write(text)

    def end(self, tag: str) -> None:
        self._in_text = False
        if self._left_out:
            self._left_out -= tag in _LEFT_OUT
        elif tag == "p":
            self._flow.write("\n")
        elif tag == "tc":
            self._flow.end_cell()
        elif tag == "tbl":
            self._flow.end_table()
