"""Signature chains of orders, and evidence that a general has signed two different orders."""
