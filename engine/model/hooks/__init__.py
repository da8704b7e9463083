"""Default implementations of the optional `Machine` methods, by topic."""
