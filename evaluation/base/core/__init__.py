"""What all apps use: transitions, the event log, to-dos, jobs, notices and lists."""
