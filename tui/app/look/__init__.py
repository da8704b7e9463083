"""Theme, glyphs and coloured text."""
