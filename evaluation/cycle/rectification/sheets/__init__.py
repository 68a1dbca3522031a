"""The entry sheets on which the office records a whole plan's measures (`measures.py`) and progress (`progress.py`)."""
