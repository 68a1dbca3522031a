"""The job runners and scheduled tasks, one module for each subject. All are imported when Django starts."""
