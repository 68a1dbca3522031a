"""What the office does with a public matter (`handing.py`) and with the entries in it (`entries.py`)."""
