"""A class in a lecture hall: its votes (`hall`), and its armies (`room`)."""
