"""The searches of synchronous rounds with any number of lies: `tallies` for cards, and `typed_search`."""
