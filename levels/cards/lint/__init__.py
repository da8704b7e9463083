"""Static checks for mistakes that do not stop a level from loading."""
