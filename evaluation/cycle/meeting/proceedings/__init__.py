"""What happened at a meeting and who took part, as its minutes and other papers say it."""
