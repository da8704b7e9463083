"""The parts of `PageScreen`, the protocol editor. Each module does one job for it."""
