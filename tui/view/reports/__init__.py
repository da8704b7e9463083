"""What the commands show: checks, oral questions, and the slides of `--watch`."""
