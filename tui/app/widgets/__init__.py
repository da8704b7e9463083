"""The Textual widgets that screens are built from."""
