"""The forms of an appraisal and of its rules."""
