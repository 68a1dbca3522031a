"""Applies an office's own Word templates (`templating.py`) and layout settings (`house_style.py`) to its papers."""
