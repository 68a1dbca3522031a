"""Converts papers to PDF, and uploaded files to .docx. Start with `libreoffice.py`."""
