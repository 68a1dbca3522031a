"""An office's own wording and house style."""
