"""Pastes as Excel and Word do: text with tabs, and perhaps the table itself."""

PASTE = """(control, [text, markup]) => {
  const clipboardData = new DataTransfer();
  clipboardData.setData("text/plain", text);
  if (markup) clipboardData.setData("text/html", markup);
  control.focus();
  const event = new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true });
  if (control.dispatchEvent(event)) document.execCommand("insertText", false, text);
}"""


def paste(control, rows=(), markup=""):
    control.evaluate(PASTE, ["".join("\t".join(row) + "\r\n" for row in rows), markup])
