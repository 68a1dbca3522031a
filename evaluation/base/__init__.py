"""What everything stands on: shared mechanisms, the reader of tables, the roster and cases."""
