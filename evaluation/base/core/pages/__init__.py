"""The ways in which an app adds menu entries, prompts and buttons to the site's pages."""
