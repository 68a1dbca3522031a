"""The mechanisms that all apps share: transitions, the audit log, to-dos, background jobs, notices and lists."""
