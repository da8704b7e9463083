"""Shows the answers to "why?": on a board, as text and as JSON."""
