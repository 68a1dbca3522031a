"""What every app adds to the site's pages: menu entries, prompts and buttons."""
