"""The panels that show what a general can know."""
