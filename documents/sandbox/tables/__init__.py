"""Opens a file as sheets of cells, in a process of its own: `python -m documents.sandbox.tables MOST_ROWS`.

Several files may follow each other; their sizes are then further arguments.
The content says what a file is, not its name. Only filled cells take memory, so a stray one far away costs nothing.
`evaluation.base.table_reader.sheets` starts the process and reads its answer.
"""
