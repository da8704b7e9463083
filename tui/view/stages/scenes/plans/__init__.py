"""Plan pictures shared by several judges."""
