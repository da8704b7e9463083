"""Protocols, network models and the oracle. This layer knows nothing about levels or screens."""
