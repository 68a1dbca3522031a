"""Django's backends for SQLite and PostgreSQL, with the compiler of `compiler.py` (ENGINE)."""
