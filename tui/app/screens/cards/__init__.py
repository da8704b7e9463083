"""Building a protocol from cards, and attacking one. These keys and dialogs extend the play screen."""
