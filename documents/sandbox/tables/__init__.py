"""Reads a table file into worksheets of cells, in a separate process: `python -m documents.sandbox.tables MOST_ROWS`.

To send several files one after another, pass their sizes as further arguments. A file's format is detected from its
content, not its name. Only filled cells take memory, so a stray cell far away costs nothing.
`evaluation.base.table_reader.sheets` starts the process and reads its output.
"""
