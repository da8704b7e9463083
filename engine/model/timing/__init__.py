"""The timing models: synchronous rounds, and an asynchronous scheduler."""
