"""The schemes (实施方案) from which plans start: those that ship, and an office's own text."""
