"""The slides of the tasks that need their own."""
