"""Describes the stages of the protocol engine as boards in columns."""
