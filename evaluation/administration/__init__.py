"""The apps for running an installation: accounts, the audit log, holidays and entries made for other people."""
