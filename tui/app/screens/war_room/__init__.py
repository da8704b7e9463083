"""Setting up a scenario of your own."""
