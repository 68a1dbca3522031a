"""The forms for editing a rectification item (`item.py`) and for taking its steps (`steps.py`)."""
