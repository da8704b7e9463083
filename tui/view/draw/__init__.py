"""Cells, lines, glyphs and sketches, and the types of panel, each with its drawing and its plain text."""
