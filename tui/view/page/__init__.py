"""Step 5 for a typed protocol: draws and describes its code, its runs and its results."""
