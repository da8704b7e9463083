"""Standing orders as a text file, which the player edits freely in the cards' language."""
