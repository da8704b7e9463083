"""Reads and writes files safely, and sanitizes untrusted text."""
