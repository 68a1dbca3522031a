"""Lays out a paper as a Word file, following the standard for official documents (GB/T 9704-2012).

Start with `markup.py` and `word_file.py`. The XML is written directly, because python-docx cannot set the page grid and
letter frame that the standard requires.
"""
