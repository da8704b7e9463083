"""The presenters. Each module puts one protocol into words, and is named after its id."""
