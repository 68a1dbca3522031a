"""The parts of `settings.py`, with one module for each subject. `checks.py` validates them at every start."""
