"""The checks before each step of the run sheet, and run-offs held within a meeting. `meeting.steps` lists the steps."""
