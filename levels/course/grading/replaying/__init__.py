"""What the workers need for replaying attempts: which tries to search, a cache, and the enemy's errors."""
