"""The yearly return (述职评议情况统计表) that an office sends to the congress above it.

Start with `contents.py`, which defines its data. `workbook.py` writes it as an Excel file, and `reading` parses one.
"""
