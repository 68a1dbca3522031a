"""Lays a paper out as a Word file, after GB/T 9704-2012.

The XML is written here, because the pages, grid and frame of that standard need more than python-docx can set.
"""
