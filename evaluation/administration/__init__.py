"""Running an installation: accounts, the auditors' log, holidays and what was recorded for somebody."""
