"""Draws charts and posters as SVG or PDF, with sizes in millimetres. Start with `drawing.py`."""
