"""The pages that span all stages: the home page, the year's overview, manual reminders and lower congresses."""
