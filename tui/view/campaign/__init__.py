"""The texts and cards of the campaign screens, shared with plain mode."""
