"""QR codes, fill patterns and other SVG drawings."""
