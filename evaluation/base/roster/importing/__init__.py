"""The one way in which any app's table is previewed, saved, replaced and undone."""
