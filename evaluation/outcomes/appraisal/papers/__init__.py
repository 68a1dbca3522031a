"""Collects the facts for a deputy's duty file (`duty_files.py`) and for the appraisal's papers (`results.py`)."""
